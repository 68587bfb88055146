/** Commands write into directories that the user names, and must not destroy what else is there. */

import { appendFileSync, closeSync, existsSync, openSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "./errors.js";

/**
 * Checks that a path is free, or holds an earlier output of the command.
 * @param isEarlierOutput may throw for a file of another format
 * @throws UsageError
 */
export function requireReplaceable(path: string, isEarlierOutput: (path: string) => boolean): void {
  try {
    if (!existsSync(path) || isEarlierOutput(path)) return;
  } catch {
    // A file that cannot be read or parsed is not an earlier output.
  }
  throw new UsageError(
    `${path} exists, and is not an earlier output of this command; nothing was written. Move or delete it, or write to another path`,
  );
}

/** Checks the first bytes of a file, which may be too large to read. */
export function fileStartsWith(path: string, start: Uint8Array): boolean {
  const file = openSync(path, "r");
  try {
    const found = Buffer.alloc(start.length);
    return readSync(file, found) === start.length && found.equals(start);
  } finally {
    closeSync(file);
  }
}

/** Adds a file to the .gitignore of its directory, and keeps the lines that are there. */
export function addToGitignore(directory: string, name: string): void {
  const path = join(directory, ".gitignore");
  const text = existsSync(path) ? readFileSync(path, "utf8") : "";
  if (text.split(/\r?\n/).includes(`/${name}`)) return;
  appendFileSync(path, `${/[^\n]$/.test(text) ? "\n" : ""}/${name}\n`);
}
