import { appendFileSync, readFileSync } from "node:fs";
import { Command, InvalidArgumentError } from "commander";
import { z } from "zod";
import { checkoutPath } from "../../../src/cli/checkout.js";
import { sanitizeLines } from "../../../src/runtime/sanitize.js";
import { closeIssue, type Repository, writeComment, writeIssue } from "./api.js";
import { teardownRefusal } from "./may-tear-down.js";
import { redact, secretsOf } from "./redact.js";
import { driftReport, markerOf, previewReport, type Run } from "./report.js";

const drift = z.object({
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
  notShown: z.array(z.string()),
});

/** Workflow steps that are too complex for a shell command. See docs/guides/environments.md. */
const program = new Command("github").description("Write workflow reports. Runs inside GitHub Actions.");

program
  .command("preview")
  .description(
    "Post the preview as a pull request comment, or in the run's summary if there is no pull request",
  )
  .requiredOption("--stack <name>", "the stack", stackName)
  .requiredOption("--status <number>", "exit status of pulumi preview", wholeNumber)
  .requiredOption("--file <file>", "file that contains the output of pulumi preview")
  .option("--pull-request <number>", "pull request to comment on", wholeNumber)
  .action(
    async (options: {
      readonly stack: string;
      readonly status: number;
      readonly file: string;
      readonly pullRequest?: number;
    }) => {
      const text = readRedacted(options.file);
      process.stdout.write(text);
      const report = previewReport(options.stack, options.status, text, run());
      if (options.pullRequest === undefined) appendFileSync(variable("GITHUB_STEP_SUMMARY"), `${report}\n`);
      else
        console.log(
          `comment ${await writeComment(repository(), options.pullRequest, markerOf("preview", options.stack), report)}`,
        );
    },
  );

program
  .command("drift")
  .description("Open, edit or close the issue about a stack's drift")
  .requiredOption("--stack <name>", "the stack", stackName)
  .requiredOption(
    "--status <number>",
    "exit status of ./consortium drift (0: no drift, 1: drift)",
    wholeNumber,
  )
  .requiredOption("--file <file>", "file that contains the output of ./consortium drift --json")
  .action(async (options: { readonly stack: string; readonly status: number; readonly file: string }) => {
    const { stack, status } = options;
    const text = readRedacted(options.file);
    process.stdout.write(text);
    if (status > 1)
      throw new Error(
        `the drift check of ${stack} is incomplete (exit status ${status}), so the GitHub issue was not updated`,
      );
    const found = drift.parse(JSON.parse(text));
    const marker = markerOf("drift", stack);
    if (status === 1) {
      const issue = { title: `Drift: ${stack}`, body: driftReport(stack, found, run()) };
      console.log(`issue ${await writeIssue(repository(), marker, issue)}`);
    } else if (found.notShown.length > 0) {
      // A partial comparison must not close an issue that a full comparison opened.
      throw new Error(
        `${stack}: no drift found, but the check is incomplete; not compared: ${found.notShown.join("; ")}`,
      );
    } else {
      const reason = `The drift is resolved: ${run().log}`;
      console.log(`issue: ${await closeIssue(repository(), marker, reason)}`);
    }
  });

program
  .command("may-tear-down")
  .description("Exit with 1 unless the stack file sets data: delete")
  .requiredOption("--stack <name>", "the stack", stackName)
  .action(({ stack }: { readonly stack: string }) => {
    const refusal = teardownRefusal(checkoutPath(`Pulumi.${stack}.yaml`));
    if (refusal !== undefined) throw new Error(refusal);
    console.log(`${stack} may be torn down: its stack file sets data: delete`);
  });

try {
  await program.parseAsync();
} catch (error) {
  console.error(`::error::${sanitizeLines(error instanceof Error ? error.message : String(error))}`);
  process.exitCode = 1;
}

/** Validates a stack name against Pulumi's character set, because it is used in a file name and a marker. */
function stackName(text: string): string {
  if (!/^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$/.test(text))
    throw new InvalidArgumentError("Use a stack name, such as prod.");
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
    api: variable("GITHUB_API_URL"),
    name: variable("GITHUB_REPOSITORY"),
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
  if (value === undefined || value === "")
    throw new Error(`${name} is not set. Run this command inside GitHub Actions`);
  return value;
}
