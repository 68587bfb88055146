/** The steps of `maintain`. Each decides whether it is due, and then runs an existing operation. */

import { checkSigners } from "../../actions/networks.js";
import { backupSchedule } from "../../config/backup-schema.js";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import type { StateExport } from "../../state/export.js";
import { entryOf } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import { indispensableInBackup } from "../../topology/health/backup-outage.js";
import { certificateDrift } from "../../topology/health/drift/certificates.js";
import { leafLifetime } from "../../topology/networks.js";
import { isInWindow } from "../../topology/plan/backup-window.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { MaintainStep } from "../../topology/plan/monitoring/signals.js";
import { readBackupFindings } from "../backup/backup-records.js";
import { backupOperation } from "../backup/create.js";
import { pruneOperation } from "../backup/prune.js";
import { rehearseOperation } from "../backup/rehearse.js";
import { outdatedExports, readExports, replicateExports } from "../inspect/exports.js";
import { cliCommand, type Operation } from "../operation.js";
import type { Outcome } from "../outcome.js";
import { recoverUpdateOperation } from "../recovery/recover-update.js";
import type { StackRef } from "../stack/stack-ref.js";
import { joinLines } from "../text/lines.js";
import type { MaintainRecord } from "./record.js";
import { isRenewalDue, renewalOperation } from "./renewal.js";

export interface StepResult {
  /** `due` is the result of a dry run. `attention` means that nothing has failed, but a person must act. */
  readonly result: "done" | "not due" | "due" | "attention" | "failed";
  /** What is wrong, with the remedy. */
  readonly problems?: readonly string[];
}

/** What a step works with. */
export interface StepContext {
  readonly stackRef: StackRef;
  readonly plan: Plan;
  /** With its secrets encrypted, and with the changes of the earlier steps. */
  readonly state: StateExport;
  readonly connections: ConnectionPool;
  readonly record: MaintainRecord;
  /** The common names of the CAs whose signers cannot sign. */
  readonly unavailable: string[];
  /** Publishes what CAs outside the state have revoked. Undefined if there are none. */
  readonly publication: Operation<undefined> | undefined;
  readonly isDryRun: boolean;
  show(text: string): void;
  /** Plans an operation, and applies it unless this is a dry run. */
  run<Args, Facts>(operation: Operation<Args, Facts>, args: Args): Promise<StepResult>;
}

export type Step = (context: StepContext) => Promise<StepResult>;

const notDue: StepResult = { result: "not due" };

const hourMs = 3_600_000;
/** Pruning rewrites data in every repository, which is not worth doing for one backup. */
const pruneIntervalMs = 168 * hourMs;

/** A scheduler starts each run at a slightly different time, which must not postpone a step by a day. */
const hasPassed = (intervalMs: number, sinceMs: number) => Date.now() - sinceMs >= 0.95 * intervalMs;

const isHibernated = (state: StateExport) => entryOf(statusIn(state).journal, "hibernate") !== undefined;

/** Returns the deployed backup settings. Undefined if there are none, or if no node runs on purpose. */
function scheduleOf({ plan, state }: StepContext) {
  const { backup } = Object(statusIn(state).settings?.settings);
  return plan.backup && !isHibernated(state) ? backupSchedule.parse(backup) : undefined;
}

const signers: Step = async ({ plan, state, unavailable }) => {
  const checked = await checkSigners(plan, statusIn(state));
  unavailable.push(...checked.unavailable);
  const problems = checked.findings.map(({ path, message, remedy }) => `${path}: ${message}; ${remedy}`);
  return { result: problems.length > 0 ? "failed" : "done", problems };
};

const revocations: Step = async ({ publication, state, run }) =>
  publication && !isHibernated(state) ? run(publication, undefined) : notDue;

const renewal: Step = async ({ state, unavailable, run }) => {
  const status = statusIn(state);
  if (!isRenewalDue(status, unavailable)) return notDue;
  const wasKilled = entryOf(status.journal, "renewal")?.update !== undefined;
  const recovered = wasKilled ? await run(recoverUpdateOperation, {}) : undefined;
  return recovered && recovered.result !== "done" ? recovered : run(renewalOperation, { unavailable });
};

