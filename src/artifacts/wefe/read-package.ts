import { createHash, type Hash } from "node:crypto";
import { closeSync, createReadStream, openSync, readSync } from "node:fs";
import { lstat, open, readdir, readlink, stat } from "node:fs/promises";
import { basename, join, posix } from "node:path";
import { Readable } from "node:stream";
import type { Finding } from "../../config/findings.js";
import { inputLimits } from "../../files/limits.js";
import {
  entryAt,
  type FoundEntry,
  listingDigest,
  validateEntries,
} from "../../topology/wefe/plan/package/entries.js";
import { packageFinding } from "../../topology/wefe/plan/package/findings.js";
import type { PackageEntry, PackageFiles } from "../../topology/wefe/plan/package/types.js";
import { readTarHeaders, type TarHeader } from "../images/tar.js";
import { type DigestSource, noDigestCache } from "./digest-cache.js";

/** A local package: its file list, and file contents as streams. */
export interface ReadPackage extends PackageFiles {
  readonly kind: "tar" | "directory";
  /** Returns a file's content as a stream. Follows links. @throws Error when the file does not exist. */
  content(path: string): Readable;
}

/** A package, or the reasons why it cannot be used. */
export type PackageReading =
  | { readonly ok: true; readonly files: ReadPackage }
  | { readonly ok: false; readonly findings: readonly Finding[] };

/** Size of the read buffer. */
const chunkBytes = 1024 ** 2;

/** The local location of a file's content. */
interface ContentLocation {
  readonly file: string;
  readonly offset: number;
  readonly size: number;
}

/**
 * Lists a directory or a tar, with the checksum of every file. Contents are streamed.
 * @param known cached checksums
 */
export async function readPackage(
  path: string,
  known: DigestSource = noDigestCache,
): Promise<PackageReading> {
  try {
    const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return undefined;
      throw error;
    });
    if (found === undefined) return { ok: false, findings: [missing(path)] };
    return found.isDirectory() ? await readDirectory(path, known) : await readTar(path, known);
  } catch (error) {
    return { ok: false, findings: [unreadable(path, error)] };
  }
}

async function readTar(path: string, known: DigestSource): Promise<PackageReading> {
  await using file = await open(path, "r");
  const { buffer: magic } = await file.read(Buffer.alloc(2), 0, 2, 0);
  if (magic.equals(Buffer.from([0x1f, 0x8b])))
    throw new Error(`the file is compressed with gzip; unpack it: gunzip < ${basename(path)} > package.tar`);
  const headers = await readTarHeaders(file);
  const [digest = "", ...members] = await known.of(path, "tar", () => hashTar(path, headers));
  const byPath = new Map(headers.map((header, at) => [normalizePath(header.path), at]));
  const stored = new Map<string, ContentLocation>();
  const found = headers.map((header, at): FoundEntry => {
    // A hard link is treated as the file whose content it shares.
    const first = header.kind === "hard link" ? byPath.get(normalizePath(header.link)) : at;
    const content = first === undefined ? undefined : headers[first];
    const kind = kindOf(header, content);
    const size = kind === "file" ? (content?.size ?? 0) : 0;
    if (kind === "file")
      stored.set(normalizePath(header.path), { file: path, offset: content?.offset ?? 0, size });
    return {
      path: header.path,
      kind,
      mode: header.mode,
      size,
      sha256: (first === undefined ? undefined : members[first]) ?? "",
      target: header.link,
    };
  });
  return toPackageReading(found, stored, "tar", () => digest);
}

function kindOf({ kind }: TarHeader, content: TarHeader | undefined): FoundEntry["kind"] {
  if (kind === "symbolic link") return "link";
  if (kind === "hard link") return content?.kind === "file" ? "file" : "other";
  return kind;
}

/** Computes the checksums of the whole tar and then of each member, in one pass. */
async function hashTar(path: string, headers: readonly TarHeader[]): Promise<string[]> {
  const whole = createHash("sha256");
  const members: string[] = [];
  let at = 0;
  let current: Hash = createHash("sha256");
  const finish = () => {
    members.push(current.digest("hex"));
    current = createHash("sha256");
  };
  for await (const piece of createReadStream(path, { highWaterMark: chunkBytes }) as AsyncIterable<Buffer>) {
    whole.update(piece);
    for (;;) {
      const member = headers[members.length];
      if (!member) break;
      const end = member.offset + member.size;
      const from = Math.max(member.offset, at);
      const to = Math.min(end, at + piece.length);
      if (from < to) current.update(piece.subarray(from - at, to - at));
      if (end > at + piece.length) break;
      finish();
    }
    at += piece.length;
  }
  return [whole.digest("hex"), ...members];
}

