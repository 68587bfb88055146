import { observe, observeBeforeStop } from "../../actions/gates/observe.js";
import { joiningMembers, membersWithDataLoss, refuseDataLoss } from "../../actions/gates/ready.js";
import { bootstrapMarkersIn, readStoredState } from "../../actions/records/stored-state.js";
import { poll } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { statusIn } from "../../state/status.js";
import { isBroken } from "../../topology/health/quorum/health.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { backupMethodOf } from "../../topology/plan/backup.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates, quorumWithClient } from "../command-context.js";
import { UsageError } from "../errors.js";
import { uncopiedLedgers } from "../inspect/unfinished.js";
import {
  abandonable,
  cliCommand,
  type ObservedBy,
  type OperationPhase,
  type OperationRequest,
  operation,
  type Refusal,
  Refused,
} from "../operation.js";
import { selectService } from "../selection.js";
import { readDeployedState } from "../stack/current-state.js";
import { exportState, type StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import { lastCopyRefusals } from "./last-copies.js";
import type { RebuildDecision } from "./rebuild-decision.js";
import { decideRebuild, failedAdditions } from "./rebuild-decision.js";
import { prepareRebuild, unplannedLedgers, waitUntilRebuilt } from "./rebuild-member.js";
import type { RepairUpdate } from "./update.js";
import { inMode, pendingChanges, runUpdate, stackToRepair } from "./update.js";

/** The result of `recover node`. */
export interface RecoverNodeReport extends RebuildDecision {
  readonly service: string;
  readonly server: string;
  readonly volumes: readonly string[];
  /** A description of how the member recovers its data. */
  readonly refill: string;
  /** Other members that have lost their data. `pulumi up` continues only when all losses are accepted. */
  readonly alsoLost: readonly string[];
  /** Members that an unfinished update is adding. */
  readonly joining: readonly string[];
}

export interface RecoverNodeArgs {
  readonly pattern: string;
  readonly withData?: true;
}

/** The facts are the members that the next update rebuilds together. */
type RecoverNodeRequest = OperationRequest<readonly string[]>;

/** Rebuilds a member from the others. */
export const recoverNodeOperation = abandonable(
  operation("recover node", {
    observe: observeMember,
    refusals: ({ service, quorum, found, health, isVoter, unplanned, lastCopies, missing, pending }) => [
      ...found.refused,
      ...lastCopies,
      ...(isVoter ? unplanned : []).map((message): Refusal => ({ message, accept: "outage" })),
      ...missing,
      ...failedAdditions(
        found.joining.filter((name) => name !== service.name),
        quorum,
        health,
      ),
      ...pending,
    ],
    procedure(member, { stackRef, context }) {
      const { service, quorum, found, rebuilt, updated, withData } = member;
      const command = `recover node ${service.name}`;
      const isPrepared = found.strategy === "continue";
      const [next] = found.alsoLost;
      const holdsVoters = rebuilt.some(
        (one) => quorumRulesOf(quorumOf(one, context).kind).afterLoss === "rejoin",
      );
      const prepare: OperationPhase<"prepare"> = {
        name: "prepare",
        command: withData ? `${command} --with-data` : command,
        run: () => prepareRebuild(service, quorum, found, { context, stackRef }),
      };
      const updates = [
        rebuildPhase(member, stackRef, context),
        ...(holdsVoters ? [releasePhase(updated)] : []),
      ];
      return {
        report: found,
        intent: found.refused.length > 0 ? [] : describeRebuild(member, stackRef, context),
        audit: { service: service.name, strategy: found.strategy },
        lease: { services: [service], others: "all" },
        // A member that has left its quorum returns only with new keys.
        alternative: holdsVoters && isPrepared ? cliCommand(stackRef, `${command} --with-data`) : undefined,
        journal: {
          command,
          facts: rebuilt.map(({ name }) => name),
          remains: next ? { name: "waiting", command: `recover node ${next}` } : undefined,
        },
        phases: [...(isPrepared ? [] : [prepare]), ...(next ? [] : updates)],
        finish: async () => ({
          notice: next
            ? `${service.name} will be rebuilt together with ${next}, which has also lost its data.\nNext: ${cliCommand(stackRef, `recover node ${next}`)}\n`
            : `${service.name} is rebuilt\n`,
        }),
      };
    },
  }),
);

async function observeMember(request: RecoverNodeRequest, { pattern, withData }: RecoverNodeArgs) {
  const { stackRef, observed, context, earlier } = request;
  const { plan } = context;
  const service = selectService(plan, pattern);
  const quorum = quorumOf(service, context);
  await operationsOf(plan).requireDurableVolumes([service]);
  const rebuilt = plan.services.filter((one) => one === service || earlier?.facts.includes(one.name));
  const updated = await stackToRepair(request, rebuilt);
  const { state, network } = await readDeployedState(observed, plan);
  const isResumed = !withData && earlier?.facts.includes(service.name) === true;
  const found = await assessMember(service, quorum, context, {
    network,
    withData: withData === true,
    isResumed,
  });
  const health = await observe(quorumWithClient(quorum, context), context.runtime);
  // The accepted loss would otherwise stay on record for a member that keeps running on its old volume.
  if (
    uncopiedLedgers(plan, statusIn(state)).includes(service.name) &&
    health.members[service.name]?.container.status !== "absent"
  )
    throw new Refused(
      `${service.name} still uses its old volume. To move it, run pulumi up. If that disk is lost, first run on ${service.server}: docker rm -f ${service.container}`,
    );
  return {
    service,
    quorum,
    found,
    health,
    updated,
    withData,
    isVoter: health.rules.afterLoss === "rejoin",
    rebuilt,
    unplanned: unplannedLedgers(plan, health, service.name).map(
      (ledger) =>
        `${service.name} would not rejoin ${ledger}, which is not in the stack file. Delete that channel first, or add it back and pass --accept pending-changes`,
    ),
    lastCopies:
      found.strategy === "delete and begin"
        ? await lastCopyRefusals(
            service.volumes.map(({ name }) => ({ name, server: service.server })),
            statusIn(state),
            request,
          )
        : [],
    missing: earlier && found.refused.length > 0 ? await missingContainers(request, service) : [],
    pending: pendingChanges(stackRef, plan, state),
  };
}

type Member = ObservedBy<typeof observeMember>;

function describeRebuild(
  { service, found, isVoter, unplanned }: Member,
  { stack }: StackRef,
  { plan }: CommandContext,
): string[] {
  const { strategy, volumes, refill, warnings } = found;
  const data =
    strategy === "begin" ? "the data in these volumes is missing" : "delete the data in these volumes";
  return [
    `stack ${stack}: ${strategy === "continue" ? "finish replacing" : "replace"} ${service.name} on ${service.server}`,
    ...(strategy === "continue"
      ? []
      : [`  ${data}: ${volumes.join(", ")}`, `  start ${service.name} with empty volumes; ${refill}`]),
    "  run pulumi up --refresh",
    ...(isVoter ? ["  revoke its earlier key, which restarts its organisation's members one at a time"] : []),
    ...(plan.backup && strategy === "begin" && backupMethodOf(plan, service) === "each member"
      ? [
          `warning: a backup may be faster, and have data that no other node has: npx consortium backup restore latest ${service.name}`,
        ]
      : []),
    ...[...warnings, ...(isVoter ? [] : unplanned)].map((warning) => `warning: ${warning}`),
  ];
}

/** Starts the members with empty volumes, while the other voters stay as they are. */
function rebuildPhase(
  { rebuilt, updated }: Member,
  stackRef: StackRef,
  context: CommandContext,
): OperationPhase<"rebuild"> {
  return {
    name: "rebuild",
    async update() {
      const voters = await Promise.all(
        rebuilt.map((one) => otherVoters(one, quorumOf(one, context), context)),
      );
      const names = rebuilt.map(({ name }) => name);
      const held = [
        ...voters.flat().filter((name) => !names.includes(name)),
        ...(updated.omitted?.held ?? []),
      ];
      return { scope: "recovery", ...updated.omitted, held, rebuilt: names };
    },
    async run(signal) {
      await runUpdate(updated, signal, "--refresh");
      const waiting = statusIn(await exportState(stackRef)).waiting.map(({ line }) => line);
      await Promise.all(
        rebuilt.map((one) => waitUntilRebuilt(one, quorumOf(one, context), context, waiting)),
      );
    },
  };
}

/**
 * The channels now expect the held members to have what an interrupted update was giving them, such as a new key. This
 * update also revokes the earlier keys of the rebuilt members.
 */
function releasePhase(updated: RepairUpdate): OperationPhase<"release-voters"> {
  return {
    name: "release-voters",
    update: inMode(updated, "all"),
    run: (signal) => runUpdate(updated, signal),
  };
}

/** Only an update recreates another member's container, and the unfinished rebuild refuses that update. */
async function missingContainers(
  { stackRef, context }: OperationRequest<unknown>,
  service: PlannedService,
): Promise<Refusal[]> {
  const others = quorumOf(service, context).members.filter(({ name }) => name !== service.name);
  const { absent } = await queryContainerStates(others, context).catch(() => ({ absent: [] }));
  const next = cliCommand(stackRef, `recover node ${service.name} --abandon`);
  return absent.map(({ name }) => ({
    message: `${name} has no container. To recreate it, run ${next}, then pulumi up --refresh`,
    next,
  }));
}

/** How long to wait for a starting pod before its volumes are assessed. */
const podStartSeconds = 60;

/** Inspects a member's volumes and its quorum. @throws UsageError if its server is down */
async function assessMember(
  service: PlannedService,
  planned: PlannedQuorum,
  context: CommandContext,
  {
    network,
    withData,
    isResumed,
  }: { readonly network: string; readonly withData: boolean; readonly isResumed: boolean },
): Promise<RecoverNodeReport> {
  const quorum = { ...quorumWithClient(planned, context), stack: context.plan.stack, network };
  let announced = false;
  // A recreated PVC is assumed to hold data until the member's pod has inspected it, so wait for the pod to start.
  const [health, kept] = await poll(
    { pauseMs: 2000 },
    () =>
      Promise.all([
        observeBeforeStop(quorum, [service.name], () => observe(quorum, context.runtime)),
        readStoredState(quorum, context.connections),
      ]),
    ([observed, stored], elapsedMs) => {
      const isStarting =
        stored.provisional &&
        !withData &&
        observed.members[service.name]?.container.status === "waiting" &&
        !membersWithDataLoss(quorum, stored).includes(service.name);
      if (!isStarting || elapsedMs > podStartSeconds * 1000) return true;
      if (!announced)
        logProgress(`waiting up to ${podStartSeconds} s for the pod of ${service.name} to start`);
      announced = true;
      return false;
    },
  );
  const own = kept.kept.get(service.server);
  if (!own)
    throw new UsageError(
      `${service.server} does not respond, so the state of ${service.name} is unknown; run npx consortium check`,
    );
  const volumes = quorum.members.find(({ name }) => name === service.name)?.volumes ?? [];
  const hasData = volumes.every((volume) => own.volumes[volume] === "data");
  const joining = joiningMembers(quorum, kept);
  const replacement = decideRebuild({
    name: service.name,
    quorum,
    health,
    data: hasData ? "there" : "gone",
    accepted: own.accepted.includes(service.name) || (isResumed && hasData),
    withData,
    lost: membersWithDataLoss(quorum, kept),
    joining,
  });
  // Evaluate the gates as if every loss were already accepted.
  const othersOnServer = Object.entries(own.volumes).filter(([volume]) => !volumes.includes(volume));
  const emptying =
    replacement.strategy === "delete and begin" ? { volumes: Object.fromEntries(othersOnServer) } : {};
  const servers = new Map([...kept.kept, [service.server, { ...own, ...emptying }]]);
  const lost = membersWithDataLoss(quorum, { ...kept, kept: servers });
  const accepted = new Map([...servers].map(([name, one]) => [name, { ...one, accepted: lost }]));
  const gates = [
    () => refuseDataLoss(quorum, { ...kept, kept: accepted }, health.rules),
    () => {
      if (bootstrapMarkersIn(kept).length === 0)
        throw new Error(`${quorum.name} was never bootstrapped; run pulumi up`);
    },
  ].flatMap(refusalOf);
  const known = [...kept.kept.values()].flatMap((one) => one.accepted);
  return {
    ...replacement,
    refused: [...replacement.refused, ...gates],
    service: service.name,
    server: service.server,
    volumes,
    joining,
    refill: health.rules.refill,
    alsoLost: lost.filter((name) => name !== service.name && !known.includes(name)),
  };
}

/** Returns the members that must not be updated yet, because their votes are needed until `service` can vote. */
async function otherVoters(
  service: PlannedService,
  planned: PlannedQuorum,
  context: CommandContext,
): Promise<string[]> {
  const quorum = quorumWithClient(planned, context);
  const health = await observe(quorum, context.runtime);
  if (health.rules.afterLoss !== "rejoin") return [];
  return quorum.members
    .map(({ name }) => name)
    .filter((name) => name !== service.name && !isBroken(quorum, name, health));
}

function quorumOf(service: PlannedService, { plan }: CommandContext): PlannedQuorum {
  const found = plan.quorums.find(({ members }) => members.some(({ name }) => name === service.name));
  if (found) return found;
  throw new UsageError(
    `${service.name} has no replicas to rebuild from. Run pulumi up --refresh, which recreates the service and reports any data loss that you must accept`,
  );
}

function refusalOf(gate: () => void): string[] {
  try {
    gate();
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}
