/**
 * A vendor's comments may have any encoding, so a file of the package cannot be decoded strictly. Instead, its parser checks
 * each value.
 */

import type { Finding } from "../../../../config/findings.js";
import { formatLimit, inputLimits } from "../../../../files/limits.js";
import { loneCarriageReturn } from "../../../../files/line-endings.js";
import { entryAt } from "./entries.js";
import { fileFinding, keyFinding } from "./findings.js";
import type { PackageFiles, SourceLocation } from "./types.js";

/** Returns the text of a file whose values the stack uses, or why it cannot be used. Both are absent if the file is. */
export function readPackageText(
  files: Pick<PackageFiles, "entries" | "text">,
  file: string,
): { readonly text?: string | undefined; readonly finding?: Finding | undefined } {
  const entry = entryAt(files, file);
  if (entry?.kind === "file" && entry.size > inputLimits.packageText.most) {
    const message = `is larger than ${formatLimit(inputLimits.packageText)}`;
    return { finding: fileFinding("package-text", file, { message, remedy: "remove what is not needed" }) };
  }
  const text = files.text(file);
  // In UTF-16, the syntax is unreadable too.
  return text?.includes("\0") ? { finding: notUtf8({ file, line: 1 }) } : { text };
}

/** Like {@link readPackageText}, for a Compose file or an env file, whose lines must end with LF or CRLF. */
export function readPackageLines(
  files: Pick<PackageFiles, "entries" | "text">,
  file: string,
): ReturnType<typeof readPackageText> {
  const read = readPackageText(files, file);
  const ending = loneCarriageReturn(read.text ?? "");
  if (!ending) return read;
  const { line, message, remedy } = ending;
  const problem = { message, remedy: `${remedy}, and update the package's checksum` };
  return { finding: keyFinding("package-text", { file, line }, "", problem) };
}

/** Returns the 0-based first line of a text that had bytes other than UTF-8, or -1. */
export const undecodedLine = (text: string) => text.split("\n").findIndex((line) => line.includes("\ufffd"));

/** Reports a line that is not UTF-8. */
export function notUtf8(at: SourceLocation): Finding {
  return keyFinding("package-text", at, "", {
    message: "the line is not UTF-8 text",
    remedy:
      "convert the file in the package, e.g. from GBK with iconv -f GB18030 -t UTF-8, and update the package's checksum",
  });
}
