/**
 * Loads the entry points. An installed package has them in dist/. A checkout uses the bundle that `npm run setup`
 * builds, which loads much faster, and falls back to the TypeScript sources if any of them has changed since.
 *
 * This file and bin/consortium.mjs use only the syntax of Node.js 12, so that it too reaches the version check.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import nodeModule from "node:module";
import { fileURLToPath } from "node:url";

const at = (path) => new URL(`../${path}`, import.meta.url);

/** Checks that every input of the bundle still has the size and modification time that the set-up recorded. */
function isFresh() {
  try {
    const inputs = JSON.parse(readFileSync(at(".cache/bundle/inputs.json"), "utf8"));
    return inputs.every(({ path, size, modified }) => {
      const now = statSync(at(path));
      return now.size === size && now.mtimeMs === modified;
    });
  } catch {
    return false;
  }
}

function fail(message) {
  console.error(`consortium: ${message}`);
  process.exit(2);
}

/**
 * Loads an entry point.
 * @param {"index" | "public" | "cli/main" | "actions/main" | "provider/main"} program The source path, without `src/` and `.ts`.
 */
export async function load(program) {
  // As `engines` in package.json, which npm does not enforce.
  if (Number.parseInt(process.versions.node, 10) < 26)
    fail(`Node.js ${process.versions.node} is not supported. Install 26 or later from https://nodejs.org`);
  // Connections need Unix sockets and bash.
  if (process.platform !== "linux" && process.platform !== "darwin")
    fail(
      `${process.platform === "win32" ? "Windows" : process.platform} is not supported. Run consortium and Pulumi on macOS or Linux, for example in WSL 2`,
    );
  if (process.versions.pnp)
    fail(
      "Pulumi does not support Yarn's Plug'n'Play. Run: yarn config set nodeLinker node-modules && yarn install",
    );
  // Not in the default directory, where other users of this machine could plant code.
  nodeModule.enableCompileCache(fileURLToPath(at(".cache/compiled")));
  const file = `${program.replace("/", "-")}.mjs`;
  if (!existsSync(at("index.ts"))) {
    if (existsSync(at(`dist/${file}`))) return import(at(`dist/${file}`).href);
    fail(
      "the package was installed without its build. Install a release archive, or one from `npm run package`. A Git URL is built only if npm may run install scripts",
    );
  }
  if (isFresh()) return import(at(`.cache/bundle/${file}`).href);
  const { register } = await import("tsx/esm/api");
  register();
  return import(
    { index: "../index.ts", public: "../components/public.ts" }[program] || `../src/${program}.ts`
  );
}
