/** Reads and writes the files that owners exchange, for the commands of all network types. */

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { Option } from "commander";
import { writePublicFile } from "../../artifacts/exchanged-file.js";
import { formatLimit, inputLimits } from "../../files/limits.js";
import { kindOf, type Sealed } from "../../protocols/exchange.js";
import { UsageError } from "../errors.js";
import type { Change, Outcome } from "../outcome.js";
import { requireReplaceable } from "../output-file.js";
import { programFolderOf } from "./project.js";
import type { StackRef } from "./stack-ref.js";

/** The directory of imported files, relative to the project directory. */
const partnersDirectory = "partners";

/** Returns the absolute path of a file that a stack file refers to. */
export function projectPath({ folder }: StackRef, path: string): string {
  return resolve(programFolderOf(folder), path);
}

/** Returns the path for the copy of a newly imported file. @throws UsageError if a file of the user's is there */
export function newCopyPath(stackRef: StackRef, name: string): string {
  const file = `${partnersDirectory}/${name}`;
  requireReplaceable(projectPath(stackRef, file), (path) => kindOf(readFileSync(path, "utf8")) !== undefined);
  return file;
}

/** Returns the text of an exchanged JSON file. */
export const sealedText = (file: Sealed<object>): string => `${JSON.stringify(file, null, 2)}\n`;

/** Returns the outcome of a command that writes a file for another owner. @param subject e.g. `the bundle of Org1` */
export function exportOutcome(subject: string, path: string, file: Sealed<object>): Outcome {
  if (sealedText(file).length > inputLimits.exchangedFile.most)
    throw new UsageError(
      `${subject} exceeds the ${formatLimit(inputLimits.exchangedFile)} that its recipient accepts; nothing was written`,
    );
  requireReplaceable(path, () => kindOf(readFileSync(path, "utf8")) === file.kind);
  const { fingerprint, expires } = file;
  const report = { file: path, fingerprint, expires };
  const apply = async () => {
    writePublicFile(path, sealedText(file));
    const text = [
      `wrote ${subject} to ${path}; it has no private key, and expires on ${expires.slice(0, 10)}`,
      `fingerprint: ${fingerprint}`,
      "Send the file. Give its recipient the fingerprint by another route, such as a call.\n",
    ];
    return { report, text: text.join("\n") };
  };
  const change: Change = {
    confirm: false,
    audit: { subject, fingerprint },
    ...(file.signature && { shared: "signature" }),
    apply,
  };
  return { report, text: `write ${subject} to ${path}\n`, change };
}

/** Returns the option `--fingerprint`. */
export const fingerprintOption = () =>
  new Option(
    "--fingerprint <sha256>",
    "the fingerprint that the sender gave you (default: prompt, even with --yes)",
  );

/**
 * Returns the prompt for trusting a file. There is none if the operator gave the file's fingerprint.
 * @throws UsageError if the operator gave another one
 */
export function fingerprintPrompt(path: string, found: string, given: string | undefined) {
  if (given === undefined)
    return {
      question: "Did the sender confirm this fingerprint by another route? Type yes:",
      answer: "yes",
      withoutTerminal: "Pass --fingerprint with the value that the sender gave you",
      isRequired: true as const,
    };
  if (given.toLowerCase().replaceAll(":", "") === found) return false;
  throw new UsageError(
    `${path} has the fingerprint ${found}, not ${given}, so it is not the file that was sent; nothing was changed`,
  );
}

/** Returns the lines that tell the operator what changes if a file is replaced, given a description of each version. */
export function replacementLines(
  file: string,
  before: readonly string[],
  after: readonly string[],
): string[] {
  const [was = [], is = []] = [before, after].map((lines) =>
    lines.map((one) => one.trim().replace(/ +/g, " ")),
  );
  const changes = [
    ...was.flatMap((one) => (is.includes(one) ? [] : `  - ${one}`)),
    ...is.flatMap((one) => (was.includes(one) ? [] : `  + ${one}`)),
  ];
  return [`replaces ${file}${changes.length > 0 ? ":" : ", without changes"}`, ...changes];
}
