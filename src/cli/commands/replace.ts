import { heldVariable } from "../../actions/gates/member.js";
import { observe, observeBeforeStop } from "../../actions/gates/observe.js";
import { membersWithDataLoss, refuseDataLoss, refuseMigrating } from "../../actions/gates/ready.js";
import { bootstrapMarkersIn, readStoredState, refuseHibernated } from "../../actions/records/stored-state.js";
import { poll } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { networkOf } from "../../state/export.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import type { PlannedService } from "../../topology/model/service.js";
import { isBroken, isUp } from "../../topology/quorum/health.js";
import { heightsOf } from "../../topology/quorum/heights.js";
import { wavesOf } from "../../topology/waves.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { commandHooks } from "../networks.js";
import { type CommandContext, quorumWithClient, stackToRepair } from "../operations/command-context.js";
import { readCurrentState } from "../operations/current-state.js";
import { requireDeployedSources } from "../operations/pending-builds.js";
import { streamPulumi } from "../operations/pulumi.js";
import { prepareRebuild, waitUntilRebuilt } from "../operations/rebuild-member.js";
import { planReplacement, type Replacement } from "../operations/replacement.js";
import { selectService } from "../operations/selection.js";
import type { StackRef } from "../operations/stack-ref.js";
import { joinLines, listText } from "../output/output.js";
import { operationsOf } from "../target.js";

const details = `
Rebuilds a quorum member whose disk or volume is lost. The member restarts under the same name with an empty volume and
replicates its data from the other members. This command does the following:

  1. Checks that the member's data is missing and that the quorum can operate without the member.
  2. Shows the planned changes and prompts for confirmation.
  3. If the member needs new keys to rejoin, removes the member from the network and marks its keys for replacement.
  4. Records on the server that you accepted the data loss.
  5. Runs pulumi up --refresh, which recreates the volume and container and adds the member back to the quorum.
  6. Waits until the member is in sync.

Step 5 also applies any other pending changes in the stack file. Use --dry-run to preview them. Existing data is
deleted only if you pass --with-data.

If the command is interrupted, run it again. If it was killed, run npx consortium repair first.

Examples:
  npx consortium replace node1.example.com --stack prod --dry-run
  npx consortium replace node1.example.com --stack prod
  npx consortium replace node2 --stack prod --yes --json

Exit status:
  0  the member was rebuilt
  1  a precondition failed
  2  a query or pulumi up failed`;

/** The result of `replace`. */
export interface ReplaceReport extends Replacement {
  readonly stack: string;
  readonly service: string;
  readonly server: string;
  readonly volumes: readonly string[];
  /** A description of how the member recovers its data. */
  readonly refill: string;
  /** Other members that have lost their data. `pulumi up` continues only when all losses are accepted. */
  readonly alsoLost: readonly string[];
  /** Whether the rebuild is complete. */
  readonly done: boolean;
}

export const replace: CliCommand<{ readonly withData?: true }> = {
  name: "replace",
  summary: "Rebuild a node after data loss",
  description: "Rebuild a quorum member after data loss. Its data is replicated from the other members.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<service>", "service name")
      .option("--with-data", "delete the member's existing data, e.g. if it is corrupt"),
  dryRun: "show the planned changes and the Pulumi preview without applying them",
  json: "print the result as JSON; progress goes to stderr",
  async run({ stackRef, context, options }, pattern: string) {
    const service = selectService(context.plan, pattern);
    const quorum = quorumOf(service, context);
    await operationsOf(context.plan).requireDurableVolumes([service]);
    await requireDeployedSources(stackRef);
    const updated = await stackToRepair(stackRef, context);
    const found = await assessMember(service, quorum, context, stackRef, options);
    const report: ReplaceReport = { stack: stackRef.stack, ...found, done: false };
    process.stderr.write(intentText(stackRef.stack, found));
    if (found.refused.length > 0) return { report, status: 1 };
    if (options.dryRun) await streamPulumi(updated, ["preview", "--refresh"]);
    const change: Change = {
      audit: { service: service.name, strategy: found.strategy },
      async apply(withLease) {
        if (found.strategy !== "continue")
          await withLease(wavesOf(context.plan, [service]), async () => {
            // Check again: the quorum may have changed during the confirmation prompt.
            const now = await assessMember(service, quorum, context, stackRef, options);
            if (now.refused.length > 0) throw new UsageError(intentText(stackRef.stack, now));
            await prepareRebuild(service, quorum, found, { context, stackRef });
          });
        const notice = resultText(stackRef.stack, found);
        if (found.alsoLost.length > 0) return { report, notice };
        const held = await otherVoters(service, quorum, context);
        await streamPulumi(updated, ["up", "--yes", "--skip-preview", "--refresh"], {
          [heldVariable]: held.join(","),
        });
        await waitUntilRebuilt(service, quorum, context);
        if (held.length > 0) await streamPulumi(updated, ["up", "--yes", "--skip-preview"]);
        return { report: { ...report, done: true }, notice };
      },
    };
    return { report, change };
  },
};

