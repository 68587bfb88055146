/** Runs an operation: plan, confirm, take the lease, plan again, and journal each phase before it starts. */

import { isDeepStrictEqual } from "node:util";
import { observeClock } from "../actions/clock.js";
import { checkSigners } from "../actions/networks.js";
import { readJournal, replicaLocation, writeReplicas } from "../actions/records/journal.js";
import { requireLease } from "../actions/records/lease.js";
import { LeaseError, recordLocationOf } from "../actions/records/record-store.js";
import { acceptedIn } from "../actions/risks.js";
import { caller } from "../runtime/caller.js";
import { ConnectionPool, failFast } from "../runtime/connection-pool.js";
import { scaled } from "../runtime/limits.js";
import { pidScope } from "../runtime/process-id.js";
import { logProgress } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import type { StateExport } from "../state/export.js";
import { hasPendingOperations } from "../state/export.js";
import { abandonCommand, emptyJournal, entryOf, withJournal } from "../state/journal.js";
import { conflictsOf, type OperationKind, type PhaseName, phaseOf } from "../state/phases.js";
import { StatusError } from "../state/records.js";
import { statusIn } from "../state/status.js";
import type { CommandContext } from "./command-context.js";
import { withQuorumLock } from "./command-context.js";
import { StateLockedError, UsageError } from "./errors.js";
import { unfinishedWork } from "./inspect/unfinished.js";
import type {
  Assessment,
  Operation,
  OperationPhase,
  OperationRequest,
  Procedure,
  Refusal,
} from "./operation.js";
import { cliCommand } from "./operation.js";
import type { Change, Outcome } from "./outcome.js";
import { accepting, type StackRef } from "./stack/stack-ref.js";
import { editState, exportState, withSharedState } from "./stack/state.js";
import { joinLines, listText, quotedText } from "./text/lines.js";

/** The command that runs an operation. */
interface Invocation {
  readonly stackRef: StackRef;
  readonly context: CommandContext;
  readonly options: { readonly accept?: readonly string[] };
  show(text: string): void;
}

/** The fields that the `--json` output of every operation has. */
export interface OperationReport {
  readonly stack: string;
  readonly refused: readonly string[];
  /** Whether all phases have run. */
  readonly done: boolean;
  readonly failed?: string;
  /** The commands that remove a refusal or continue the operation. */
  readonly next: readonly string[];
}

