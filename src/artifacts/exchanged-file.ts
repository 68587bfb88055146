import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { InvalidFileError, maxExchangedBytes, requirePublic } from "../protocols/exchange.js";

/** Reads a file that another owner sent. @throws InvalidFileError if it is unreadable, too large or has a private key */
export function readExchangedFile(path: string): Buffer {
  let bytes: Buffer | undefined;
  try {
    const entry = statSync(path);
    if (entry.isFile() && entry.size <= maxExchangedBytes) bytes = readFileSync(path);
  } catch {
    throw new InvalidFileError("the file cannot be read");
  }
  if (!bytes)
    throw new InvalidFileError(`not a regular file of at most ${maxExchangedBytes / 1024 ** 2} MiB`);
  requirePublic(bytes.toString("latin1"));
  return bytes;
}

/** Writes a file atomically, and creates its directory. */
export function writePublicFile(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, content);
  renameSync(`${path}.${process.pid}`, path);
}
