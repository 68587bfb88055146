import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../../src/runtime/checkout.js";
import { computeChecksum } from "../../tools/checksum.js";
import { fetchJars } from "../../tools/jars.js";
import { type Entry, fileEntry } from "./layer.js";

/** Returns a directory with the runtime jars of a pom.xml. Downloads them once per pom checksum. */
export async function jarFolder(pom: string, onLine: (line: string) => void): Promise<string> {
  const folder = cachePath("images", "parts", `jars-${(await computeChecksum([pom])).slice(0, 12)}`);
  await fetchJars(pom, folder, onLine);
  return folder;
}

/** Returns entries for the jars of a pom.xml under `path`. */
export async function jarEntries(
  pom: string,
  path: string,
  onLine: (line: string) => void,
): Promise<Entry[]> {
  const folder = await jarFolder(pom, onLine);
  const jars = (await readdir(folder)).filter((name) => name.endsWith(".jar"));
  return Promise.all(jars.map((jar) => fileEntry(`${path}/${jar}`, join(folder, jar))));
}

/** Configures slf4j-simple to log like the published images: to standard output, with timestamps. */
export const loggingVariable = `JAVA_TOOL_OPTIONS=${["logFile=System.out", "showDateTime=true", "dateTimeFormat='yyyy-MM-dd HH:mm:ss,SSS'", "log.kafka.request.logger=warn"].map((setting) => `-Dorg.slf4j.simpleLogger.${setting}`).join(" ")}`;

/** A default command that always fails. It ensures that stacks do not rely on the official image's start script. */
export const noStartScript = ["sh", "-c", "echo this lab image has no start script >&2; exit 1"];
