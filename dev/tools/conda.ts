import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { cachePath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { readCacheKey, writeCacheKey } from "./cache-key.js";

/** Checks whether micromamba is installed. */
export function hasMicromamba(): boolean {
  return spawnSync("micromamba", ["--version"]).status === 0;
}

/** Returns the directory in which {@link ensureCondaPackages} installs this environment. */
export const condaFolder = (name: string): string => cachePath("tools", "conda", name);

/**
 * Installs conda-forge packages, unless they are already installed. micromamba verifies their checksums.
 * @param packages each as `name=version` or `name=version=build`
 * @returns their directory, with `bin` and `lib`
 * @throws Error if micromamba is not installed
 */
export async function ensureCondaPackages(
  name: string,
  packages: readonly string[],
  onLine: (line: string) => void,
): Promise<string> {
  const prefix = condaFolder(name);
  const desired = packages.join(" ");
  if (existsSync(prefix) && (await readCacheKey(`conda-${name}`)) === desired) return prefix;
  if (!hasMicromamba())
    throw new Error(`micromamba is required to fetch ${name} from conda-forge. Install it, then try again`);
  onLine(`fetching ${name} from conda-forge (first run only)`);
  await rm(prefix, { recursive: true, force: true });
  const channel = ["--override-channels", "--channel", "conda-forge"];
  await run(["micromamba", "create", "--yes", "--quiet", "--prefix", prefix, ...channel, ...packages], {
    onLine,
    timeoutSeconds: 600,
  });
  await writeCacheKey(`conda-${name}`, desired);
  return prefix;
}
