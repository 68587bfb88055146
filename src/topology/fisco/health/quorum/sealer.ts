import { faultsTolerated, sum } from "../../../../protocols/fisco/fault-tolerance.js";
import { madeProgress, progressWindowSeconds } from "../../../../protocols/fisco/readings.js";
import { conditionOf } from "../../../../runtime/condition.js";
import { heightsOf, laggingLedgers } from "../../../health/quorum/heights.js";
import {
  interruption,
  noLoss,
  type Quorum,
  type QuorumRules,
  refusal,
  remainingMembers,
  type UnmetCondition,
} from "../../../health/quorum/rules.js";
import { standingText } from "../../changes/membership.js";
import {
  type Consensus,
  catchingUp,
  consensusOf,
  hasQuorum,
  maxBlockLag,
  type RespondingNode,
  type SealerHealth,
  type SealerResponse,
} from "./consensus.js";

/** How long a restarted 3.x sealer may take to learn the current view. On a 3.2.0 node, it takes 4 to 7 s. */
const viewRecoverySeconds = 10;

/** How long a restarted node waits for the sealers of other owners, which dial it every 10 s but may be down. */
const redialSeconds = 25;

/**
 * A chain is available while sealers with enough weight agree on a block. A sealer or observer has recovered when it
 * has caught up and is connected to all running sealers. A sealer must also make progress, if a quorum is running. A
 * free node only has to respond.
 */
export const sealerRules: QuorumRules<SealerResponse> = {
  kind: "sealer",
  members: "sealers",
  backWhen: "it has caught up, is connected to the other sealers and consensus progresses",
  refill: "it synchronises the whole chain from the other nodes.",
  // Nodes with empty volumes must be too few to seal a block on their own. The start check verifies this by weight.
  maxEmpty: (size) => size - faultsTolerated(size) - 1,
  // Empty, because the ledger name `group 1` needs no prefix.
  ledger: "",
  serves: ({ name }, { members }) => members[name]?.readings !== undefined,
  idle(quorum, health) {
    const consensus = consensusOf(quorum, health);
    const waiting = waitingForSealers(consensus);
    return new Map([...consensus.idle].filter(([name]) => !waiting.includes(name)));
  },
  part({ name }, quorum, health) {
    const node = consensusOf(quorum, health).responding.find((one) => one.name === name);
    return node ? standingText(node) : "serving";
  },
  receivesBlocks: ({ name }, _ledger, quorum, health) =>
    consensusOf(quorum, health).responding.some((node) => node.name === name && node.role !== "free"),
  tolerance(quorum, health) {
    const { active, chain, tolerance, responding } = consensusOf(quorum, health);
    const window = progressWindowSeconds(tolerance.sealers);
    const stalled = responding
      .filter(
        (node) => isStalled(node, health) && (health.members[node.name]?.readings?.seconds ?? 0) >= window,
      )
      .map(({ state }) => state.nodeId);
    const weights = [...active].filter((id) => !stalled.includes(id)).map((id) => chain.sealers[id] ?? 0);
    // The heaviest sealers may fail first.
    const heaviest = weights.toSorted((a, b) => b - a);
    const failures = heaviest.findLastIndex((_, lost) => sum(heaviest.slice(lost)) >= tolerance.needed);
    return {
      failures,
      reason: `a weight of ${sum(weights)} of ${tolerance.weight} is active, and ${tolerance.needed} must be`,
    };
  },
  lossWithout(unreachable, simulation) {
    const { chain, tolerance, responding, external, missing } = consensusOf(
      simulation.quorum,
      simulation.health,
    );
    const { sealers, weight, needed } = tolerance;
    const weightOf = (name: string) => responding.find((one) => one.name === name)?.weight;
    if (unreachable.every((name) => weightOf(name) === 0)) return noLoss;
    // A member that is up only in the simulation has not reported its ID. Assume that it has the lowest weight.
    const weightsOf = (names: readonly string[]) => [
      ...names.flatMap((name) => weightOf(name) || []),
      ...missing.slice(0, names.filter((name) => weightOf(name) === undefined).length),
      ...external.map((id) => chain.sealers[id] ?? 0),
    ];
    const rest = remainingMembers(simulation, unreachable);
    const left = sum(weightsOf(rest.filter((name) => !simulation.idle.has(name))));
    if (left >= needed) return noLoss;
    const present = weightsOf(rest);
    if (present.length === sealers - 1 && sum(present) < needed)
      return interruption(sealers, sealerRules.members);
    return refusal(
      `${weight === sealers ? `${left} of ${sealers} sealers` : `a weight of ${left} out of ${weight}`} would be left, but ${needed} must agree on a block`,
    );
  },
  obstaclesToRemoval(quorum, name, health) {
    const { responding } = consensusOf({ members: [...quorum.members, { name }] }, health);
    const isSealer = responding.some((one) => one.name === name && one.role === "sealer");
    return isSealer ? [{ member: name, condition: "is still a sealer of the chain" }] : [];
  },
  unmetMemberConditions(quorum, { name }, health, target) {
    const consensus = consensusOf(quorum, health);
    const node = consensus.responding.find((one) => one.name === name);
    if (!node || node.role === "free") return [];
    const seconds = health.members[name]?.readings?.seconds ?? 0;
    const recovering = node.state.viewChange !== undefined && node.state.viewChange !== "none";
    return [
      ...laggingLedgers(health, name, heightsOf(health, name), target),
      ...unmetConditions(node, consensus, health),
      ...requiredRestarts(consensus, health),
      ...otherOwnersConditions(node, quorum, consensus, seconds),
      ...(recovering && seconds < viewRecoverySeconds
        ? [{ member: name, condition: "has not joined the current view" }]
        : []),
    ];
  },
  unmetSyncConditions(quorum, health) {
    const consensus = consensusOf(quorum, health);
    return consensus.responding.flatMap((node) => unmetConditions(node, consensus, health));
  },
  probeTimeoutMs(quorum, health) {
    const { responding, tolerance } = consensusOf(quorum, health);
    const progressObserved = responding.every((node) => !isStalled(node, health));
    return progressObserved ? 0 : 1000 * progressWindowSeconds(tolerance.sealers);
  },
  // A chain without fault tolerance stalls until all nodes are back. Nodes may also reconnect only after all of them
  // have been updated, e.g. when their server's address changes.
  verifiedTogether: (quorum: Quorum, health) => consensusOf(quorum, health).tolerance.mayFail === 0,
};

