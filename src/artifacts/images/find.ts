import { readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { ArchiveLookup } from "../../topology/plan/images/archive-image.js";
import { ArchiveError, readArchive } from "./archive.js";

/** Finds and reads `NAME.tar` for every name. Paths in the result start with `directory` as given, which is relative to `base`. */
export async function findArchives(
  directory: string,
  names: readonly string[],
  base = ".",
): Promise<Record<string, ArchiveLookup>> {
  const files = new Set(await readdir(resolve(base, directory)).catch((): string[] => []));
  const found = await Promise.all(
    names.map(async (name) => [name, await lookUp(base, directory, name, files)] as const),
  );
  return Object.fromEntries(found);
}

async function lookUp(
  base: string,
  directory: string,
  name: string,
  files: ReadonlySet<string>,
): Promise<ArchiveLookup> {
  const path = join(directory, `${name}.tar`);
  if (!files.has(`${name}.tar`)) {
    const alternative = [".tar.gz", ".tgz", ".tar.zst", ".tar.xz"]
      .map((end) => name + end)
      .find((f) => files.has(f));
    return { kind: "missing", path, ...(alternative === undefined ? {} : { alternative }) };
  }
  try {
    return { kind: "image", path, image: await readArchive(resolve(base, path)) };
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return { kind: "unusable", path, problem: error.problem, remedy: error.remedy };
  }
}
