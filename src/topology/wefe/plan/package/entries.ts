import { posix } from "node:path";
import type { Finding } from "../../../../config/findings.js";
import { sha256 } from "../../../../protocols/formats/sha256.js";
import { fileFinding } from "./findings.js";
import type { PackageEntry, PackageFiles } from "./types.js";

/** Returns the path relative to a directory: empty for the directory itself, undefined if outside it. */
export function within(folder: string, path: string): string | undefined {
  const bare = withoutSlash(path);
  if (bare === folder) return "";
  return bare.startsWith(`${folder}/`) ? bare.slice(folder.length + 1) : undefined;
}

/** Removes a trailing slash. */
export function withoutSlash(path: string): string {
  return path.replace(/(.)\/$/, "$1");
}

/** An entry of a directory or tar, before validation. */
export interface FoundEntry {
  /** The path as listed. */
  readonly path: string;
  readonly kind: "file" | "directory" | "link" | "device" | "fifo" | "other";
  /** Permission bits with set-id bits. */
  readonly mode: number;
  /** In bytes; 0 if there is no content. */
  readonly size: number;
  /** Checksum of the content, if any. */
  readonly sha256: string;
  /** Target of a symbolic link as written. */
  readonly target: string;
}

/** The entries of a package that may be uploaded to a server, and findings about the rejected entries. */
export interface ValidatedEntries {
  /** The common leading directory that was stripped from all entries; empty if there is none. */
  readonly root: string;
  readonly entries: ReadonlyMap<string, PackageEntry>;
  /** All valid entries with their original paths, including those outside the leading directory. */
  readonly found: readonly PackageEntry[];
  readonly findings: readonly Finding[];
}

/** Compose file names in order of precedence (compose-go, cli, DefaultFileNames). */
export const composeFileNames = [
  "compose.yaml",
  "compose.yml",
  "docker-compose.yml",
  "docker-compose.yaml",
] as const;

