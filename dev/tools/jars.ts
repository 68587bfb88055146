import { readdir, readFile, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { run } from "../../src/runtime/process.js";
import { sha256OfFile } from "./checksum.js";

/** The Maven goal that copies jars. Its plugin version is pinned, so that Maven does not look up the latest one. */
const copyDependencies = "org.apache.maven.plugins:maven-dependency-plugin:3.6.0:copy-dependencies";

/**
 * Fetches the runtime jars of a committed pom.xml into a directory, unless the directory exists.
 * @param properties overrides for the pom's properties
 * @throws Error if a jar is not in the `jars.sha256` beside the pom
 */
export async function fetchJars(
  pom: string,
  folder: string,
  onLine: (line: string) => void,
  properties: Readonly<Record<string, string>> = {},
): Promise<void> {
  if (await stat(folder).catch(() => undefined)) return;
  const partial = `${folder}.partial`;
  await rm(partial, { recursive: true, force: true });
  await run(
    [
      "mvn",
      "--batch-mode",
      "--no-transfer-progress",
      "-Dstyle.color=never",
      "--file",
      pom,
      copyDependencies,
      "-DincludeScope=runtime",
      `-DoutputDirectory=${partial}`,
      ...Object.entries(properties).map(([name, value]) => `-D${name}=${value}`),
    ],
    { onLine, timeoutSeconds: 900 },
  );
  await requireListed(partial, join(dirname(pom), "jars.sha256"));
  await run(["mv", partial, folder]);
}

/**
 * Verifies jars against committed checksums. Maven only checks a jar against a checksum from the same repository.
 * @param list a file in `sha256sum` format
 * @throws Error that names every file that is unlisted or has a different checksum
 */
export async function requireListed(folder: string, list: string): Promise<void> {
  const listed = new Set((await readFile(list, "utf8")).split("\n"));
  const found = await Promise.all(
    (await readdir(folder)).sort().map(async (name) => `${await sha256OfFile(join(folder, name))}  ${name}`),
  );
  const others = found.filter((line) => !listed.has(line));
  if (others.length > 0)
    throw new Error(
      `these files do not match ${list} and are not used:\n${others.join("\n")}\nIf you changed a version, verify the files against another source and add their checksums to the list. Otherwise, check whether the Maven repository was impersonated.`,
    );
}