async function readDirectory(path: string, known: DigestSource): Promise<PackageReading> {
  const found: FoundEntry[] = [];
  const stored = new Map<string, ContentLocation>();
  const walk = async (folder: string): Promise<void> => {
    for (const name of (await readdir(join(path, folder))).sort()) {
      const at = folder === "" ? name : `${folder}/${name}`;
      // A name that is not UTF-8 is decoded incorrectly, so the file cannot be opened. Report it as unsupported.
      if (name.includes("\ufffd")) {
        found.push({ path: at, kind: "other", mode: 0, size: 0, sha256: "", target: "" });
        continue;
      }
      const file = join(path, at);
      const stats = await lstat(file);
      const kind = statKind(stats);
      const size = kind === "file" ? stats.size : 0;
      const sha256 = kind === "file" ? await fileDigest(file, known) : "";
      const target = kind === "link" ? await readlink(file) : "";
      found.push({ path: at, kind, mode: stats.mode & 0o7777, size, sha256, target });
      if (kind === "file") stored.set(at, { file, offset: 0, size });
      if (kind === "directory") await walk(at);
    }
  };
  await walk("");
  return toPackageReading(found, stored, "directory", listingDigest);
}

function statKind(s: Awaited<ReturnType<typeof lstat>>): FoundEntry["kind"] {
  if (s.isFile()) return "file";
  if (s.isDirectory()) return "directory";
  if (s.isSymbolicLink()) return "link";
  if (s.isFIFO()) return "fifo";
  return s.isBlockDevice() || s.isCharacterDevice() ? "device" : "other";
}

/** Returns the hexadecimal checksum of a file. Streams the file unless its checksum is cached. */
export async function fileDigest(path: string, known: DigestSource = noDigestCache): Promise<string> {
  const [digest = ""] = await known.of(path, "file", async () => {
    const hash = createHash("sha256");
    for await (const piece of createReadStream(path, { highWaterMark: chunkBytes })) hash.update(piece);
    return [hash.digest("hex")];
  });
  return digest;
}

function toPackageReading(
  given: readonly FoundEntry[],
  stored: ReadonlyMap<string, ContentLocation>,
  kind: ReadPackage["kind"],
  digestOf: (found: readonly PackageEntry[]) => string,
): PackageReading {
  const { root, entries, found, findings } = validateEntries(given);
  if (findings.length > 0) return { ok: false, findings };
  const at = (path: string): ContentLocation | undefined => {
    const entry = entryAt({ entries }, path);
    return entry?.kind === "file" ? stored.get(posix.join(root, entry.path)) : undefined;
  };
  return {
    ok: true,
    files: {
      kind,
      entries,
      digest: digestOf(found),
      text(path) {
        const part = at(path);
        if (!part || part.size > inputLimits.packageText.most) return undefined;
        return readPart(part).toString("utf8");
      },
      content(path) {
        const part = at(path);
        if (!part) throw new Error(`the package has no file ${path}`);
        if (part.size === 0) return Readable.from([]);
        return createReadStream(part.file, { start: part.offset, end: part.offset + part.size - 1 });
      },
    },
  };
}

function readPart({ file, offset, size }: ContentLocation): Buffer {
  const bytes = Buffer.alloc(size);
  const handle = openSync(file, "r");
  try {
    let have = 0;
    while (have < size) {
      const read = readSync(handle, bytes, have, size - have, offset + have);
      if (read === 0) throw new Error(`${file} was truncated while it was being read`);
      have += read;
    }
    return bytes;
  } finally {
    closeSync(handle);
  }
}

const normalizePath = (path: string) => posix.normalize(path).replace(/\/$/, "");

const allowed = "an uncompressed tar, or the extracted directory";

function missing(path: string): Finding {
  return packageFinding("package-missing", {
    message: "there is no such file or directory",
    found: path,
    allowed,
    remedy: "get the vendor's package, or correct wefe.package.path (relative to the project)",
  });
}

function unreadable(path: string, error: unknown): Finding {
  return packageFinding("package-missing", {
    message: "the package cannot be read",
    found: `${path}: ${error instanceof Error ? error.message : String(error)}`,
    allowed,
    remedy: "download the package again, or specify the extracted directory",
  });
}
