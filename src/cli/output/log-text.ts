import { stripVTControlCharacters, styleText } from "node:util";
import type { LogLine } from "../../runtime/docker/logs.js";
import { sanitize, sanitizeColouredLines } from "../../runtime/sanitize.js";
import { supportsColour } from "../../runtime/sanitize-stream.js";

/** A line with its server and service. */
export interface SourcedLine extends LogLine {
  readonly server: string;
  readonly service: string;
}

const colours = [
  "cyan",
  "green",
  "yellow",
  "blue",
  "magenta",
  "cyanBright",
  "greenBright",
  "yellowBright",
  "blueBright",
  "magentaBright",
] as const;

/** Rendering options. Colours, including those in the log text, are used only on a terminal. */
export interface LogRenderOptions {
  /** Prefixes (`server/service`) in plan order. Each has its own colour, and the longest sets the width. */
  readonly prefixes: readonly string[];
  readonly times: "shown" | "hidden";
  readonly stream: NodeJS.WriteStream;
}

/** Returns the prefix of a line: `server/service`. */
export function logPrefix({ server, service }: Pick<SourcedLine, "server" | "service">): string {
  return `${server}/${service}`;
}

/** Returns a function that renders a line as text. */
export function logRenderer({ prefixes, times, stream }: LogRenderOptions): (line: SourcedLine) => string {
  const width = Math.max(0, ...prefixes.map(({ length }) => length));
  return (line) => {
    const source = logPrefix(line);
    const colour = colours[prefixes.indexOf(source) % colours.length] ?? "white";
    const prefix = styleText(colour, `${source.padEnd(width)} |`, { stream });
    const text = supportsColour(stream) ? coloured(line.text) : sanitize(stripVTControlCharacters(line.text));
    return `${prefix}${times === "shown" ? ` ${line.time}` : ""}${text === "" ? "" : ` ${text}`}\n`;
  };
}

/** Preserves a line's colours and resets them at its end. */
function coloured(text: string): string {
  const line = sanitizeColouredLines(text.replaceAll("\n", "\\n"));
  return line.includes("\u001b") ? `${line}\u001b[0m` : line;
}

/** Checks whether a line matches the pattern, ignoring colour codes. */
export function matches(pattern: RegExp | undefined, { text }: LogLine): boolean {
  return pattern === undefined || pattern.test(stripVTControlCharacters(text));
}

/** Sorts lines of several logs by time. Lines with the same time keep their order. */
export function byTime<Line extends LogLine>(lines: readonly Line[]): Line[] {
  return [...lines].sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
}
