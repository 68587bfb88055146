import { createHash } from "node:crypto";
import { readdir, readFile, readlink, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import dockerignore from "@balena/dockerignore";
import type { BuildContext } from "../../topology/images/build.js";
import { byName } from "../../topology/names.js";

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

/** Maximum size of a context, which is held in memory. The vendored modules of a Go contract take about 30 MiB. */
const maxContextBytes = 512 * 1024 ** 2;

/**
 * Reads a build context, in a fixed order. Owners, times and permissions other than the executable bit are omitted, so
 * that two checkouts of the same source are equal.
 * @param project the directory to which the context is relative
 * @throws Error if a file cannot be read, or the context is too large
 */
export async function readBuildContext(project: string, context: BuildContext): Promise<ContextFile[]> {
  const root = resolve(project, context.directory ?? "");
  const own = await readFile(join(root, ".dockerignore"), "utf8").catch(() => "");
  const patterns = [...context.ignore, ...own.split(/\r?\n/).map((line) => line.trim())];
  const matcher = dockerignore.default({ ignorecase: false }).add(patterns);
  const exceptions = patterns.filter((one) => one.startsWith("!")).map((one) => one.replace(/^!\.?\/?/, ""));
  const isIgnored = (name: string) =>
    !context.include.includes(name.split("/")[0] ?? "") && matcher.ignores(name);
  const mayHoldException = (name: string) =>
    exceptions.some((one) => one.startsWith(`${name}/`) || /[*?[].*\/|\*\*/.test(one));

  const { dockerfile } = context;
  const text = "text" in dockerfile ? dockerfile.text : await readFile(resolve(root, dockerfile.file));
  const files: ContextFile[] = [{ name: dockerfileName, kind: "file", content: Buffer.from(text) }];
  let bytes = 0;
  async function walk(prefix: string): Promise<void> {
    const entries = await readdir(join(root, prefix), { withFileTypes: true });
    for (const entry of entries.sort((a, b) => byName(a.name, b.name))) {
      const name = prefix + entry.name;
      const path = join(root, name);
      // The project directory holds keys and state backups, and changes with every command.
      if (path === resolve(project)) continue;
      if (isIgnored(name) && !(entry.isDirectory() && mayHoldException(name))) continue;
      if (entry.isDirectory()) await walk(`${name}/`);
      else if (entry.isSymbolicLink())
        files.push({ name, kind: "symlink", content: await readlink(path, "buffer") });
      else if (entry.isFile()) {
        const { mode, size } = await stat(path);
        bytes += size;
        if (bytes > maxContextBytes)
          throw new Error(`it is larger than ${maxContextBytes / 1024 ** 2} MiB, reached at ${name}`);
        files.push({ name, kind: mode & 0o100 ? "executable" : "file", content: await readFile(path) });
      }
    }
  }
  if (context.directory !== undefined) await walk("");
  return files;
}

/** Returns the SHA-256 of a context, in hex. */
export function contextChecksum(files: readonly ContextFile[]): string {
  const hash = createHash("sha256");
  for (const { name, kind, content } of files)
    hash.update(JSON.stringify([name, kind, content.length])).update(content);
  return hash.digest("hex");
}
