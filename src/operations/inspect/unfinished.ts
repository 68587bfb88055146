/** What is in progress, and the commands that continue it. */

import { acceptance } from "../../actions/risks.js";
import type { StateExport } from "../../state/export.js";
import { hasPendingOperations } from "../../state/export.js";
import { restoreIn } from "../../state/in-progress.js";
import type { Journal } from "../../state/journal.js";
import { entryOf, unfinishedIn, unfinishedText } from "../../state/journal.js";
import { blocksNothing, isDeclarative, type OperationKind, type PhaseName } from "../../state/phases.js";
import { emptyStatus, networkOf, type Status, statusIn } from "../../state/status.js";
import { isUpdateUnfinished } from "../../topology/changes/deployed.js";
import { ledgerMoves, staysOnServer } from "../../topology/changes/ledger-moves.js";
import type { Observation } from "../../topology/health/status/observed.js";
import type { StatusFinding, StatusReport, UnfinishedWork } from "../../topology/health/status/report.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { type Plan, workloadName } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { groupedBy } from "../../topology/plan/services-on.js";
import { readStopped } from "../backup/backup-records.js";
import type { CommandContext } from "../command-context.js";
import { lostMembers } from "../command-context.js";
import { commandHooks } from "../networks.js";
import { afterLostServers, awaitsRestore } from "../recovery/lost-services.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import type { ObservedUpdate } from "../stack/state-lock.js";
import { movedServers } from "./ssh-addresses.js";

/** Returns the journal's unfinished entries, followed by the moves and rotations that `pulumi up` has yet to complete. */
export function unfinishedWork(
  stackRef: StackRef,
  plan: Plan,
  state: StateExport | undefined,
  journal: Journal | undefined,
): UnfinishedWork[] {
  const rotations = commandHooks.flatMap(
    (hooks) => (state && hooks.inspection.rotations(plan, statusIn(state))) ?? [],
  );
  return [
    ...(journal ? [...unfinishedIn(journal), ...journal.entries.filter(blocksNothing)] : []).map((one) => ({
      kind: one.kind,
      phase: one.phase,
      message: unfinishedText(one),
      next: one.next,
    })),
    ...(state ? uncopiedLedgers(plan, statusIn(state)) : []).map((name) => {
      const next = `pulumi up --stack ${stackRef.stack}`;
      return {
        kind: "move" satisfies OperationKind,
        phase: "copy" satisfies PhaseName<"move">,
        message: `the ledger of ${name} is not in its new dataDirectory yet. Keep or revert that change, and run ${next}`,
        next,
      };
    }),
    ...rotations.map(({ phase, message, command }) => {
      const next = `${command} --stack ${stackRef.stack}`;
      return { kind: "rotation" satisfies OperationKind, phase, message: `${message}. Next: ${next}`, next };
    }),
  ];
}

/** Reports a state that `pulumi up` refuses after an interrupted destroy, although every service may still run. */
export function destroyFindings({ stack }: Plan, status: Status): StatusFinding[] {
  if (!status.isPartlyDestroyed || restoreIn(status)) return [];
  const message =
    'a destroy has not finished, and the state may lack keys. Run pulumi destroy again, or see "Keep a partly destroyed network" in docs/guides/teardown.md';
  return [
    { level: "bad", subject: "state", message, next: `${acceptance(stack, "stale-state")} pulumi preview` },
  ];
}

/** Reports the containers that `pulumi up` refuses to create, because they exist. A destroy first removes them from the state. */
export function untrackedFindings(
  { services, servers: hosts }: Plan,
  { networkId, workloads }: Status,
  { servers }: Pick<Observation, "servers">,
): StatusFinding[] {
  const names = services
    .filter(({ server }) => networkId !== undefined && hosts.some(({ name }) => name === server))
    .filter(({ container }) => !workloads.has(container))
    .filter(({ server, container }) => servers[server]?.containers.some(({ name }) => name === container))
    .map(({ name }) => name);
  const message = `an update or destroy has not finished, and the state lacks the containers of ${names.join(", ")}. To keep the network, they must be recreated with their data; to finish a destroy, run it again`;
  return names.length > 0 ? [{ level: "bad", subject: "state", message }] : [];
}

