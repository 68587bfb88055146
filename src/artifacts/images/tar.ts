import type { FileHandle } from "node:fs/promises";
import { posix } from "node:path";
import { type EntryData, Parser } from "tar/core/raw";
import { blockBytes } from "../../protocols/formats/tar-header.js";

/** An archive member and the location of its content. */
export interface TarMember {
  /** The path in the tar header, without a leading `./`. */
  readonly path: string;
  readonly offset: number;
  readonly size: number;
  /** The path of the link target, if this member is a symbolic or hard link. */
  readonly linksTo?: string;
}

/** The kind of a tar member. `other` covers unsupported entry types, such as sparse files and volume headers. */
export type TarKind = "file" | "directory" | "hard link" | "symbolic link" | "device" | "fifo" | "other";

/** A tar header exactly as written. All fields are untrusted input. */
export interface TarHeader {
  /** Path as written, with a leading `./` or `/` if it has one. */
  readonly path: string;
  readonly kind: TarKind;
  /** Permission bits with set-id and sticky bits. */
  readonly mode: number;
  /** Target of a link, as written. */
  readonly link: string;
  /** Position of the content in the archive, in bytes. */
  readonly offset: number;
  readonly size: number;
}

const kinds: Readonly<Partial<Record<EntryData["type"], TarKind>>> = {
  File: "file",
  ContiguousFile: "file",
  Link: "hard link",
  SymbolicLink: "symbolic link",
  CharacterDevice: "device",
  BlockDevice: "device",
  Directory: "directory",
  FIFO: "fifo",
};

/**
 * Reads the headers of a tar file. It skips the contents, so an archive of any size costs only a few reads.
 * @throws Error when a header is invalid or the file is truncated.
 */
export async function readTarHeaders(file: FileHandle): Promise<TarHeader[]> {
  const { size: end } = await file.stat();
  const parser = new Parser({ strict: true });
  const headers: TarHeader[] = [];
  while (parser.offset + blockBytes <= end) {
    const at = parser.offset;
    parser.push(await readRange(file, at, blockBytes));
    try {
      for (let event = parser.next(); event; event = parser.next()) {
        if (event.type === "end") return headers;
        if (event.type !== "entry") continue;
        const { path, type, mode = 0, linkpath: link = "", size } = event.entry;
        headers.push({ path, kind: kinds[type] ?? "other", mode, link, offset: parser.offset, size });
      }
    } catch (error) {
      throw new Error(`no tar header at byte ${at}: ${(error as Error).message}`, { cause: error });
    }
    if (parser.bodyRemain > 0) parser.skipBody();
  }
  throw new Error("the file ends before the end of the archive");
}

/**
 * Lists the members of a tar file, such as an image archive, with normalised paths for lookup.
 * @throws Error when a header is invalid or the file is truncated.
 */
export async function listTar(file: FileHandle): Promise<TarMember[]> {
  return (await readTarHeaders(file)).map(({ path: written, kind, link, offset, size }) => {
    const path = stripDotSlash(written);
    if (kind === "hard link") return { path, offset, size, linksTo: stripDotSlash(link) };
    if (kind === "symbolic link")
      return { path, offset, size, linksTo: posix.join(posix.dirname(path), link) };
    return { path, offset, size };
  });
}

/** Reads exactly `size` bytes from `offset`. @throws Error when the file is shorter. */
export async function readRange(file: FileHandle, offset: number, size: number): Promise<Buffer> {
  const buffer = Buffer.alloc(size);
  let have = 0;
  while (have < size) {
    const { bytesRead } = await file.read(buffer, have, size - have, offset + have);
    if (bytesRead === 0) throw new Error(`the file ends at byte ${offset + have}`);
    have += bytesRead;
  }
  return buffer;
}

function stripDotSlash(path: string): string {
  return path.replace(/^(\.\/)+/, "");
}
