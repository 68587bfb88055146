import { existsSync } from "node:fs";
import { mkdir, readFile, realpath, rename, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";

/** Cache file for package checksums, relative to the project. */
export const digestCacheFile = join(".cache", "digests.json");

/** `file` hashes the whole file. `tar` also hashes each member of the archive. */
export type HashMode = "file" | "tar";

/** A source of file checksums that may be cached. */
export interface DigestSource {
  /** Returns the current hexadecimal checksums of a file: from the cache, otherwise from `hash`. */
  of(path: string, what: HashMode, hash: () => Promise<readonly string[]>): Promise<readonly string[]>;
}

/** A disabled cache: every file is read. */
export const noDigestCache: DigestSource = { of: (_path, _what, hash) => hash() };

/** A cached file. Size and times show whether it was changed or replaced since it was read. */
const entry = z.strictObject({
  size: z.string(),
  /** Last change of the content, in ns since 1970. */
  mtimeNs: z.string(),
  /** Last change of content or attributes. Detects changes after which `cp -p` or `touch -r` reset mtimeNs. */
  ctimeNs: z.string(),
  inode: z.string(),
  digests: z.array(z.string().regex(/^[0-9a-f]{64}$/)),
});
type Entry = z.infer<typeof entry>;

/** Each key consists of the hash mode and the file's real path. */
const content = z.strictObject({ version: z.literal(1), files: z.record(z.string(), entry) });

/**
 * Minimum age of a file for caching. A newer file could change again within one file system timestamp tick.
 * 2 s is the coarsest resolution (FAT).
 */
const minFileAgeMs = 2000;

/**
 * Runs `work` with an on-disk cache of file checksums, and then saves the new entries. Packages are gigabytes in size,
 * and every preview needs their checksums. A changed or replaced file is read again. Losing the cache only costs time:
 * an unreadable cache counts as empty, and write errors are ignored.
 * @param now the time in ms since 1970
 */
export async function withDigestCache<T>(
  file: string,
  work: (cache: DigestSource) => Promise<T>,
  now: () => number = Date.now,
): Promise<T> {
  const stored = await readEntries(file);
  const added: Record<string, Entry> = {};
  const of: DigestSource["of"] = async (path, what, hash) => {
    const key = `${what} ${await realpath(path)}`;
    const before = await readFileState(path);
    const known = added[key] ?? stored[key];
    if (known && sameFileState(known, before)) return known.digests;
    const startedMs = now();
    const digests = await hash();
    const settled = startedMs - Number(BigInt(before.ctimeNs) / 1_000_000n) > minFileAgeMs;
    if (settled && sameFileState(before, await readFileState(path)))
      added[key] = { ...before, digests: [...digests] };
    return digests;
  };
  try {
    return await work({ of });
  } finally {
    if (Object.keys(added).length > 0) await saveEntries(file, added);
  }
}

/** Adds entries to the cache file, and drops those of deleted files. */
async function saveEntries(file: string, added: Readonly<Record<string, Entry>>): Promise<void> {
  try {
    // Another run may have written the file meanwhile.
    const entries = Object.entries({ ...(await readEntries(file)), ...added });
    const files = Object.fromEntries(entries.filter(([key]) => existsSync(key.slice(key.indexOf(" ") + 1))));
    await mkdir(dirname(file), { recursive: true });
    const partial = `${file}.${process.pid}.partial`;
    await writeFile(partial, JSON.stringify({ version: 1, files } satisfies z.infer<typeof content>));
    await rename(partial, file);
  } catch {
    // The directory is not writable: the next run reads the files again.
  }
}

async function readEntries(file: string): Promise<Record<string, Entry>> {
  try {
    return content.parse(JSON.parse(await readFile(file, "utf8"))).files;
  } catch {
    return {};
  }
}

async function readFileState(path: string): Promise<Omit<Entry, "digests">> {
  const { size, mtimeNs, ctimeNs, ino } = await stat(path, { bigint: true });
  return { size: `${size}`, mtimeNs: `${mtimeNs}`, ctimeNs: `${ctimeNs}`, inode: `${ino}` };
}

function sameFileState(one: Omit<Entry, "digests">, other: Omit<Entry, "digests">): boolean {
  return (["size", "mtimeNs", "ctimeNs", "inode"] as const).every((key) => one[key] === other[key]);
}
