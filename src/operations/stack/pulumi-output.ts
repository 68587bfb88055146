/** What an operator needs from the output of the Pulumi CLI. */

import { lastLines, type ProcessResult } from "../../runtime/process.js";

/** Refreshes and unchanged resources. */
const idle = /^@| (refresh|refreshing|unchanged) \(| refreshing *$|^ *\S+:\S+:\S+ \S+ *$|^ *$/;

/** The frames of Node.js, and the source of a failed resource (Pulumi, pkg/resource/deploy/registration_diagnostics.go). */
const frames = [
  /^at .*(:\d+:\d+\)?|\(<anonymous>\)|\(index \d+\))( \{)?$/,
  /^(\S+ — )?\S+\.[cm]?[jt]s:\d+( {2}.*)?$/,
  /^(┌─ |└─$|>? *\d+│)/,
];

const isFrame = (line: string) => frames.some((pattern) => pattern.test(line.trim()));

/** The errors that follow from any other one. */
const consequence = /^ *error: (update failed|Error: Channel has been shut down)$/m;

const shownLines = 40;

/** Shows a line on stderr, if it reports progress or a problem. */
export function showProgress(line: string): void {
  if (!idle.test(line) && !isFrame(line)) process.stderr.write(`  ${line.trim()}\n`);
}

/** Returns the cause of a failure: the first errors in the diagnostics of an update, or else the last lines. */
export function failureOf({ stdout, stderr }: Pick<ProcessResult, "stdout" | "stderr">): string {
  const text = `${stdout}\n${stderr}`
    .split("\n")
    .filter((line) => !isFrame(line))
    .join("\n");
  const [, diagnostics = ""] = /^Diagnostics:\n((?:(?: .*)?\n)*)/m.exec(text) ?? [];
  // Each resource has a heading. A message starts with its severity, and its further lines have none.
  const errors = diagnostics
    .split(/^(?= {2}\S| {4}(?:error|warning): )/m)
    .filter((one) => /^ +error: /.test(one) && !consequence.test(one))
    .map((one) => one.trimEnd().replace(/^ {4}/gm, ""));
  const first = [...new Set(errors)].flatMap((one) => one.split("\n")).slice(0, shownLines);
  return first.length > 0 ? lastLines(first.join("\n"), shownLines) : lastLines(text, 8);
}