/** Plans an operation. @returns its refusals, or the change that runs it */
export async function planOperation<Args, Facts>(
  operation: Operation<Args, Facts>,
  args: Args,
  { options, show, ...given }: Invocation,
): Promise<Outcome> {
  const { stack } = given.context.plan;
  const accepted = [...new Set([...(options.accept ?? []), ...acceptedIn(stack)])];
  const stackRef = accepting(given.stackRef, stack, accepted);
  const context = { ...given.context, accepted };
  const checks = new Map<string, Promise<unknown>>();
  const once = <T>(key: string, check: () => Promise<T>) =>
    checks.set(key, checks.get(key) ?? check()).get(key) as Promise<T>;
  const plan = (source: StackRef) => {
    const observed = { ...source, state: exportState(source, scaled(60)) };
    return assess(operation, args, { stackRef, observed, context, accepted, once });
  };
  const confirmed = await plan(stackRef);
  let { planned } = confirmed;
  const report = (more: Partial<OperationReport>) => ({
    stack: stackRef.stack,
    ...planned.report,
    refused: [],
    done: false,
    next: [],
    ...more,
  });
  const refuse = ({ refused, next }: Pick<OperationReport, "refused" | "next">): Outcome => ({
    report: report({ refused, next }),
    notice: joinLines(
      listText(`stack ${stackRef.stack}: ${operation.kind} is refused; nothing was changed`, refused),
    ),
    status: 1,
  });
  show(joinLines(planned.intent ?? [], confirmed.warnings));
  if (confirmed.refused.length > 0) return refuse(confirmed);
  if (!isProcedure<Facts>(planned)) return { report: report({}) };

  const { audit, lease, confirm, auditName, readsSecrets, alternative: lastResort } = planned;
  const leased = new AbortController();
  const progress: Execution["progress"] = {};
  const underLease = async (): Promise<() => Promise<Outcome>> => {
    const current = await plan(readsSecrets ? withSharedState(stackRef, scaled(60)) : stackRef);
    const procedure = current.planned;
    planned = procedure;
    if (current.refused.length > 0) return async () => refuse(current);
    if (!isProcedure<Facts>(procedure) || !isDeepStrictEqual(procedure.audit, audit))
      return async () =>
        refuse({ refused: ["the network has changed since this command started. Run it again"], next: [] });
    await ConnectionPool.during(
      (connections) =>
        runPhases(operation.kind, procedure, current.request, {
          connections,
          progress,
          signal: leased.signal,
        }),
      failFast,
    );
    return async () => {
      const { first, ...outcome } = (await procedure.finish?.()) ?? {};
      const next = [first, progress.next].filter((one) => one !== undefined);
      return { ...outcome, report: report({ done: true, next }) };
    };
  };
  const fail = (error: unknown): Outcome => {
    const next = error instanceof StateLockedError ? cliCommand(stackRef, "recover update") : progress.next;
    // Another command is no reason to give up.
    const isBusy = error instanceof StateLockedError || error instanceof LeaseError;
    const alternative = isBusy ? undefined : lastResort;
    const failed = messageOf(error);
    return {
      report: report({ failed, next: [next, alternative].filter((one) => one !== undefined) }),
      notice: joinLines(
        quotedText(failed),
        progress.next !== undefined &&
          `${operation.kind} is not finished. Fix the cause, then run: ${progress.next}`,
        progress.abandon !== undefined && `If the fix needs pulumi up, first run: ${progress.abandon}`,
        alternative !== undefined && `If the cause cannot be fixed, run: ${alternative}`,
      ),
      status: 1,
    };
  };
  const change: Change = {
    ...(confirm !== undefined && { confirm }),
    ...(auditName && { auditName }),
    audit: { ...audit, ...(accepted.length > 0 && { accepted }) },
    apply: () =>
      withQuorumLock(auditName ?? operation.kind, lease, context, underLease)
        .finally(() => leased.abort())
        .then((finish) => finish(), fail),
  };
  return { report: report({}), change };
}

const isProcedure = <Facts>(planned: Assessment): planned is Assessment & Procedure<Facts> =>
  "phases" in planned;

/** Reads the journal, plans the operation unless another one excludes it, and applies the accepted IDs. */
async function assess<Args, Facts>(
  operation: Operation<Args, Facts>,
  args: Args,
  given: Pick<OperationRequest, "stackRef" | "observed" | "context" | "accepted" | "once">,
) {
  const { stackRef, observed, context, accepted } = given;
  const state = await exportState(observed).catch((error: unknown) =>
    error instanceof StatusError ? Promise.reject(error) : undefined,
  );
  const found = await ConnectionPool.during(
    (connections) => readJournal(context.plan, state, connections),
    failFast,
  );
  const journal = found ?? emptyJournal;
  const request = { ...given, journal, earlier: entryOf<Facts>(journal, operation.kind) };
  const refusals: Exclude<Refusal, string>[] = conflictsOf(
    operation.kind,
    unfinishedWork(stackRef, context.plan, state, journal),
  );
  if (!found)
    refusals.push({
      message:
        "neither the state nor a majority of the journal's replicas can be read. If the stack is not deployed yet, run pulumi up; otherwise run npx consortium check",
      accept: "unfinished-operation",
    });
  const isAccepted = ({ accept }: (typeof refusals)[number]) =>
    accepted.some((id) => accept === id || accept?.startsWith(`${id}:`));
  const planned: Assessment = refusals.every(isAccepted) ? await operation.plan(request, args) : {};
  refusals.push(...(planned.refusals ?? []).map((one) => (typeof one === "string" ? { message: one } : one)));
  // Writing the journal would drop Pulumi's record of these operations. That is harmless if the first phase replaces the state.
  if (
    isProcedure(planned) &&
    planned.journal &&
    (planned.resumeAt || !planned.phases[0]?.edit) &&
    hasPendingOperations(await exportState(observed))
  )
    refusals.push({ message: new StateLockedError().message, next: cliCommand(stackRef, "recover update") });
  const keys =
    isProcedure(planned) && (planned.signsWith ?? (planned.phases.some(({ update }) => update) && state));
  if (keys)
    for (const { path, message, remedy } of (await checkSigners(context.plan, statusIn(keys))).findings)
      refusals.push({ message: `${path}: ${message}; ${remedy}` });
  if (keys) {
    const clock = await given.once("clock", () =>
      ConnectionPool.during(
        (connections) => observeClock(recordLocationOf(context.plan), connections),
        failFast,
      ),
    );
    if (clock) refusals.push({ message: clock });
  }
  const open = refusals.filter((one) => !isAccepted(one));
  return {
    request,
    planned,
    warnings: refusals
      .filter(isAccepted)
      .map(({ message, accept }) => `warning: accepted ${accept}: ${message}`),
    refused: open.map(({ message, accept }) =>
      accept ? `${message}. To continue anyway, pass --accept ${accept}` : message,
    ),
    next: open.flatMap(({ next }) => next ?? []),
  };
}

