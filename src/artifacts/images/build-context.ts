import { createHash } from "node:crypto";
import { lstat, readFile, readlink } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { isWithin, listSourceFiles } from "../../config/source-files.js";
import { formatLimit, inputLimits } from "../../files/limits.js";
import type { BuildContext } from "../../topology/plan/images/build.js";
import { groupedBy } from "../../topology/plan/services-on.js";

/** A file or symbolic link of a build context. */
export interface ContextFile {
  /** Relative to the context, with `/` as the separator. */
  readonly name: string;
  readonly kind: "file" | "executable" | "symlink";
  /** For a link, its target. */
  readonly content: Buffer;
}

/** The name of the Dockerfile in a context. */
export const dockerfileName = ".consortium.Dockerfile";

/**
 * Reads a build context, in a fixed order. Owners, times and permissions other than the executable bit are omitted, so
 * that two checkouts of the same source are equal.
 * @param project the directory to which the context is relative
 * @throws Error if a file cannot be read, or the context is too large
 */
export async function readBuildContext(project: string, context: BuildContext): Promise<ContextFile[]> {
  const { directory, dockerfile } = context;
  const text =
    "text" in dockerfile
      ? dockerfile.text
      : await readFile(resolve(project, directory ?? "", dockerfile.file));
  const files: ContextFile[] = [{ name: dockerfileName, kind: "file", content: Buffer.from(text) }];
  let bytes = 0;
  for (const path of directory === undefined ? [] : contextPaths(project, context)) {
    const name = relative(contextRoot(project, context), path);
    const entry = await lstat(path);
    bytes += entry.size;
    if (bytes > inputLimits.buildContext.most)
      throw new Error(`it is larger than ${formatLimit(inputLimits.buildContext)}, reached at ${name}`);
    if (entry.isSymbolicLink())
      files.push({ name, kind: "symlink", content: await readlink(path, "buffer") });
    else
      files.push({ name, kind: entry.mode & 0o100 ? "executable" : "file", content: await readFile(path) });
  }
  return files;
}

/** Returns the directory to which the names of a context's files are relative. */
export function contextRoot(project: string, { directory = "", root = "" }: BuildContext): string {
  return resolve(project, directory, root);
}

/** Returns the absolute paths of a context's files. @throws Error if a directory cannot be read */
export function contextPaths(project: string, context: BuildContext): string[] {
  const absolute = (name: string) => resolve(contextRoot(project, context), name);
  const list = (directory: string, ignore: readonly string[]) => {
    const include = context.include.map((name) =>
      relative(directory, resolve(project, context.directory ?? "", name)),
    );
    return listSourceFiles(project, directory, { ignore, include }).map((name) => join(directory, name));
  };
  const { modules = [{ directory: ".", ignore: [] }], manifests = [] } = context;
  const inModules = modules.flatMap(({ directory, ignore }) =>
    list(absolute(directory), [...context.ignore, ...ignore]),
  );
  const others = manifests
    .map(absolute)
    .filter((path) => !modules.some(({ directory }) => isWithin(absolute(directory), path)))
    .flatMap((path) => list(dirname(path), ["*", `!${basename(path)}`]).filter((one) => isWithin(path, one)));
  return [...new Set([...inModules, ...others])].sort();
}

/** Returns a short checksum of each file, by name. A vendor directory counts as one file, to keep the state small. */
export function fileChecksums(files: readonly ContextFile[]): Record<string, string> {
  const groups = groupedBy(files, ({ name }) => name.replace(/((^|\/)vendor\/).*/, "$1"));
  return Object.fromEntries([...groups].map(([name, group]) => [name, contextChecksum(group).slice(0, 12)]));
}

/** Returns the SHA-256 of a context, in hex. */
export function contextChecksum(files: readonly ContextFile[]): string {
  const hash = createHash("sha256");
  for (const { name, kind, content } of files)
    hash.update(JSON.stringify([name, kind, content.length])).update(content);
  return hash.digest("hex");
}