/** How long to wait for a starting pod before its volumes are assessed. */
const podStartSeconds = 60;

type ReplaceAssessment = Omit<ReplaceReport, "stack" | "done">;

/** Inspects a member's volumes and its quorum. @throws UsageError if its server is down or nothing is deployed */
async function assessMember(
  service: PlannedService,
  planned: PlannedQuorum,
  context: CommandContext,
  stackRef: StackRef,
  { withData = false }: { readonly withData?: boolean },
): Promise<ReplaceAssessment> {
  const network = networkOf(await readCurrentState(stackRef, context.plan));
  if (network === undefined)
    throw new UsageError(`stack ${stackRef.stack} has no network yet; run pulumi up`);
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
  const replacement = planReplacement({
    name: service.name,
    quorum,
    health,
    data: volumes.every((volume) => own.volumes[volume] === "data") ? "there" : "gone",
    accepted: own.accepted.includes(service.name),
    withData,
    lost: membersWithDataLoss(quorum, kept),
    unreplicated: withData ? await unreplicated(service, context) : [],
  });
  // Evaluate the gates as if every loss were already accepted.
  const othersOnServer = Object.entries(own.volumes).filter(([volume]) => !volumes.includes(volume));
  const emptying =
    replacement.strategy === "delete and begin" ? { volumes: Object.fromEntries(othersOnServer) } : {};
  const servers = new Map([...kept.kept, [service.server, { ...own, ...emptying }]]);
  const lost = membersWithDataLoss(quorum, { ...kept, kept: servers });
  const accepted = new Map([...servers].map(([name, one]) => [name, { ...one, accepted: lost }]));
  const gates = [
    () => refuseHibernated(quorum, kept),
    () => refuseMigrating(quorum, kept),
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
    refill: health.rules.refill,
    alsoLost: lost.filter((name) => name !== service.name && !known.includes(name)),
  };
}

async function unreplicated(service: PlannedService, context: CommandContext): Promise<string[]> {
  const up = await Promise.all(
    context.plan.quorums.map(async (planned) => {
      const quorum = quorumWithClient(planned, context);
      const health = await observe(quorum, context.runtime);
      return quorum.members
        .filter((member) => isUp(member, health))
        .map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  return commandHooks.flatMap(
    (hooks) => hooks.unreplicated?.(context.plan, service, Object.fromEntries(up.flat())) ?? [],
  );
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

/** Formats the planned changes, or the reasons for a refusal. */
function intentText(stack: string, found: ReplaceAssessment): string {
  const { service, server, volumes, strategy, refill, refused, warnings } = found;
  if (refused.length > 0)
    return joinLines(listText(`stack ${stack}: cannot replace ${service} on ${server}:`, refused));
  const data =
    strategy === "begin" ? "the data in these volumes is missing" : "delete the data in these volumes";
  return joinLines(
    `stack ${stack}: ${strategy === "continue" ? "finish replacing" : "replace"} ${service} on ${server}`,
    strategy !== "continue" && [
      `  ${data}: ${volumes.join(", ")}`,
      `  start ${service} with empty volumes; ${refill}`,
    ],
    "  run pulumi up --refresh",
    warnings.map((warning) => `warning: ${warning}`),
  );
}

function resultText(stack: string, { service, alsoLost: [next] }: ReplaceAssessment): string {
  return next === undefined
    ? `${service} is rebuilt\n`
    : `${service} will be rebuilt together with ${next}, which has also lost its data.\nNext: npx consortium replace ${next} --stack ${stack}\n`;
}
