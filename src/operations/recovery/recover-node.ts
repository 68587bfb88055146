import { observe } from "../../actions/gates/observe.js";
import { statusIn } from "../../state/status.js";
import { isBroken } from "../../topology/health/quorum/health.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { backupMethodOf, quorumOfService } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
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
import { assessMember } from "./assess-member.js";
import { lastCopyRefusals } from "./last-copies.js";
import { failedAdditions, rebuildableOn } from "./rebuild-decision.js";
import { prepareRebuild, unplannedLedgers, waitUntilRebuilt } from "./rebuild-member.js";
import type { RepairUpdate } from "./update.js";
import { inMode, pendingChanges, runUpdate, stackToRepair } from "./update.js";

export interface RecoverNodeArgs {
  readonly pattern: string;
  readonly withData?: true;
}

/** The facts are the members that the next update rebuilds together. */
type RecoverNodeRequest = OperationRequest<readonly string[]>;

/** Rebuilds members from the others, in one update. */
export const recoverNodeOperation = abandonable(
  operation("recover node", {
    observe: observeMembers,
    refusals: ({ members, pending }) => [...members.flatMap(memberRefusals), ...pending],
    procedure(observed, { stackRef, context }) {
      const { members, first, selector, rebuilt, updated, withData } = observed;
      const command = `recover node ${selector}`;
      const names = members.map(({ service }) => service.name);
      const unprepared = members.filter(({ found }) => found.strategy !== "continue");
      const next = members.flatMap(({ found }) => found.alsoLost).find((name) => !names.includes(name));
      const holdsVoters = rebuilt.some(
        (one) => quorumRulesOf(quorumOf(one, context).kind).afterLoss === "rejoin",
      );
      const prepare: OperationPhase<"prepare"> = {
        name: "prepare",
        command: withData ? `${command} --with-data` : command,
        async run() {
          for (const { service, quorum, found } of unprepared)
            await prepareRebuild(service, quorum, found, { context, stackRef });
        },
      };
      const updates = [
        rebuildPhase(observed, stackRef, context),
        ...(holdsVoters ? [releasePhase(updated)] : []),
      ];
      const voter = members.find(({ isVoter }) => isVoter) ?? first;
      return {
        report: { ...first.found, services: names },
        intent: members.some(({ found }) => found.refused.length > 0)
          ? []
          : members.flatMap((member) => describeRebuild(member, stackRef, context)),
        audit: { service: names.join(" "), strategy: members.map(({ found }) => found.strategy).join(", ") },
        lease: { services: members.map(({ service }) => service), others: "all" },
        // A member that has left its quorum returns only with new keys.
        alternative:
          holdsVoters && unprepared.length === 0
            ? cliCommand(stackRef, `recover node ${voter.service.name} --with-data`)
            : undefined,
        journal: {
          command,
          facts: rebuilt.map(({ name }) => name),
          remains: next ? { name: "waiting", command: `recover node ${next}` } : undefined,
        },
        phases: [...(unprepared.length > 0 ? [prepare] : []), ...(next ? [] : updates)],
        finish: async () => ({
          notice: next
            ? `${names.join(", ")} will be rebuilt together with ${next}, which has also lost its data.\nNext: ${cliCommand(stackRef, `recover node ${next}`)}\n`
            : names.map((name) => `${name} is rebuilt\n`).join(""),
        }),
      };
    },
  }),
);

function memberRefusals({
  service,
  quorum,
  found,
  health,
  isVoter,
  unplanned,
  lastCopies,
  missing,
}: Member): Refusal[] {
  const joining = found.joining.filter((name) => name !== service.name);
  return [
    ...found.refused,
    ...lastCopies,
    ...(isVoter ? unplanned : []).map((message): Refusal => ({ message, accept: "outage" })),
    ...missing,
    ...failedAdditions(joining, quorum, health),
  ];
}

/** Returns a server's members for `server:NAME`, or else one service. Data is deleted for one member at a time. */
function selectMembers(
  plan: Plan,
  { pattern, withData }: RecoverNodeArgs,
): [PlannedService, ...PlannedService[]] {
  const server = withData ? undefined : /^server:(.+)/.exec(pattern)?.[1];
  const names = server === undefined ? [] : rebuildableOn(plan, server).map(({ name }) => name);
  const [first = selectService(plan, pattern), ...more] = plan.services.filter(({ name }) =>
    names.includes(name),
  );
  return [first, ...more];
}

async function observeMembers(request: RecoverNodeRequest, args: RecoverNodeArgs) {
  const { stackRef, observed, context, earlier } = request;
  const { plan } = context;
  const services = selectMembers(plan, args);
  const [main, ...others] = services;
  // Refuses a service without replicas before any server is queried.
  quorumOf(main, context);
  await operationsOf(plan).requireDurableVolumes(services);
  const rebuilt = plan.services.filter((one) => services.includes(one) || earlier?.facts.includes(one.name));
  const updated = await stackToRepair(request, rebuilt);
  const deployed = await readDeployedState(observed, plan);
  const observeOne = (service: PlannedService) => observeMember(request, service, deployed, args);
  const all = await Promise.all([observeOne(main), ...others.map(observeOne)]);
  // A server may have lost only one of its disks.
  const lost = all.filter(({ found }) => !found.isIntact);
  const [first = all[0]] = lost;
  const members = lost.length > 0 ? lost : all;
  const isRebuilt = (one: PlannedService) =>
    members.some(({ service }) => service === one) || !services.includes(one);
  return {
    members,
    first,
    selector: members.length > 1 ? `server:${main.server}` : first.service.name,
    updated,
    withData: args.withData,
    rebuilt: rebuilt.filter(isRebuilt),
    pending: pendingChanges(stackRef, plan, deployed.state),
  };
}

async function observeMember(
  request: RecoverNodeRequest,
  service: PlannedService,
  { state, network }: ObservedBy<typeof readDeployedState>,
  { withData }: RecoverNodeArgs,
) {
  const { context, earlier } = request;
  const { plan } = context;
  const quorum = quorumOf(service, context);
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
    isVoter: health.rules.afterLoss === "rejoin",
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
  { rebuilt, updated }: ObservedBy<typeof observeMembers>,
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
  const found = quorumOfService(plan, service);
  if (found) return found;
  throw new UsageError(
    `${service.name} has no replicas to rebuild from. Run pulumi up --refresh, which recreates the service and reports any data loss that you must accept`,
  );
}