/** Validates the entries of a directory or tar. None may escape the directory into which it is extracted. */
export function validateEntries(found: readonly FoundEntry[]): ValidatedEntries {
  const findings: Finding[] = [];
  const kept = new Map<string, PackageEntry>();
  for (const one of found) {
    const path = posix.normalize(one.path).replace(/\/$/, "");
    if (path === "." || path === "") continue;
    const problem = problemOf(one, path) ?? (kept.has(path) ? duplicateEntry : undefined);
    if (problem) findings.push(fileFinding("package-file", showPath(one.path), problem));
    else kept.set(path, entryOf(one, path));
  }
  for (const path of kept.keys()) {
    const above = parents(path).find((parent) => kept.has(parent) && kept.get(parent)?.kind !== "directory");
    if (above === undefined) continue;
    findings.push(
      fileFinding("package-file", path, {
        message: "has a parent that is not a directory",
        found: `${above} is a ${kept.get(above)?.kind}`,
        remedy:
          "ask the vendor for a valid package, because extracting this entry would write to a different path",
      }),
    );
  }
  const root = leadingDirectory([...kept.keys()]);
  const entries = [...kept.values()]
    .filter(({ path }) => root === "" || path.startsWith(`${root}/`))
    .map((entry) => ({ ...entry, path: root === "" ? entry.path : entry.path.slice(root.length + 1) }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
  return {
    root,
    entries: new Map(entries.map((entry) => [entry.path, entry])),
    found: [...kept.values()],
    findings,
  };
}

const duplicateEntry = {
  message: "occurs twice in the package",
  remedy:
    "ask the vendor for a valid package, because the extracted content would depend on the extraction tool",
};

function entryOf({ kind, mode, size, sha256, target }: FoundEntry, path: string): PackageEntry {
  if (kind === "link") return { kind, path, target };
  if (kind === "directory") return { kind, path, mode: mode & 0o777 };
  return { kind: "file", path, mode: mode & 0o777, size, sha256 };
}

function problemOf({ path, kind, mode, target }: FoundEntry, normal: string) {
  const remedy = "remove the entry from the package, or ask the vendor for a valid package";
  const outside = { found: path, allowed: "a path inside the package", remedy };
  if (path.startsWith("/")) return { message: "is an absolute path", ...outside };
  if (path.split("/").includes("..")) return { message: "leaves the package by `..`", ...outside };
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters
  if (/[\u0000-\u001f\u007f\ufffd]/.test(path))
    return { message: "has a name with control characters, or one that is not UTF-8", remedy };
  if (kind === "device" || kind === "fifo" || kind === "other")
    return {
      message: `is a ${kind === "other" ? "special file" : kind}`,
      allowed: "files, directories and links",
      remedy,
    };
  if (kind === "file" && (mode & 0o6000) !== 0)
    return {
      message: "runs as another user (set-user-id or set-group-id)",
      found: `0${mode.toString(8)}`,
      remedy,
    };
  if (kind === "link" && targetOf(normal, target) === undefined)
    return {
      message: "is a link that leaves the package",
      found: target,
      allowed: "a target inside the package",
      remedy,
    };
  return undefined;
}

/** Resolves the target of the link at `path`. Returns undefined if it is outside the package. */
function targetOf(path: string, target: string): string | undefined {
  if (target.startsWith("/") || target === "") return undefined;
  const resolved = posix.normalize(posix.join(posix.dirname(path), target)).replace(/\/$/, "");
  return resolved === ".." || resolved.startsWith("../") ? undefined : resolved;
}

/**
 * Returns the directory that wraps the whole package: the only top-level entry, if it contains service directories.
 * macOS metadata files (`._name`) are ignored.
 */
function leadingDirectory(paths: readonly string[]): string {
  const tops = new Set(paths.map((path) => path.split("/")[0] ?? "").filter((top) => !top.startsWith("._")));
  const [only] = tops;
  if (only === undefined || tops.size > 1) return "";
  const holdsServices = paths.some((path) => {
    const [, folder, file, ...deeper] = path.split("/");
    return folder !== undefined && deeper.length === 0 && composeFileNames.some((name) => name === file);
  });
  return holdsServices ? only : "";
}

/**
 * Computes a machine-independent checksum of a listing. For a directory it equals the output of this command:
 * `{ find . -type f -exec sha256sum {} +; find . -type f -perm /111 -printf 'executable  %p\n'; find . -type l -printf
 * 'link to %l  %p\n'; } | LC_ALL=C sort | sha256sum`
 */
export function listingDigest(entries: Iterable<PackageEntry>): string {
  const lines = [...entries].flatMap((entry): string[] => {
    const path = `./${entry.path}`;
    if (entry.kind === "directory") return [];
    if (entry.kind === "link") return [`link to ${entry.target}  ${path}`];
    // sha256sum prefixes a line with a backslash if it had to escape the file name.
    const named = path.includes("\\")
      ? `\\${entry.sha256}  ${path.replaceAll("\\", "\\\\")}`
      : `${entry.sha256}  ${path}`;
    return (entry.mode & 0o111) === 0 ? [named] : [named, `executable  ${path}`];
  });
  const sorted = lines.map((line) => Buffer.from(`${line}\n`)).sort(Buffer.compare);
  return sha256(Buffer.concat(sorted));
}

/** Returns the entry at a path, following links, or undefined. */
export function entryAt(files: Pick<PackageFiles, "entries">, path: string): PackageEntry | undefined {
  const followed = follow(files, path);
  return followed === undefined ? undefined : files.entries.get(followed);
}

/** Resolves the links in a path. Returns undefined for a link cycle. */
function follow({ entries }: Pick<PackageFiles, "entries">, path: string): string | undefined {
  let at = posix.normalize(path).replace(/\/$/, "");
  for (let hops = 0; hops < 20; hops++) {
    const symlink = [...parents(at).reverse(), at]
      .map((one) => entries.get(one))
      .find((entry) => entry?.kind === "link");
    if (symlink?.kind !== "link") return at;
    const target = targetOf(symlink.path, symlink.target);
    if (target === undefined) return undefined;
    at = posix.normalize(target + at.slice(symlink.path.length));
  }
  return undefined;
}

/**
 * Lists the entries at and below a path, following links. The contents of a linked directory are listed below the
 * link. Dangling links and links to an ancestor directory are skipped.
 */
export function entriesBelow(files: Pick<PackageFiles, "entries">, path: string): PackageEntry[] {
  const walk = (at: string, around: readonly string[]): PackageEntry[] => {
    const real = follow(files, at);
    if (real === undefined || around.includes(real)) return [];
    const entry = files.entries.get(real);
    const own = entry === undefined ? [] : [{ ...entry, path: at }];
    if (entry?.kind === "file") return own;
    const inside = namesIn(files, real).flatMap((name) => walk(posix.join(at, name), [...around, real]));
    return [...own, ...inside];
  };
  return walk(posix.normalize(path), []).sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Lists the names in a package directory. */
function namesIn({ entries }: Pick<PackageFiles, "entries">, folder: string): string[] {
  const prefix = folder === "." ? "" : `${folder}/`;
  const below = [...entries.keys()].filter((path) => path.startsWith(prefix));
  return [...new Set(below.map((path) => path.slice(prefix.length).split("/")[0] ?? ""))];
}

/** Placeholder files that only keep an empty directory in an archive or a repository. */
const placeholders = [".gitkeep", ".keep", ".gitignore"];

/** Checks whether a package path is a file, or a directory that contains more than placeholders. */
export function hasContent(files: Pick<PackageFiles, "entries">, path: string): boolean {
  if (entryAt(files, path)?.kind === "file") return true;
  return entriesBelow(files, path).some(
    ({ kind, path: file }) => kind === "file" && !placeholders.includes(posix.basename(file)),
  );
}

/** Returns a path's ancestor directories, nearest first. */
function parents(path: string): string[] {
  const parts = path.split("/").slice(0, -1);
  return parts.map((_, at) => parts.slice(0, parts.length - at).join("/"));
}

const showPath = (path: string) => JSON.stringify(path).slice(1, -1);
