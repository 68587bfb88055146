import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** The checkout or the installed package that contains this file. The user's project is in project.ts. */
export const root: string = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** Generated files that may be deleted; never committed. */
export const cache: string = join(root, ".cache");

/** Returns a path under `.cache/`. */
export function cachePath(...parts: string[]): string {
  return join(cache, ...parts);
}

/** Returns a path in the checkout. */
export function checkoutPath(...parts: string[]): string {
  return join(root, ...parts);
}

/** Returns a file that runs elsewhere, such as the exporter. A checkout has it from `npm run setup`, a package from its build. */
export function readBundled(name: string): string {
  const setUp = cachePath("bundle", name);
  return readFileSync(existsSync(setUp) ? setUp : checkoutPath("dist", name), "utf8");
}

/** Returns the version of this package. */
export function packageVersion(): string {
  return JSON.parse(readFileSync(checkoutPath("package.json"), "utf8")).version;
}
