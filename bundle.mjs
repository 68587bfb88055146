/**
 * Loads the entry points of this checkout. It uses the bundle that `npm run setup` builds, which loads much faster,
 * and falls back to the TypeScript sources if any of them has changed since the bundle was built.
 */
import { readFileSync, statSync } from "node:fs";

const bundle = new URL(".cache/bundle/", import.meta.url);

/** Checks that every input of the bundle still has the size and modification time that the set-up recorded. */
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
 * Loads an entry point.
 * @param {"index" | "cli/main" | "steps/main"} program The source path, without `src/` and `.ts`.
 */
export async function load(program) {
  if (isFresh()) return import(new URL(`${program.replace("/", "-")}.mjs`, bundle).href);
  const { register } = await import("tsx/esm/api");
  register();
  return import(program === "index" ? "./index.ts" : `./src/${program}.ts`);
}