interface Execution {
  /** For the journal's replicas. */
  readonly connections: ConnectionPool;
  /** Receives the command that continues the operation, and the one that gives it up if that is safe. */
  readonly progress: { next?: string | undefined; abandon?: string | undefined };
  readonly signal: AbortSignal;
}

async function runPhases<Facts>(
  kind: OperationKind,
  { phases, resumeAt, journal: own, ends = [] }: Procedure<Facts>,
  { stackRef, observed, context, accepted, earlier, journal: initial }: OperationRequest<Facts>,
  { connections, progress, signal }: Execution,
): Promise<void> {
  const { user, host } = caller();
  const { since, by } =
    earlier && !phaseOf(earlier).isFinished
      ? earlier
      : { since: new Date().toISOString(), by: `${user}@${host}` };
  let journal = initial;
  const record = async (phase: OperationPhase<PhaseName, Facts> | undefined) => {
    const mode = await phase?.update?.();
    // What follows a complete operation is another command, with its own IDs.
    const ids = phase === own?.remains ? [] : accepted.map((id) => `--accept ${id}`);
    const next = cliCommand(stackRef, [phase?.command ?? own?.command, ...ids].join(" "));
    const entry = phase && {
      kind,
      phase: phase.name,
      since,
      by,
      next,
      facts: phase.facts ?? own?.facts,
      update: mode && { ...mode, host: pidScope(), pid: process.pid },
    };
    const others = journal.entries.filter((one) => [kind, ...ends].every((ended) => ended !== one.kind));
    const written = {
      serial: journal.serial + 1,
      entries: [...others, ...(entry ? [entry] : (own?.resumes ?? []))],
    };
    const edit = (state: StateExport) => {
      requireLease();
      if (statusIn(state).journal.serial > journal.serial)
        throw new LeaseError("another command has changed the journal");
      return withJournal((phase?.name !== resumeAt && phase?.edit?.(state)) || state, written, new Date());
    };
    await editState(stackRef, edit, own && journal === initial ? await observed.state : undefined);
    journal = written;
    progress.next = entry && !phaseOf(entry).isFinished ? entry.next : undefined;
    progress.abandon = entry && abandonCommand(entry);
    await writeReplicas(replicaLocation(context.plan), connections, written);
  };
  const first = resumeAt === undefined ? 0 : phases.findIndex(({ name }) => name === resumeAt);
  if (first < 0)
    throw new UsageError(`${kind} has no phase ${resumeAt}. Use the version of consortium that started it`);
  for (const phase of phases.slice(first)) {
    requireLease();
    if (own) {
      await record(phase);
      logProgress(`phase ${phase.name}`);
    }
    await phase.run?.(signal);
    if (phaseOf({ kind, phase: phase.name }).deletesJournal) return;
  }
  if (own || ends.length > 0) await record(own?.remains);
}
