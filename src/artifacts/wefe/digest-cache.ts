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
 * On-disk cache of file checksums. Packages are gigabytes in size, and every preview needs their checksums.
 * A changed or replaced file is read again. Losing the cache only costs time: an unreadable cache counts as empty,
 * and write errors are ignored.
 */
export class DigestCache implements DigestSource {
  readonly #file: string;
  readonly #now: () => number;
  readonly #entries: Readonly<Record<string, Entry>>;
  readonly #read: Record<string, Entry> = {};

  private constructor(file: string, entries: Readonly<Record<string, Entry>>, now: () => number) {
    this.#file = file;
    this.#entries = entries;
    this.#now = now;
  }

  /**
   * Loads the cache from a file, runs `work`, and writes back the new entries.
   * @param now the time in ms since 1970
   */
  static async withCache<T>(
    file: string,
    work: (known: DigestSource) => Promise<T>,
    now: () => number = Date.now,
  ): Promise<T> {
    const cache = new DigestCache(file, await readEntries(file), now);
    try {
      return await work(cache);
    } finally {
      await cache.#write();
    }
  }

  async of(path: string, what: HashMode, hash: () => Promise<readonly string[]>): Promise<readonly string[]> {
    const key = `${what} ${await realpath(path)}`;
    const before = await readFileState(path);
    const known = this.#read[key] ?? this.#entries[key];
    if (known && sameFileState(known, before)) return known.digests;
    const begunMs = this.#now();
    const digests = await hash();
    const settled = begunMs - Number(BigInt(before.ctimeNs) / 1_000_000n) > minFileAgeMs;
    if (settled && sameFileState(before, await readFileState(path)))
      this.#read[key] = { ...before, digests: [...digests] };
    return digests;
  }

  async #write(): Promise<void> {
    if (Object.keys(this.#read).length === 0) return;
    try {
      // Another run may have written the file meanwhile.
      const files = await dropDeletedFiles({ ...(await readEntries(this.#file)), ...this.#read });
      await mkdir(dirname(this.#file), { recursive: true });
      const partial = `${this.#file}.${process.pid}.partial`;
      await writeFile(partial, JSON.stringify({ version: 1, files } satisfies z.infer<typeof content>));
      await rename(partial, this.#file);
    } catch {
      // The directory is not writable: the next run reads the files again.
    }
  }
}

/** Returns the entries whose files still exist. */
async function dropDeletedFiles(entries: Readonly<Record<string, Entry>>): Promise<Record<string, Entry>> {
  const existing = await Promise.all(
    Object.entries(entries).map(async (one) => {
      const path = one[0].slice(one[0].indexOf(" ") + 1);
      return (await stat(path).then(
        () => true,
        () => false,
      ))
        ? [one]
        : [];
    }),
  );
  return Object.fromEntries(existing.flat());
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