/**
 * Returns the intact sealers of a chain that has halted because too many others are down. Restarting one cannot restore
 * the quorum, so they are not treated as broken.
 */
function waitingForSealers(consensus: Consensus): string[] {
  const { responding, tolerance, newest } = consensus;
  if (tolerance.mayFail === 0 || runningWeight(consensus) >= tolerance.needed) return [];
  return responding
    .filter((node) => node.role === "sealer" && node.state.genesisHash === newest?.genesisHash)
    .filter((node) => unconnectedSealers(node, consensus).length === 0)
    .map(({ name }) => name);
}

/** Returns the weight of the responding members and the external sealers. */
function runningWeight({ responding, external, chain }: Consensus): number {
  return sum([...responding.map(({ weight }) => weight), ...external.map((id) => chain.sealers[id] ?? 0)]);
}

/** Reports a restarted node that has not reconnected to the sealers that are not members, or is behind them. */
function otherOwnersConditions(
  { name, state }: RespondingNode,
  { members }: Quorum,
  { chain, responding, newest, highest }: Consensus,
  seconds: number,
): UnmetCondition[] {
  const unseen = Object.keys(chain.sealers).filter(
    (id) => !state.peers.includes(id) && responding.every((one) => one.state.nodeId !== id),
  );
  if (unseen.length > members.length - responding.length && seconds < redialSeconds)
    return [{ member: name, condition: "is not connected to all sealers of other owners" }];
  return highest - (newest?.height ?? highest) > maxBlockLag
    ? [{ member: name, ...catchingUp(state.height, highest) }]
    : [];
}

/** Returns the sealers that are too far ahead in their view, if the others have no quorum without them. */
function requiredRestarts(consensus: Consensus, { members }: SealerHealth): UnmetCondition[] {
  const { ahead, idle } = consensus;
  const starting = Object.entries(members).some(
    ([name, { container, readings }]) =>
      container.status === "running" && (!readings || (idle.has(name) && !ahead.includes(name))),
  );
  return hasQuorum(consensus)
    ? []
    : ahead.map((member) => ({ member, ...conditionOf(idle.get(member) ?? ""), needsAction: !starting }));
}

/** Checks whether a sealer has made no progress since it was first probed. */
export function isStalled({ name, role }: RespondingNode, { members }: SealerHealth): boolean {
  const readings = members[name]?.readings;
  return role === "sealer" && readings !== undefined && !madeProgress(readings.first, readings.last);
}

/** Returns the responding sealers that a node is not connected to. */
export function unconnectedSealers(
  { name, role, state }: RespondingNode,
  { responding }: Consensus,
): string[] {
  // A node cannot tell that it is free, because it does not receive the block that removes it.
  const peers = role === "free" ? (state.gatewayPeers ?? state.peers) : state.peers;
  return responding
    .filter((other) => other.role === "sealer" && other.name !== name && !peers.includes(other.state.nodeId))
    .map((other) => other.name);
}

/** Reports a registered node that is disconnected from a sealer, or is stalled although a quorum is running. */
function unmetConditions(node: RespondingNode, consensus: Consensus, health: SealerHealth): UnmetCondition[] {
  if (node.role === "free") return [];
  const unconnected = unconnectedSealers(node, consensus);
  const running = runningWeight(consensus) >= consensus.tolerance.needed;
  return [
    ...(unconnected.length > 0 ? [`is not connected to ${unconnected.join(", ")}`] : []),
    ...(running && isStalled(node, health)
      ? ["does not take part in consensus: height and view are stalled"]
      : []),
  ].map((condition) => ({ member: node.name, condition }));
}
