import type { CopiedVolume } from "../../../actions/copy-volume.js";
import { copyVolume } from "../../../actions/copy-volume.js";
import { ledgerVolumes } from "../../../actions/fabric/ledger/ledger-volumes.js";
import { waitUntilQuorumHealthy } from "../../../actions/gates/bootstrap.js";
import { observe } from "../../../actions/gates/observe.js";
import { unreadLedgers } from "../../../actions/risks.js";
import type { WatchedQuorum } from "../../../actions/specs.js";
import { raftQuorum } from "../../../protocols/fabric/quorum-size.js";
import type { ConnectionPool } from "../../../runtime/connection-pool.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { volumeExists, withVolumes } from "../../../runtime/volume.js";
import { stagingDirectory } from "../../../runtime/volume-directory.js";
import { statusIn } from "../../../state/status.js";
import { sharedOrdering } from "../../../topology/fabric/changes/history/known-channels.js";
import type { RaftResponse } from "../../../topology/fabric/health/quorums/raft.js";
import { raftRules } from "../../../topology/fabric/health/quorums/raft.js";
import { hasFabric } from "../../../topology/fabric/plan/types.js";
import type { Heights } from "../../../topology/health/quorum/rules.js";
import { wavesOf } from "../../../topology/health/waves.js";
import { cancelRestarts } from "../../backup/backup-records.js";
import { stageCopies } from "../../backup/stage-copies.js";
import { quorumWithClient } from "../../command-context.js";
import { UsageError } from "../../errors.js";
import {
  abandonable,
  type ObservedBy,
  type OperationPhase,
  type OperationRequest,
  operation,
  Refused,
  reachableQuorums,
} from "../../operation.js";
import { partnerHeightArgs, partnerHeightRefusals } from "../../partner-heights.js";
import { stopWaves } from "../../power/power.js";
import { inMode, pendingChanges, runUpdate, stackToRepair, volumesPhase } from "../../recovery/update.js";
import { readDeployedState } from "../../stack/current-state.js";
import { accepting } from "../../stack/stack-ref.js";
import { assess, type Recovery } from "./assess.js";

export interface RecoveryArgs {
  /** The surviving orderer. */
  readonly from: string;
  readonly partnerHeight?: Heights;
}

/** Copies a surviving orderer's volume to the others, and starts them with the keys that the channels know. */
export const recoverQuorumOperation = abandonable(
  operation("recover quorum", {
    observe: observeOrderers,
    refusals: ({ sharedChannels, heights, partnerHeight, pending }) => [
      ...partnerHeightRefusals(sharedChannels, heights, partnerHeight),
      ...pending,
    ],
    procedure(observed, request) {
      const { recovery, heights, rebuilt, hasVolumes, updated, partnerHeight } = observed;
      const { from } = recovery;
      const copying = [...(hasVolumes ? [] : [volumesPhase(updated)]), copyPhase(observed, request)];
      return {
        report: { from, heights, rebuilt },
        intent: [
          `stack ${request.stackRef.stack}: recover the quorum from ${from}`,
          ...Object.entries(heights).map(([channel, height]) => `  channel ${channel}: height ${height}`),
          ...(rebuilt.length > 0
            ? ["  stop all orderers", `  copy the volume of ${from} to ${rebuilt.join(", ")}`]
            : []),
          "  start the orderers with their deployed keys",
        ],
        confirm: {
          question: "If you replaced a server, never start the old one again. Type yes to continue:",
          answer: "yes",
        },
        audit: { from, rebuilt },
        lease: reachableQuorums,
        journal: { command: `recover quorum --from ${from}${partnerHeightArgs(partnerHeight)}`, facts: {} },
        phases: [...(rebuilt.length > 0 ? copying : []), startPhase(observed, request)],
        finish: async () => ({ notice: "the orderer quorum is restored\n" }),
      };
    },
  }),
);

