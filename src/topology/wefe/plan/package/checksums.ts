import { isAbsolute, join, resolve } from "node:path";

/** A line of a checksum file. */
export interface ChecksumLine {
  /** 1-based. */
  readonly line: number;
  readonly sha256: string;
  /** As written. */
  readonly path: string;
}

/** A parsed checksum file. */
export interface Checksums {
  readonly lines: readonly ChecksumLine[];
  /** Numbers of the invalid lines. */
  readonly unreadable: readonly number[];
}

/**
 * Parses `sha256sum` output: `HEX  PATH`, or `HEX *PATH` in binary mode. A leading backslash marks an escaped path
 * (GNU coreutils manual, "md5sum invocation"). Empty lines and `#` lines are ignored.
 */
export function parseChecksums(text: string): Checksums {
  const lines: ChecksumLine[] = [];
  const unreadable: number[] = [];
  for (const [at, written] of text.split(/\r\n?|\n/).entries()) {
    const one = written.trimEnd();
    if (one === "" || one.startsWith("#")) continue;
    const [, escaped, sha256, path] = /^(\\?)([0-9a-fA-F]{64}) [ *](.+)$/.exec(one) ?? [];
    if (sha256 === undefined || path === undefined) unreadable.push(at + 1);
    else
      lines.push({
        line: at + 1,
        sha256: sha256.toLowerCase(),
        path: escaped === "\\" ? unescaped(path) : path,
      });
  }
  return { lines, unreadable };
}

/**
 * Returns the lines that refer to a file.
 * @param folder the checksum file's directory, to which its paths are relative
 */
export function linesFor({ lines }: Checksums, folder: string, file: string): ChecksumLine[] {
  const desired = resolve(file);
  return lines.filter(({ path }) => resolve(isAbsolute(path) ? path : join(folder, path)) === desired);
}

const escapes: Readonly<Record<string, string>> = { "\\": "\\", n: "\n", r: "\r" };

function unescaped(path: string): string {
  return path.replaceAll(/\\(.)/g, (whole, letter: string) => escapes[letter] ?? whole);
}
