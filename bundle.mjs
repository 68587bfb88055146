/**
 * How the programs of this checkout start: from the bundle that the set-up makes of them, which loads in a fraction of
 * the time, as long as no source has changed since; else from the sources themselves.
 */
import { readFileSync, statSync } from "node:fs";

const bundle = new URL(".cache/bundle/", import.meta.url);

/** Whether every file the bundle was made of is as it was. Times and sizes are enough: the set-up recorded them. */
function isFresh() {
  try {
    const inputs = JSON.parse(readFileSync(new URL("inputs.json", bundle), "utf8"));
    return inputs.every(({ path, size, modified }) => {
      const now = statSync(new URL(path, import.meta.url));
      return now.size === size && now.mtimeMs === modified;
    });
  } catch {
    return false;
  }
}

/**
 * Loads a program.
 * @param {"index" | "cli/main" | "steps/main"} program its source without `.ts`
 */
export async function load(program) {
  if (isFresh()) return import(new URL(`${program.replace("/", "-")}.mjs`, bundle).href);
  const { register } = await import("tsx/esm/api");
  register();
  return import(program === "index" ? "./index.ts" : `./src/${program}.ts`);
}