/** Compares the ledgers of all nodes. If an earlier run has restored the quorum, no orderer is rebuilt again. */
async function observeOrderers(request: OperationRequest<object>, { from, partnerHeight }: RecoveryArgs) {
  const { stackRef, observed, context, accepted, earlier } = request;
  const { plan, connections, runtime } = context;
  const quorum = plan.quorums.find(({ kind }) => kind === raftRules.kind);
  if (!quorum || !hasFabric(plan))
    throw new Refused(
      'only Fabric on Raft is supported. See "Kafka and BFT" in docs/recovery/lost-quorum.md',
    );
  const volumes = ledgerVolumes(plan);
  requireOneOf("--from", from, volumes.orderers);
  const ignored = unreadLedgers(accepted);
  for (const peer of ignored) requireOneOf("--accept unread-ledger:", peer, volumes.peers);
  const updated = await stackToRepair(request, quorum.members);
  const { state } = await readDeployedState(observed, plan);
  const channels = plan.networks.fabric.channels.map(({ name }) => name);
  const peers = volumes.peers.filter(({ name }) => !ignored.includes(name));
  const recovery = { ...volumes, peers, from, channels };
  const { heights, stale, ...found } = await withVolumes(connections, "read", (open) =>
    assess(recovery, open),
  );
  const watched = quorumWithClient(quorum, context);
  const ordered = channels.filter((channel) => channel in heights);
  const works = !stale && Object.keys(heights).length > 0 && (await hasQuorum(watched, ordered, runtime));
  const rebuilt = works ? [] : found.rebuilt;
  const report = { from, heights, rebuilt };
  if (works && !earlier)
    throw new Refused(
      "the orderers have a quorum. To rebuild a single orderer, run npx consortium recover node ORDERER",
      report,
    );
  if (!works && found.refused.length > 0) throw new Refused(found.refused, report);
  const exist = await Promise.all(volumes.orderers.map((one) => volumeExists(one, connections)));
  return {
    quorum,
    watched,
    recovery,
    heights,
    rebuilt,
    updated,
    partnerHeight,
    hasVolumes: exist.every(Boolean),
    sharedChannels: works ? [] : sharedOrdering(plan, statusIn(state)),
    pending: pendingChanges(stackRef, plan, state),
  };
}

type Orderers = ObservedBy<typeof observeOrderers>;

function copyPhase(
  { quorum, recovery, rebuilt }: Orderers,
  { stackRef, context }: OperationRequest<object>,
): OperationPhase<"copy"> {
  return {
    name: "copy",
    async run() {
      await cancelRestarts(context, quorum.members);
      await stopWaves(wavesOf(context.plan, quorum.members), context);
      await provisionVolumes(recovery, context.connections);
      await stageCopies(stackRef, context, recovery.from, rebuilt);
      await copySurvivor(recovery, context.connections);
      // `pulumi up` does not wait for a leader between the members that it creates.
      await Promise.all(
        recovery.orderers.map(async (one) => (await context.runtime.to(one)).remove(one.name)),
      );
    },
  };
}

function startPhase(
  { updated, watched }: Orderers,
  { context }: OperationRequest<object>,
): OperationPhase<"start"> {
  return {
    name: "start",
    update: inMode(updated, "recovery"),
    async run(signal) {
      await runUpdate(accepting(updated, context.plan.stack, ["partner-fork"]), signal, "--refresh");
      await waitUntilQuorumHealthy(watched, context.runtime);
    },
  };
}

function requireOneOf(option: string, value: string, nodes: readonly { readonly name: string }[]): void {
  const names = nodes.map(({ name }) => name);
  if (!names.includes(value)) throw new UsageError(`${option} ${value}: use one of ${names.join(", ")}`);
}

async function hasQuorum(
  quorum: WatchedQuorum,
  channels: readonly string[],
  runtime: Runtime,
): Promise<boolean> {
  const responses = Object.values((await observe(quorum, runtime)).members) as RaftResponse[];
  return channels
    .map((channel) => responses.flatMap(({ consents }) => consents?.[channel] ?? []))
    .every((views) => views.some(({ leads, size }) => leads && views.length >= raftQuorum(size)));
}

/**
 * Kubernetes provisions a volume on the node of its first pod. If that node has the volume of a stopped orderer, the
 * anti-affinity leaves one of the two pending. So helper pods occupy those nodes while the new volumes are provisioned.
 */
async function provisionVolumes({ orderers }: Recovery, connections: ConnectionPool): Promise<void> {
  const shells = await withVolumes(connections, "read", (open) => Promise.all(orderers.map(open)));
  const pending = orderers.filter((_, index) => !shells[index]);
  if (pending.length === 0) return;
  await withVolumes(connections, "write", async (open) => {
    await Promise.all(orderers.filter((one) => !pending.includes(one)).map(open));
    await Promise.all(pending.map(open));
  });
}

async function copySurvivor(recovery: Recovery, connections: ConnectionPool): Promise<void> {
  // Compare the ledgers again, because they could still grow until all orderers were stopped.
  const { refused, rebuilt } = await withVolumes(connections, "read", (open) => assess(recovery, open));
  if (refused.length > 0) throw new Error(refused.join("\n"));
  await withVolumes(connections, "write", async (open) => {
    const volumeOf = async (name: string): Promise<CopiedVolume> => {
      const volume = recovery.orderers.find((one) => one.name === name);
      const shell = volume && (await open(volume));
      if (!shell) throw new Error(`the volume of ${name} is missing`);
      return { name, shell, server: volume.server.name };
    };
    const source = await volumeOf(recovery.from);
    const targets = await Promise.all(rebuilt.map(volumeOf));
    // No orderer may start until all have their copy.
    for (const { shell } of targets) await shell(`mkdir -p ${stagingDirectory}`);
    for (const target of targets) await copyVolume(source, target, "keep");
  });
}
