import { readFileSync, statSync } from "node:fs";
import { InvalidFileError, maxExchangedBytes, requirePublic } from "../topology/exchange.js";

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
