import { appendFileSync, mkdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** Log levels, from least to most severe. */
export const levels = ["trace", "debug", "info", "warning", "error", "fatal"] as const;
export type Level = (typeof levels)[number];

/** Pads a number with zeros. */
const zeroPad = (value: number, digits = 2) => String(value).padStart(digits, "0");

/** Returns the log file name for a start time: `log_YYYYMMDDHH.MM.log`. */
export function logFileName(at: Date): string {
  return `log_${at.getFullYear()}${zeroPad(at.getMonth() + 1)}${zeroPad(at.getDate())}${zeroPad(at.getHours())}.${zeroPad(at.getMinutes())}.log`;
}

/** Formats a line like FISCO BCOS: `level|time|[MODULE]text`. */
export function logLine(level: Level, at: Date, text: string): string {
  const day = `${at.getFullYear()}-${zeroPad(at.getMonth() + 1)}-${zeroPad(at.getDate())}`;
  const time = `${zeroPad(at.getHours())}:${zeroPad(at.getMinutes())}:${zeroPad(at.getSeconds())}.${zeroPad(at.getMilliseconds(), 3)}000`;
  return `${level}|${day} ${time}|${text}\n`;
}

/** Abbreviates a node id for log lines. */
export function shortNodeId(id: string): string {
  return `${id.slice(0, 8)}...`;
}

/** A log that rotates hourly and by size. Like upstream, it never deletes files. */
export class Log {
  readonly #folder: string;
  readonly #least: number;
  readonly #maxBytes: number;
  #file = "";
  #hour = -1;

  constructor(folder: string, level: Level, maxBytes: number) {
    mkdirSync(folder, { recursive: true });
    this.#folder = folder;
    this.#least = levels.indexOf(level);
    this.#maxBytes = maxBytes;
  }

  write(level: Level, text: string, at = new Date()): void {
    if (levels.indexOf(level) < this.#least) return;
    const full =
      this.#file !== "" && (statSync(this.#file, { throwIfNoEntry: false })?.size ?? 0) > this.#maxBytes;
    if (at.getHours() !== this.#hour || full) {
      this.#hour = at.getHours();
      this.#file = join(this.#folder, logFileName(at));
    }
    appendFileSync(this.#file, logLine(level, at, text));
  }
}
