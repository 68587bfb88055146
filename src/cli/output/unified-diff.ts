import { type StructuredPatchHunk, structuredPatch } from "diff";

/** Number of context lines, as in `diff -u`. */
const context = 3;

/**
 * Returns the `diff -u` of two texts; empty when they are equal. A missing file is `undefined`.
 * @param path name in the header, as `a/<path>` and `b/<path>`
 */
export function unifiedDiff(path: string, before: string | undefined, after: string | undefined): string {
  if (before === after) return "";
  const named = path.replace(/^\//, "");
  const from = before === undefined ? "/dev/null" : `a/${named}`;
  const to = after === undefined ? "/dev/null" : `b/${named}`;
  const { hunks } = structuredPatch(from, to, before ?? "", after ?? "", undefined, undefined, { context });
  return [`--- ${from}`, `+++ ${to}`, ...hunks.flatMap(linesOf), ""].join("\n");
}

function linesOf({ oldStart, oldLines, newStart, newLines, lines }: StructuredPatchHunk): string[] {
  return [`@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@`, ...lines];
}

/** Formats a range as `diff -u` does: a single line has no count, and an empty range starts at the preceding line. */
function range(start: number, lines: number): string {
  if (lines === 1) return `${start}`;
  return `${lines === 0 ? start - 1 : start},${lines}`;
}
