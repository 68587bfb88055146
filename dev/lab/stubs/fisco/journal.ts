import { appendFileSync, closeSync, fsyncSync, openSync, readFileSync, truncateSync } from "node:fs";
import { dirname } from "node:path";

/** A file of JSON lines. A line is on disk when `append` returns. */
export class Journal {
  readonly #file: string;

  /** Creates the file if it does not exist. */
  constructor(file: string) {
    this.#file = file;
    appendFileSync(file, "");
    const folder = openSync(dirname(file), "r");
    fsyncSync(folder);
    closeSync(folder);
  }

  /** Reads all lines. If a crash truncated the last one, it is removed from the file. */
  recover(): unknown[] {
    const bytes = readFileSync(this.#file);
    const end = bytes.lastIndexOf("\n") + 1;
    if (end < bytes.length) truncateSync(this.#file, end);
    const lines = bytes.toString("utf8", 0, end).split("\n").slice(0, -1);
    return lines.map((line) => JSON.parse(line));
  }

  append(values: readonly unknown[]): void {
    appendFileSync(this.#file, values.map((value) => `${JSON.stringify(value)}\n`).join(""), { flush: true });
  }

  clear(): void {
    truncateSync(this.#file);
  }
}