/** Checks whether a state lacks what a run has written to the servers, or has operations that it has not finished. */
export function isInterrupted(state: StateExport, journal: Journal | undefined): boolean {
  const isBehind = networkOf(state) !== undefined && (journal?.serial ?? 0) > statusIn(state).journal.serial;
  return hasPendingOperations(state) || isBehind;
}

/** Returns the members whose planned volume is not the one with their data. */
export function uncopiedLedgers(plan: Plan, status: Status): string[] {
  return ledgerMoves(plan, status)
    .filter((move) => staysOnServer(move) && move.pending.includes("copy"))
    .map(({ service }) => service.name);
}

/** Returns the services whose revocation is not complete, and whose workload is older than it. */
export function withRevokedKeys(plan: Plan, status: Status): string[] {
  const pending = commandHooks
    .flatMap((hooks) => hooks.inspection.rotations(plan, status))
    .flatMap(({ revoked = [] }) => revoked);
  const hasRevokedKey = (service: PlannedService) => {
    const since = status.workloads.get(workloadName(plan, service))?.since;
    return pending.some(
      ({ identity, date }) => identity === service.name && !(Date.parse(since ?? "") > Date.parse(date)),
    );
  };
  return plan.services.filter(hasRevokedKey).map(({ name }) => name);
}

/** The report of `status`. */
export interface StackReport extends StatusReport {
  /** Set if a run of Pulumi has not ended. `next` is empty unless that run was killed. */
  readonly update?: ObservedUpdate;
}

export interface InspectedStack extends Pick<CommandContext, "plan" | "connections"> {
  readonly stackRef: StackRef;
  readonly state: StateExport | undefined;
  readonly journal: Journal | undefined;
}

/** Returns the commands that lead to a healthy network, the most urgent first. */
export async function recommendedCommands(
  { stackRef, plan, state, journal, connections }: InspectedStack,
  report: StackReport,
  unfinished: readonly UnfinishedWork[],
): Promise<string[]> {
  const { services, findings, update } = report;
  if (update && update.state !== "killed") return [];
  // Any repair could remove containers whose keys the state has lost.
  const [destroyed] = state ? destroyFindings(plan, statusIn(state)) : [];
  if (destroyed) return [`${destroyed.next} --stack ${stackRef.stack}`];
  const having = (...alarms: string[]) =>
    services.filter(({ alarm = "" }) => alarms.includes(alarm)).map(({ service }) => service);
  // A compromised node must not start with its old key. The update starts it.
  const revoked = state ? withRevokedKeys(plan, statusIn(state)) : [];
  const paused = plan.backup ? await readStopped({ plan, connections }) : [];
  const network = state && networkOf(state);
  const down = services.filter(({ level }) => level === "bad").map(({ service }) => service);
  const losses = await Promise.all(
    plan.quorums
      .filter(({ members }) => members.some(({ name }) => down.includes(name)))
      .map(async (planned) => ({
        planned,
        lost: await lostMembers(planned, network, { plan, connections }),
      })),
  );
  const stopped = [...new Set([...having("stopped"), ...paused.map(({ name }) => name)])].filter(
    (name) => !revoked.includes(name) && losses.every(({ lost }) => !lost.includes(name)),
  );
  const suspended = services
    .filter((one) => one.hangs && !revoked.includes(one.service))
    .map(({ service }) => service);
  const missing = having("create-failed", "volume-emptied");
  const replaced = await afterReplacement(stackRef, state ? statusIn(state) : emptyStatus);
  const recoveries = network ? losses.flatMap((loss) => quorumRecovery(loss, report, missing)) : [];
  const rebuildable = losses.filter((loss) => quorumRecovery(loss, report, missing).length === 0);
  const rebuilds = [
    ...recoveries,
    ...(replaced.repair ? [replaced.repair] : []),
    ...rebuildCommands(rebuildable),
  ];
  const on = (commands: readonly (string | false | undefined)[]) =>
    commands.flatMap((one) => (one ? `${one} --stack ${stackRef.stack}` : []));
  const continuing = (byUpdate: boolean) =>
    unfinished
      .filter((one) => isDeclarative(one) === byUpdate && !blocksNothing(one))
      .map(({ next }) => next);
  // A backup repairs nothing, so it must not look like the next step during a fault.
  const isOnlyBackupDue =
    findings.some(({ alarm }) => alarm === "backup-overdue") &&
    findings.every(({ alarm, level }) => alarm === "backup-overdue" || level === "warn");
  const isAccepting =
    findings.some(({ alarm }) => alarm === "revocation-not-in-force") &&
    rebuilds.length + missing.length === 0;
  // A rebuild needs the other members, whereas other operations keep nodes stopped on purpose.
  const [latest] = journal ? unfinishedIn(journal) : [];
  const rebuilt =
    journal && latest?.kind === "recover node" && entryOf<string[]>(journal, latest.kind)?.facts;
  const needed = rebuilt ? stopped.filter((name) => !rebuilt.includes(name)) : [];
  const start = (names: readonly string[]) =>
    names.length > 0 && `npx consortium service start ${names.join(" ")}`;
  const all = [
    ...on([update && "npx consortium recover update", replaced.awaited, start(needed)]),
    ...continuing(false),
    // A refresh, as in every rebuild, would connect to the old address.
    ...on([state !== undefined && movedServers(plan, statusIn(state)).length > 0 && "pulumi up"]),
    // `service start` publishes lost revocations too, and an update does not start stopped nodes.
    ...on([isAccepting && stopped.length === 0 && "pulumi up"]),
    ...on([
      suspended.length > 0 && `npx consortium service restart ${suspended.join(" ")}`,
      !rebuilt && start(stopped),
      ...rebuilds,
      missing.length > 0 && "pulumi up --refresh",
      ...findings.flatMap(({ next }) => next ?? []),
      replaced.update,
      having("certificate-rejected").length > 0 && "pulumi up",
      state !== undefined && isUpdateUnfinished(statusIn(state)) && "pulumi up",
    ]),
    ...continuing(true),
    ...unfinished.filter(blocksNothing).map(({ next }) => next),
    ...on([isOnlyBackupDue && "npx consortium backup create"]),
  ];
  return [...new Set(all)];
}

