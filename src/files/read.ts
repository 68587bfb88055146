/** The one reader of the files that users bring. */

import { closeSync, openSync, readSync } from "node:fs";
import { getSystemErrorMessage } from "node:util";
import { decodeText } from "./decode.js";
import { FileError } from "./file-error.js";
import { inputLimits } from "./limits.js";

/** Reads a file as UTF-8, without its byte order mark. @throws FileError */
export function readText(path: string, maxBytes: number = inputLimits.file.most): string {
  return decodeText(readBytes(path, maxBytes));
}

/** Reads a file as it is. It stops at the limit, because a device or a pipe may never end. @throws FileError */
export function readBytes(path: string, maxBytes: number = inputLimits.file.most): Buffer {
  const buffer = Buffer.allocUnsafe(maxBytes + 1);
  let length = 0;
  let file: number | undefined;
  try {
    file = openSync(path, "r");
    for (let read = -1; read !== 0 && length < buffer.length; length += read)
      read = readSync(file, buffer, length, buffer.length - length, null);
  } catch (error) {
    throw unreadable(error as NodeJS.ErrnoException);
  } finally {
    if (file !== undefined) closeSync(file);
  }
  requireSize(length, maxBytes);
  return Buffer.from(buffer.subarray(0, length));
}

/** Reads a stream, such as standard input, like {@link readText}. @throws FileError */
export async function readTextFrom(
  stream: AsyncIterable<Buffer>,
  maxBytes: number = inputLimits.file.most,
): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of stream) {
    length += chunk.length;
    requireSize(length, maxBytes);
    chunks.push(chunk);
  }
  return decodeText(Buffer.concat(chunks));
}

/** @throws FileError if a file is above its limit */
function requireSize(bytes: number, maxBytes: number): void {
  if (bytes <= maxBytes) return;
  throw new FileError(
    `the file is larger than ${maxBytes / 1024 ** 2} MiB`,
    "check that this is the right file, and remove what is not needed",
    "too-large",
  );
}

function unreadable({ code = "", errno }: NodeJS.ErrnoException): FileError {
  const message = `the file cannot be read (${errno === undefined ? code : getSystemErrorMessage(errno)})`;
  return ["ENOENT", "ENOTDIR"].includes(code)
    ? new FileError(message, "create the file, or correct the path", "missing")
    : new FileError(message, "name a file that the current user can read");
}
