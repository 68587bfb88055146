import { mkdir, readFile, writeFile } from "node:fs/promises";
import { cachePath } from "../../src/runtime/checkout.js";

/** Returns the input checksum of a step's last successful run, or undefined if there was none. */
export async function readCacheKey(step: string): Promise<string | undefined> {
  return readFile(cachePath("stamps", step), "utf8").catch(() => undefined);
}

/** Records that a step succeeded with these inputs. */
export async function writeCacheKey(step: string, inputs: string): Promise<void> {
  await mkdir(cachePath("stamps"), { recursive: true });
  await writeFile(cachePath("stamps", step), inputs);
}