const backup: Step = async (context) => {
  const { stackRef, plan, state, connections, run } = context;
  const schedule = scheduleOf(context);
  if (!schedule || !plan.backup) return notDue;
  const lacksBackup = async (maxAgeMs: number) => {
    const found = await readBackupFindings({ ...plan, backup: { maxAgeMs } }, stackRef, state, connections);
    if (!found)
      throw new Error(`the time of the latest backup cannot be read. Run ${cliCommand(stackRef, "check")}`);
    return found.map(({ subject, message }) => (subject === "backup" ? message : `${subject}: ${message}`));
  };
  const { maxAgeMs } = plan.backup;
  const skip = async (remedy: string): Promise<StepResult> => {
    const overdue = await lacksBackup(maxAgeMs);
    return overdue.length > 0 ? { result: "attention", problems: [...overdue, remedy] } : notDue;
  };
  const create = cliCommand(stackRef, "backup create");
  if (schedule.window && !isInWindow(schedule.window, new Date()))
    return skip(`this run is outside backup.window. Run ${create}, and check the time of the schedule`);
  // A run that is repeated after a failure stops no node again.
  if ((await lacksBackup(Math.min(hourMs, maxAgeMs / 2))).length === 0) return notDue;
  const stopped = schedule.window ? [] : indispensableInBackup(plan);
  return stopped.length > 0
    ? skip(
        `applications cannot commit while a backup stops ${stopped.join(", ")}. Set backup.window and run pulumi up, or run ${create}`,
      )
    : run(backupOperation, {});
};

const prune: Step = async (context) => {
  const schedule = scheduleOf(context);
  return schedule && hasPassed(pruneIntervalMs, context.record.prunedMs)
    ? context.run(pruneOperation, { retention: schedule.retention })
    : notDue;
};

const rehearsal: Step = async (context) => {
  const { stackRef, plan, connections, record, run } = context;
  const schedule = scheduleOf(context);
  if (!schedule || !hasPassed(schedule.rehearsalInterval, record.rehearsedMs)) return notDue;
  // The step `backup` has reported that there is none.
  const ofAnyAge = { ...plan, backup: { maxAgeMs: Number.MAX_SAFE_INTEGER } };
  if ((await readBackupFindings(ofAnyAge, stackRef, undefined, connections))?.length !== 0) return notDue;
  return run(rehearseOperation, { id: "latest" });
};

/** Reports what no run can renew, what a renewal has missed for too long, and what applications hold. */
const expiry: Step = async (context) => {
  const { plan, state, isDryRun, show } = context;
  const status = statusIn(state);
  if (!isDryRun) await replicateExports(context, await readExports(context, status));
  const exported = await outdatedExports(context, status);
  const { early = [], urgent = [] } = Object.groupBy(exported, (one) =>
    one.state === "renewed" ? "early" : "urgent",
  );
  show(joinLines(early.map(({ text }) => text)));
  const problems = [
    ...certificateDrift(status.outputs.certificates ?? {}, new Date(), leafLifetime(plan)).map(
      ({ name, found, remedy }) => `${name}: ${found}; ${remedy}`,
    ),
    ...urgent.map(({ text }) => text),
  ];
  return { result: problems.length > 0 ? "attention" : "done", problems };
};

export const steps: Readonly<Record<MaintainStep, Step>> = {
  signers,
  revocations,
  renewal,
  backup,
  prune,
  rehearsal,
  expiry,
};

/** Converts the outcome of an operation that has run, or was refused. */
export function resultOf({ status = 0, text = "", notice = "" }: Outcome): StepResult {
  if (status === 0) return { result: "done" };
  return status === 3
    ? { result: "attention", problems: [`${text}${notice}`.trimEnd()] }
    : { result: "failed", problems: [notice.trimEnd()] };
}
