import { existsSync, mkdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { decodeText } from "../files/decode.js";
import { inputLimits } from "../files/limits.js";
import { readBytes } from "../files/read.js";
import { InvalidFileError, requirePublic } from "../protocols/exchange.js";

/** Reads a file that another owner sent. @throws FileError if it is unreadable, too large or has a private key */
export function readExchangedFile(path: string): Buffer {
  // A received archive may hold a pipe, which would block.
  if (existsSync(path) && !statSync(path).isFile()) throw new InvalidFileError("it is not a regular file");
  const bytes = readBytes(path, inputLimits.exchangedFile.most);
  requirePublic(bytes.toString("latin1"));
  return bytes;
}

/** Like {@link readExchangedFile}, for a text file. */
export const readExchangedText = (path: string): string => decodeText(readExchangedFile(path));

/** Writes a file atomically, and creates its directory. */
export function writePublicFile(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, content);
  renameSync(`${path}.${process.pid}`, path);
}