/** Returns the command that follows `recover server`. The deployed plan lacks the replacement, so this reads the stack file. */
async function afterReplacement(stackRef: StackRef, status: Status) {
  if (status.forgottenServers.length === 0) return {};
  const desired = openStack(stackRef).desired();
  const plan = await desired.then(({ plan }) => plan).catch(() => undefined);
  if (!plan) return { repair: "npx consortium validate" };
  const command = afterLostServers(plan, status);
  if (awaitsRestore(plan, status)) return { awaited: command };
  return command === "pulumi up" ? { update: command } : { repair: command };
}

/** The members of a quorum whose data is gone. */
interface Loss {
  readonly planned: PlannedQuorum;
  readonly lost: readonly string[];
}

/** Rebuilds the members of one server together, because the update for one would stop at the next. */
function rebuildCommands(losses: readonly Loss[]): string[] {
  const members = losses.flatMap(({ planned, lost }) =>
    planned.members.filter(({ name }) => lost.includes(name)),
  );
  return [...groupedBy(members, ({ server }) => server)].map(
    ([server, [first, second]]) => `npx consortium recover node ${second ? `server:${server}` : first?.name}`,
  );
}

/**
 * Returns the commands that recover a quorum, if it is lost.
 * @param missing the services whose container is absent, or whose volume was emptied
 */
function quorumRecovery(
  { planned, lost }: Loss,
  { quorums, heights }: StatusReport,
  missing: readonly string[],
): string[] {
  const isLost = (quorums.find(({ name }) => name === planned.name)?.tolerates ?? 0) < 0;
  if (lost.length === 0 && planned.members.every(({ name }) => !missing.includes(name))) return [];
  const blocksOf = (name: string) =>
    Object.values(heights).reduce((sum, ledger) => sum + (ledger[name] ?? 0), 0);
  const [survivor] = planned.members
    .map(({ name }) => name)
    .filter((name) => !lost.includes(name))
    .sort((a, b) => blocksOf(b) - blocksOf(a));
  const recovery = isLost && survivor && quorumRulesOf(planned.kind).recovery?.(survivor);
  if (!recovery) return [];
  // With all data present, recreating the containers may restore the quorum.
  return lost.length > 0 ? [recovery] : ["pulumi up --refresh", recovery];
}
