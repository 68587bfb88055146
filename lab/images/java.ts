import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { cached } from "../../ops/checkout.js";
import { checksumOf } from "../../tools/checksum.js";
import { fetchJars } from "../../tools/jars.js";
import { type Entry, fileEntry } from "./layer.js";

/** A folder with the run-time jars of a committed pom.xml; fetched once per content of the pom. */
export async function jarFolder(pom: string, onLine: (line: string) => void): Promise<string> {
  const folder = cached("images", "parts", `jars-${(await checksumOf([pom])).slice(0, 12)}`);
  await fetchJars(pom, folder, onLine);
  return folder;
}

/** These jars, placed under `path`. */
export async function jarEntries(
  pom: string,
  path: string,
  onLine: (line: string) => void,
): Promise<Entry[]> {
  const folder = await jarFolder(pom, onLine);
  const jars = (await readdir(folder)).filter((name) => name.endsWith(".jar"));
  return Promise.all(jars.map((jar) => fileEntry(`${path}/${jar}`, join(folder, jar))));
}
