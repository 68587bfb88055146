import { mkdir, readFile, writeFile } from "node:fs/promises";
import { cached } from "../ops/checkout.js";

/** Returns the input checksum of a step's last successful run, or undefined if there was none. */
export async function readStamp(step: string): Promise<string | undefined> {
  return readFile(cached("stamps", step), "utf8").catch(() => undefined);
}

/** Records that a step succeeded with these inputs. */
export async function writeStamp(step: string, inputs: string): Promise<void> {
  await mkdir(cached("stamps"), { recursive: true });
  await writeFile(cached("stamps", step), inputs);
}
