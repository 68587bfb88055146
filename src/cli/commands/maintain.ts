import { ConfigurationError } from "../../config/load.js";
import { type MaintainRecord, readRecord, writeRecord } from "../../operations/maintain/record.js";
import { resultOf, type StepContext, type StepResult, steps } from "../../operations/maintain/steps.js";
import type { Outcome } from "../../operations/outcome.js";
import { planOperation } from "../../operations/runner.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState } from "../../operations/stack/state.js";
import { StateCache } from "../../operations/stack/state-cache.js";
import { joinLines, quotedText } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { statusIn } from "../../state/status.js";
import { type MaintainStep, maintainSteps } from "../../topology/plan/monitoring/signals.js";
import type { CliCommand } from "../command.js";
import { dailyPublication } from "../networks.js";
import { applyChange, withCommandContext } from "../runner.js";

export const maintain: CliCommand = {
  name: "maintain",
  summary: "Renew, publish, back up and rehearse what is due",
  details: `
Run it every day; see docs/guides/schedule.md. Its steps, in order:

  signers      tests each external signer
  revocations  publishes the new CRL entries of the client CAs
  renewal      renews the certificates that are due, and restarts their services one at a time
  backup       creates a backup. One that causes an outage starts only in backup.window
  prune        deletes expired backups, once a week
  rehearsal    rehearses the latest backup, once in backup.rehearsalInterval
  expiry       lists the CAs and the exported certificates that expire soon

It works from the deployed settings, and applies no edit of the stack file. A step that fails does not skip the others.

Examples:
  npx consortium maintain --stack prod --dry-run
  npx consortium maintain --stack prod --yes

Exit status:
  0  nothing needs a person
  1  a step has failed
  2  the state could not be read
  3  no step has failed, but one needs a person`,
  needs: "stack",
  dryRun: "show what is due without changing anything",
  json: "print the result as JSON {stack, steps: [{step, result, problems}]}; progress goes to stderr",
  async run({ stackRef, options, show }) {
    const deployed = await openDeployed(stackRef);
    if (!deployed)
      return {
        report: { stack: stackRef.stack, steps: [] },
        text: `stack ${stackRef.stack} is not deployed\n`,
      };
    const apply = () =>
      ConnectionPool.during(
        (connections) =>
          maintainOnce({
            ...deployed,
            publication: dailyPublication(deployed.plan),
            connections,
            show,
            isDryRun: options.dryRun === true,
          }),
        failFast,
      );
    return options.dryRun ? apply() : { change: { audit: {}, apply } };
  },
};

/** Returns the deployed plan. The logins are those of the stack file, unless an edit has made that invalid. */
async function openDeployed(given: StackRef) {
  const state = await exportState(given);
  const { settings } = statusIn(state);
  if (!settings) return undefined;
  const open = async (stackRef: StackRef) => ({
    stackRef,
    state,
    plan: await openStack(stackRef).deployed(() => {}),
  });
  return open(given).catch((error: unknown) => {
    if (!(error instanceof ConfigurationError)) throw error;
    return open({ ...given, applied: { raw: settings.written, origin: "last update" } });
  });
}

type Run = Omit<StepContext, "record" | "unavailable" | "run">;

const neverRun: MaintainRecord = { timeMs: 0, attention: [], prunedMs: 0, rehearsedMs: 0 };

type NamedResult = Required<StepResult> & { readonly step: MaintainStep };

async function maintainOnce(given: Run): Promise<Outcome> {
  const record = (await readRecord(given)) ?? neverRun;
  return conclude(given, record, await runSteps(given, record));
}

async function runSteps(given: Run, record: MaintainRecord): Promise<NamedResult[]> {
  const { stackRef, plan, show, isDryRun } = given;
  let { state } = given;
  const run: StepContext["run"] = async (operation, args) => {
    const own = { ...stackRef, cache: new StateCache() };
    return withCommandContext(own, plan, async (context) => {
      const planned = await planOperation(operation, args, { stackRef: own, context, options: {}, show });
      if (!planned.change) return planned.status ? resultOf(planned) : { result: "not due" };
      if (isDryRun) return { result: "due" };
      const outcome = await applyChange(planned.change, operation.kind, { stackRef: own, context });
      // The others write nothing to the state.
      if (!operation.kind.startsWith("backup")) state = await exportState(own);
      if (!outcome.status) show(`${outcome.text ?? ""}${outcome.notice ?? ""}`);
      return resultOf(outcome);
    });
  };
  const unavailable: string[] = [];
  const results: NamedResult[] = [];
  for (const step of maintainSteps) {
    const { result, problems = [] } = await steps[step]({ ...given, state, record, unavailable, run }).catch(
      (error: unknown): StepResult => ({ result: "failed", problems: [messageOf(error)] }),
    );
    results.push({ step, result, problems });
  }
  return results;
}

/** Records a run, unless it is a dry run, and returns its report. @param record that of the run before */
async function conclude(
  given: Run,
  record: MaintainRecord,
  results: readonly NamedResult[],
): Promise<Outcome> {
  const { stackRef, isDryRun } = given;
  const having = (...wanted: readonly StepResult["result"][]) =>
    results.filter(({ result }) => wanted.includes(result)).map(({ step }) => step);
  const timeMs = Date.now();
  const attention = having("failed", "attention");
  const doneMs = (step: MaintainStep, earlierMs: number) =>
    having("done").includes(step) ? timeMs : earlierMs;
  const unrecorded =
    !isDryRun &&
    (await writeRecord(given, {
      timeMs,
      attention,
      prunedMs: doneMs("prune", record.prunedMs),
      rehearsedMs: doneMs("rehearsal", record.rehearsedMs),
    }).then(
      () => false as const,
      (error: unknown) => `status and monitoring do not know about this run: ${quotedText(messageOf(error))}`,
    ));
  return {
    report: { stack: stackRef.stack, steps: results },
    text: joinLines(table([["STEP", "RESULT"], ...results.map(({ step, result }) => [step, result])])),
    notice: joinLines(
      results.flatMap(({ step, problems }) => problems.map((problem) => `${step}: ${quotedText(problem)}`)),
      unrecorded,
    ),
    status: unrecorded || having("failed").length > 0 ? 1 : attention.length > 0 ? 3 : 0,
  };
}
