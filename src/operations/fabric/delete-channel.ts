import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { hasEntry, readNodes } from "../../actions/fabric/ledger/stored-nodes.js";
import { channelPattern } from "../../config/fabric/common-schemas.js";
import { configOf, mspsOf } from "../../protocols/fabric/blocks/index.js";
import { hasSystemChannel } from "../../protocols/fabric/consensus-traits.js";
import { limits } from "../../runtime/limits.js";
import { withVolumes } from "../../runtime/volume.js";
import { statusIn } from "../../state/status.js";
import { ignoringLedger } from "../../topology/changes/deployed.js";
import { participantsIn } from "../../topology/fabric/changes/history/known-channels.js";
import { chaincodesOf, storedCollections } from "../../topology/fabric/health/quorums/unreplicated.js";
import { hasFabric, type PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { withoutChannel } from "../../topology/fabric/state/edits.js";
import { deployedFabric } from "../../topology/fabric/state/status.js";
import { wavesOf } from "../../topology/health/waves.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type CommandContext, queryContainerStates } from "../command-context.js";
import { UsageError } from "../errors.js";
import { type OperationRequest, operation, Refused, reachableQuorums } from "../operation.js";
import { startGuards } from "../power/power.js";
import { planRestart, rollingRestart } from "../power/rolling-restart.js";
import { lastCopyRefusal } from "../recovery/last-copies.js";
import { readCurrentState } from "../stack/current-state.js";
import { pendingSettings } from "../stack/local-settings.js";
import { operationsOf } from "../target.js";
import { listText } from "../text/lines.js";
import { offlineCommand } from "./command-hooks.js";

type DeleteRequest = OperationRequest<{ readonly channel: string; readonly nodes: readonly string[] }>;

/** Deletes a channel that the stack file no longer has from the stack's peers and orderers, in a rolling restart. */
export const deleteChannelOperation = operation("channel delete", {
  observe: observeChannel,
  refusals: ({ channel, restart, unread, edits, otherOwners, lastCopies }) => [
    ...restart.refused,
    ...lastCopyRefusal("the stack", lastCopies),
    ...unread.values(),
    // The stack file could omit a node that has the channel.
    ...edits.map(
      (one) => `the stack file has a change that is not deployed (${one}). Run pulumi up, or revert it`,
    ),
    ...(otherOwners.length === 0
      ? []
      : [
          {
            message: `${channel} has or had members of other owners (${otherOwners.join(", ")}). They keep the channel, lose your orderers, and get none of your later revocations. First remove them, or have your organisations removed: docs/guides/partners.md`,
            accept: "partner-outage" as const,
          },
        ]),
  ],
  procedure({ channel, context, holders, services, restart: { warnings } }, { stackRef }) {
    const { plan } = context;
    const nodes = services.map(({ name }) => name);
    const deleteFrom = (role: keyof typeof deleteLedger) => async () => {
      const chosen = services.filter((one) => one.role === role);
      const tasks = chosen
        .filter(({ name }) => holders.has(name))
        .map((one) => [one.name, () => deleteLedger[role](one, channel, context)] as const);
      return rollingRestart(wavesOf(plan, chosen), context, () => {}, {
        whileStopped: new Map(tasks),
        guards: await startGuards(stackRef, context),
      });
    };
    const verify = async () => {
      const left = await findLedgers(plan, context, channel);
      const problems = [
        ...left.unread.values(),
        ...[...left.holders.keys()].map((name) => `${name} still has it`),
      ];
      if (problems.length > 0) throw new Error(listText(`${channel} is not deleted everywhere`, problems));
    };
    return {
      intent: [
        listText(
          `stack ${stackRef.stack}: delete the blocks, state and private data of ${channel}, and restart these nodes one at a time`,
          nodes.map((name) => `${name}: ${holders.get(name) ?? 0} blocks`),
        ),
        `warning: the stack can never create another channel named ${channel}`,
        ...warnings.map((one) => `warning: ${one}`),
      ],
      confirm: { question: "Type the channel's name to delete it:", answer: channel },
      audit: { channel, nodes },
      lease: { ...reachableQuorums, services },
      journal: { command: `channel delete ${channel}`, facts: { channel, nodes } },
      // Each run starts at the first phase, because a restored node may have the channel again.
      phases: [
        { name: "peers", run: deleteFrom("peer") },
        { name: "orderers", run: deleteFrom("orderer") },
        { name: "verify", run: verify },
        { name: "forget", edit: (current) => withoutChannel(current, channel) },
      ],
      finish: async () => ({
        text: `${channel} is deleted from the stack's nodes. Earlier backups, and the unused volumes in npx consortium volumes list, may still have it. Next: pulumi up${plan.backup ? ", then npx consortium backup create" : ""}\n`,
      }),
    };
  },
});

/** Returns the plan without a channel. @throws Refused if this network cannot delete it now */
function planWithout(channel: string, { context, earlier }: DeleteRequest): PlanWithFabric {
  if (!channelPattern.test(channel))
    throw new UsageError(
      `${JSON.stringify(channel)} is not a channel name. npx consortium status lists the channels`,
    );
  if (!hasFabric(context.plan)) throw new Refused("the stack has no Fabric network");
  if (hasSystemChannel(context.plan.networks.fabric.ordering.consensus))
    throw new Refused(
      "Fabric cannot delete a channel on Kafka, where the system channel lists it. Migrate to Raft first: docs/guides/migrate-raft.md",
    );
  if (earlier && earlier.facts.channel !== channel)
    throw new Refused({ message: `finish the other deletion first: ${earlier.next}`, next: earlier.next });
  return ignoringLedger(context.plan, channel);
}

/** Finds the nodes that have a channel, and its other owners. */
async function observeChannel(request: DeleteRequest, channel: string) {
  const { stackRef, observed, earlier } = request;
  const plan = planWithout(channel, request);
  const context = { ...request.context, plan };
  const { ordering, organizations, channels } = plan.networks.fabric;
  const status = statusIn(await readCurrentState(observed, plan));
  if (
    channels.some(({ name }) => name === channel) ||
    participantsIn(status).some(([name]) => name === channel)
  )
    throw new Refused(
      `${channel} is in use. Remove it from fabric.channels${earlier ? "" : ", and run pulumi up"}`,
    );
  const { holders, unread, members } = await findLedgers(plan, context, channel);
  const record = deployedFabric(status).channels.get(channel);
  if (!earlier && !record && holders.size + unread.size === 0)
    throw new Refused(`no node has a channel ${channel}. npx consortium status lists their channels`);
  const edits = pendingSettings(stackRef, status);
  const own = [...organizations, ...ordering.organizations].map(({ mspId }) => mspId);
  const otherOwners = new Set([
    ...members.filter((mspId) => !own.includes(mspId)),
    ...(record?.applied?.participants?.partners ?? []),
    ...(record?.applied?.invited ? ["its creator"] : []),
  ]);
  // An interrupted run may have left a node stopped after its ledger was deleted.
  const { stopped } = await queryContainerStates(
    plan.services.filter(({ name }) => earlier?.facts.nodes.includes(name) && !unread.has(name)),
    context,
  );
  const services = plan.services.filter((one) => holders.has(one.name) || stopped.includes(one));
  const restart = await planRestart(wavesOf(plan, services), context);
  const lost = services
    .filter(({ name, role }) => role === "peer" && holders.has(name))
    .flatMap(({ name }) => storedCollections(plan.networks.fabric, status, { peer: name, channel }, {}))
    .map(({ description }) => description);
  // An earlier run has accepted the loss.
  const lastCopies =
    earlier || chaincodesOf(plan.networks.fabric, status, channel).length === 0 ? [] : [...new Set(lost)];
  return {
    channel,
    context,
    holders,
    unread,
    edits,
    otherOwners: [...otherOwners],
    lastCopies,
    services,
    restart,
  };
}

/** Returns the heights of the nodes that have data of a channel, the problems of unreadable nodes, and the members' MSP IDs. */
function findLedgers(plan: PlanWithFabric, { connections }: CommandContext, channel: string) {
  const { peers, orderers } = ledgerVolumes(plan);
  return withVolumes(connections, "read", async (open) => {
    const nodes = (
      await Promise.all([readNodes("peer", peers, open), readNodes("orderer", orderers, open)])
    ).flat();
    const holders = new Map<string, number>();
    const unread = new Map<string, string>();
    for (const node of nodes) {
      const { name, ledgers, problem } = node;
      if (problem)
        unread.set(name, `the ledgers of ${name} cannot be read: ${problem}. Run npx consortium status`);
      else if (ledgers.has(channel) || (await hasEntry(node, `*/wal/${channel}`)))
        holders.set(name, ledgers.get(channel)?.height ?? 0);
    }
    const [newest] = nodes
      .flatMap(({ ledgers }) => ledgers.get(channel) ?? [])
      .sort((a, b) => b.height - a.height);
    const members = newest ? [...mspsOf(configOf(await newest.configAt(newest.height - 1)).root).keys()] : [];
    return { holders, unread, members };
  });
}

/** Deletes a channel from a stopped node. */
const deleteLedger = {
  peer: (peer, channel, { plan, connections }) =>
    operationsOf(plan).dropState(peer, offlineCommand(plan.stack, peer, `unjoin -c ${channel}`), connections),
  // `osnadmin channel remove` writes the same marker, which an orderer completes when it starts (fileledger/factory.go). That
  // command keeps the channel's metrics, and its WAL, which has recent blocks and breaks a later channel of that name.
  orderer: ({ name }, channel, { plan, connections }) =>
    withVolumes(connections, "write", async (open) => {
      const volume = ledgerVolumes(plan).orderers.find((one) => one.name === name);
      const shell = volume && (await open(volume));
      await shell?.(
        `rm -f pendingops/join/${channel}.join && touch pendingops/remove/${channel}.remove && sync pendingops/remove && rm -rf */snapshot/${channel} */wal/${channel}`,
        { timeoutSeconds: limits.dockerSeconds },
      );
    }),
} satisfies Record<
  string,
  (node: PlannedService, channel: string, context: CommandContext & { plan: PlanWithFabric }) => Promise<void>
>;
