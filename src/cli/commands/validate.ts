import { relative } from "node:path";
import { checkWithPackages } from "../../artifacts/check.js";
import {
  countFindings,
  type Finding,
  hasErrors,
  renderFindings,
  renderFindingsAsJson,
  sortFindings,
} from "../../config/findings.js";
import { loadStack } from "../../config/load.js";
import type { ExitStatus } from "../../operations/errors.js";
import {
  originOf,
  programFolderOf,
  readSettings,
  type SettingsSources,
} from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState } from "../../operations/stack/state.js";
import { operationsOf } from "../../operations/target.js";
import { joinLines } from "../../operations/text/lines.js";
import { scaled } from "../../runtime/limits.js";
import { sanitize } from "../../runtime/sanitize.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { StatusError } from "../../state/records.js";
import { emptyStatus, type Status, statusIn } from "../../state/status.js";
import { networkHistory } from "../../topology/changes/deployed.js";
import type { CheckedStack } from "../../topology/rules/check.js";
import { updateRefusals, withUnknownState } from "../../topology/rules/updates.js";
import type { CliCommand } from "../command.js";

const details = `
The command includes the settings in Pulumi.yaml, and does not contact any server or read secrets.
If the stack file references a vendor package,
the package must be on this machine. Its image archives are not read until you run pulumi preview or pulumi up.

Some settings are refused only for a new stack. If the file has one, the command reads the state to see whether the
stack is deployed. Without access to the state, it reports that setting as a warning.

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

type ReadStatus = () => Promise<Status | undefined>;

/**
 * Validates a stack file with its inventory and the vendor package that it references. The only file written is the
 * checksum cache in `.cache/`.
 * @param stackRef default: the stack that the file is named after, without a program of its own
 * @param readStatus returns undefined if the state cannot be read. It is called only if a new stack would be refused
 */
export async function validateFile(
  file: string,
  format: "text" | "json",
  stackRef?: Pick<StackRef, "label" | "machines"> &
    Partial<Pick<StackRef, "folder" | "stack" | "configFile">>,
  readStatus: ReadStatus = async () => emptyStatus,
): Promise<Verdict> {
  const { checked, readable } = await check({ ...stackRef, file }, readStatus);
  const { findings } = checked;
  const status = !readable ? 2 : hasErrors(findings) ? 1 : 0;
  if (format === "json") return { output: `${renderFindingsAsJson(findings)}\n`, status };
  return { output: validationText(file, checked), status };
}

async function check(
  source: SettingsSources & Partial<Pick<StackRef, "label" | "stack" | "configFile">>,
  readStatus: ReadStatus,
): Promise<{ readonly checked: CheckedStack; readonly readable: boolean }> {
  const file = readSettings(source);
  const { stack, directory: folder, raw, findings } = file;
  const origin = originOf(file, source);
  const unreadable = findings.some(({ rule }) => rule === "file");
  if (Object.keys(raw).length === 0)
    return {
      checked: { findings: [...findings, ...file.refusals], valid: undefined },
      readable: !unreadable,
    };
  const directory = programFolderOf(folder);
  const loaded = loadStack(raw, { stack: source.label ?? stack, directory });
  const all = { ...loaded, findings: [...findings, ...loaded.findings] };
  const checkOn = async (status: Status, adjust = (finding: Finding) => finding): Promise<CheckedStack> => {
    const checked = await checkWithPackages(all, directory, "package", networkHistory(status));
    const { valid, packages } = checked;
    const refusals = valid
      ? updateRefusals({ ...valid, packages, written: raw, status, origin })
      : file.refusals;
    return { ...checked, findings: sortFindings([...checked.findings, ...refusals.map(adjust)]) };
  };
  const asNew = await checkOn(emptyStatus);
  if (!asNew.valid || !hasErrors(asNew.findings)) return { checked: asNew, readable: true };
  const status = await readStatus();
  const checked = status ? await checkOn(status) : await checkOn(emptyStatus, withUnknownState);
  return { checked, readable: true };
}

/** Returns the status of a stack, which is empty if the backend has no such stack. @throws StatusError */
async function statusOf(stackRef: StackRef): Promise<Status | undefined> {
  try {
    return statusIn(await exportState(stackRef, scaled(20)));
  } catch (error) {
    if (error instanceof StatusError) throw error;
    return messageOf(error).includes("no stack named") ? emptyStatus : undefined;
  }
}

function validationText(file: string, { findings, valid, partial }: CheckedStack): string {
  return joinLines(
    findings.length > 0 && renderFindings(findings),
    partial === true &&
      "Rules that depend on the invalid values were skipped. Validate again after you correct them.",
    valid !== undefined && !hasErrors(findings) && [operationsOf(valid.plan).summary(), ""],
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
      () => statusOf(stackRef),
    );
    return { text: output, status };
  },
};
