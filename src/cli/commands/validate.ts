import { relative } from "node:path";
import { checkWithPackages } from "../../artifacts/check.js";
import {
  countFindings,
  type Finding,
  hasErrors,
  renderFindings,
  renderFindingsAsJson,
} from "../../config/findings.js";
import { loadStack } from "../../config/load.js";
import type { ExitStatus } from "../../operations/errors.js";
import { programFolderOf, readSettings, type SettingsSources } from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { operationsOf } from "../../operations/target.js";
import { joinLines } from "../../operations/text/lines.js";
import { sanitize } from "../../runtime/sanitize.js";
import type { CheckedStack } from "../../topology/rules/check.js";
import type { CliCommand } from "../command.js";

const details = `
The command does not contact any server or read secrets. If the stack file references a vendor package,
the package must be on this machine. Its image archives are not read until you run pulumi preview or pulumi up.

To also find the changes that the deployed network refuses, run npx consortium plan.

All errors and warnings are reported together, each with its path, actual value, allowed values and remedy. A rule
that depends on an invalid value is skipped until you correct the value. Warnings do not fail validation.
To suppress a warning, add its ID to consortium:accept.

Examples:
  npx consortium validate --stack prod
  npx consortium validate --stack prod --json | jq -r '.[] | select(.severity == "error") | .path'

Exit status:
  0  the stack file is valid
  1  the stack file has errors
  2  the stack file could not be read`;

/** The output and exit status of `validate`. */
export interface Verdict {
  readonly output: string;
  readonly status: ExitStatus;
}

/**
 * Validates a stack file with its inventory and the vendor package that it references. The only file written is the
 * checksum cache in `.cache/`.
 * @param stackRef default: the stack that the file is named after, without a program of its own
 */
export async function validateFile(
  file: string,
  format: "text" | "json",
  stackRef?: Pick<StackRef, "label" | "machines">,
): Promise<Verdict> {
  const { checked, readable } = await check({ ...stackRef, file });
  const { findings } = checked;
  const status = !readable ? 2 : hasErrors(findings) ? 1 : 0;
  if (format === "json") return { output: `${renderFindingsAsJson(findings)}\n`, status };
  return { output: validationText(file, checked), status };
}

async function check(
  source: SettingsSources & { readonly label?: string },
): Promise<{ readonly checked: CheckedStack; readonly readable: boolean }> {
  const { stack, directory: folder, raw, findings } = readSettings(source);
  const unreadable = findings.some(({ rule }) => rule === "file");
  if (Object.keys(raw).length === 0)
    return { checked: { findings, valid: undefined }, readable: !unreadable };
  const directory = programFolderOf(folder);
  const loaded = loadStack(raw, { stack: source.label ?? stack, directory });
  const all = { ...loaded, findings: [...findings, ...loaded.findings] };
  return { checked: await checkWithPackages(all, directory, "package"), readable: true };
}

function validationText(file: string, { findings, valid, partial }: CheckedStack): string {
  return joinLines(
    findings.length > 0 && renderFindings(findings),
    partial === true &&
      "Rules that depend on the invalid values were skipped. Validate again after you correct them.",
    valid !== undefined && [operationsOf(valid.plan).summary(), ""],
    `${sanitize(file)}: ${verdictOf(findings)}`,
  );
}

function verdictOf(findings: readonly Finding[]): string {
  return findings.length === 0
    ? "valid"
    : `${hasErrors(findings) ? "invalid" : "valid"}, ${countFindings(findings)}`;
}

export const validate: CliCommand = {
  name: "validate",
  summary: "Validate a stack file offline",
  description: "Validate a stack file offline against the schema and all rules.",
  details,
  needs: "stack file",
  json: "print the findings as JSON [{path, rule, severity, message, found, allowed, remedy}]",
  async run({ options, stackRef }) {
    const { output, status } = await validateFile(
      relative(".", stackRef.file),
      options.json ? "json" : "text",
      stackRef,
    );
    return { text: output, status };
  },
};
