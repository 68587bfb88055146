import { styleText } from "node:util";
import stringWidth from "string-width";
import { sanitize } from "../../runtime/sanitize.js";

/** Styles of a cell. */
export type Style = "good" | "warn" | "unknown" | "bad" | "dim" | "bold";

/** Text with an optional style. Control characters are escaped, so server output cannot break the table. */
export type Cell = string | { readonly text: string; readonly style: Style };

/** Applies a style to text, or returns the text unchanged. */
export type Paint = (style: Style, text: string) => string;

/** Indentation and colouring of a table. */
export interface TableOptions {
  /** Prefix of each line. Default "". */
  readonly indent?: string;
  /** A cell that is wider than this many terminal columns widens only its own row. Default: no limit. */
  readonly widestCell?: number;
  /** Default {@link plain}. */
  readonly paint?: Paint;
}

const formats = {
  good: "green",
  warn: "yellow",
  unknown: "yellow",
  bad: "red",
  dim: "dim",
  bold: "bold",
} as const;

/** No colour: for files, pipes and tests. */
export const plain: Paint = (_, text) => text;

/** Returns a `Paint` that adds colours only if the terminal supports them. Honours `NO_COLOR` and `FORCE_COLOR`. */
export function paintFor(stream: NodeJS.WriteStream): Paint {
  return (style, text) => styleText(formats[style], text, { stream });
}

/**
 * Renders a table as lines. Each column is as wide as its widest cell, with two spaces between columns and no trailing
 * spaces. A Chinese character is two terminal columns wide.
 */
export function table(
  rows: readonly (readonly Cell[])[],
  { indent = "", paint = plain, widestCell = Number.POSITIVE_INFINITY }: TableOptions = {},
): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, cell] of row.entries()) {
      const width = stringWidth(textOf(cell));
      if (width <= widestCell) widths[column] = Math.max(widths[column] ?? 0, width);
    }
  return rows.map((row) => {
    const last = row.findLastIndex((cell) => textOf(cell).trim() !== "");
    const cells = row.slice(0, last + 1).map((cell, column) => {
      const text = column === last ? textOf(cell).trimEnd() : padded(textOf(cell), widths[column] ?? 0);
      return typeof cell === "string" ? text : paint(cell.style, text);
    });
    return last < 0 ? "" : `${indent}${cells.join("  ")}`;
  });
}

function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - stringWidth(text)));
}

function textOf(cell: Cell): string {
  return sanitize(typeof cell === "string" ? cell : cell.text);
}
