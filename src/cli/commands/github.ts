import { appendFileSync, readFileSync } from "node:fs";
import { type Command, InvalidArgumentError } from "commander";
import { z } from "zod";
import { stackNameFindings } from "../../config/stack-name.js";
import { UsageError } from "../../operations/errors.js";
import { sanitizeLines } from "../../runtime/sanitize.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { closeIssue, type Repository, writeComment, writeIssue } from "../github/gh.js";
import { teardownRefusal } from "../github/may-tear-down.js";
import { redact, secretsOf } from "../github/redact.js";
import { driftReport, markerOf, previewReport, type Run } from "../github/report.js";

/** The captured result of the command that a report is about. */
interface Captured {
  readonly stack: string;
  readonly status: number;
  readonly output: string;
}

function addCapturedOptions(command: Command, captured: string): Command {
  return command
    .requiredOption("--stack <name>", "stack name", stackName)
    .requiredOption("--status <number>", `exit status of ${captured}`, wholeNumber)
    .requiredOption("--output <file>", `file with the output of ${captured}`);
}

const reportExits = `
Exit status:
  0  success
  2  the report was not written`;

const preview: CliCommand<Captured & { readonly pullRequest?: number }> = {
  name: "preview",
  summary: "Post a preview as a pull request comment or a job summary",
  details: `
Examples:
  npx consortium github preview --stack prod --status 0 --output preview.txt --pull-request 12
${reportExits}`,
  needs: "nothing",
  configure: (command) =>
    addCapturedOptions(command, "consortium plan").option(
      "--pull-request <number>",
      "pull request to comment on (default: write the job summary)",
      wholeNumber,
    ),
  async run({ options: { stack, status, output, pullRequest }, show }) {
    const text = readRedacted(output);
    show(text);
    const report = previewReport(stack, status, text, run());
    if (pullRequest !== undefined)
      return {
        text: `comment ${await writeComment(repository(), pullRequest, markerOf("preview", stack), report)}\n`,
      };
    appendFileSync(variable("GITHUB_STEP_SUMMARY"), `${report}\n`);
    return {};
  },
};

const driftDocument = z.object({
  drift: z.array(
    z.object({
      server: z.string(),
      kind: z.string(),
      name: z.string(),
      expected: z.string(),
      found: z.string(),
      remedy: z.string(),
    }),
  ),
  skippedChecks: z.array(z.string()),
});

const drift: CliCommand<Captured> = {
  name: "drift",
  summary: "Open, edit or close the GitHub issue about a stack's drift",
  details: `
Examples:
  npx consortium github drift --stack prod --status 1 --output drift.json
${reportExits}`,
  needs: "nothing",
  configure: (command) => addCapturedOptions(command, "drift --json"),
  async run({ options: { stack, status, output }, show }) {
    const text = readRedacted(output);
    show(text);
    if (status > 1)
      throw new UsageError(
        `the drift check of ${stack} is incomplete (exit status ${status}), so the GitHub issue was not updated`,
      );
    const found = driftDocument.parse(JSON.parse(text));
    const marker = markerOf("drift", stack);
    if (status === 1) {
      const issue = { title: `Drift: ${stack}`, body: driftReport(stack, found, run()) };
      return { text: `issue ${await writeIssue(repository(), marker, issue)}\n` };
    }
    // A partial comparison must not close an issue that a full comparison opened.
    if (found.skippedChecks.length > 0)
      throw new UsageError(
        `${stack}: no drift found, but the check is incomplete; not compared: ${found.skippedChecks.join("; ")}`,
      );
    return {
      text: `issue: ${await closeIssue(repository(), marker, `The drift is resolved: ${run().log}`)}\n`,
    };
  },
};

const mayTearDown: CliCommand = {
  name: "may-tear-down",
  summary: "Check that a workflow may delete a stack's data",
  details: `
The stack file must set data: delete. Outside the trial tier, CONSORTIUM_ACCEPT must also be STACK:data-loss.

Examples:
  npx consortium github may-tear-down --stack demo

Exit status:
  0  a workflow may destroy the stack
  1  the stack keeps its data, or its loss is not accepted
  2  the stack file does not exist`,
  needs: "stack file",
  requiresStackName: true,
  async run({ stackRef }) {
    const refusal = teardownRefusal(stackRef.stack, stackRef.file, stackRef.folder);
    return refusal === undefined
      ? { text: `${stackRef.stack} may be torn down: its stack file sets data: delete\n` }
      : { notice: `${refusal}\n`, status: 1 };
  },
};

export const github: ParentCommand = {
  name: "github",
  summary: "Run the steps of the GitHub Actions workflows",
  details: `
The workflows that init --github creates run these commands, which write to GitHub with its CLI, gh.
See docs/guides/environments.md.`,
  subcommands: [preview, drift, mayTearDown],
  hidden: true,
};

/** Validates a stack name, because it becomes part of an HTML comment. */
function stackName(text: string): string {
  if (stackNameFindings(text).length > 0) throw new InvalidArgumentError("Use a stack name, such as prod.");
  return text;
}

function wholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("Use a whole number.");
  return Number(text);
}

/** Reads captured output, with secrets redacted and runner commands escaped. */
function readRedacted(file: string): string {
  return sanitizeLines(redact(readFileSync(file, "utf8"), secretsOf(process.env)));
}

function repository(): Repository {
  return {
    url: `${variable("GITHUB_API_URL")}/repos/${variable("GITHUB_REPOSITORY")}`,
    token: variable("GITHUB_TOKEN"),
  };
}

function run(): Run {
  const log = `${variable("GITHUB_SERVER_URL")}/${variable("GITHUB_REPOSITORY")}/actions/runs/${variable("GITHUB_RUN_ID")}`;
  // On a pull request, GITHUB_SHA is a temporary merge commit that users would not recognise.
  return { commit: process.env.COMMIT || variable("GITHUB_SHA"), log };
}

function variable(name: string): string {
  const value = process.env[name];
  if (!value) throw new UsageError(`${name} is not set. Run this command inside GitHub Actions`);
  return value;
}
