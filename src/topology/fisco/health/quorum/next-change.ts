import type { ChainMembers } from "../../../../protocols/fisco/readings.js";
import type { Change } from "../../../../protocols/fisco/transactions.js";
import { conditionOf, type Reason } from "../../../../runtime/condition.js";
import { whyDown } from "../../../health/quorum/health.js";
import type { Quorum, UnmetCondition } from "../../../health/quorum/rules.js";
import { groupedBy } from "../../../plan/services-on.js";
import {
  type DesiredMember,
  observer,
  planChanges,
  quorumObstacle,
  standingOf,
} from "../../changes/membership.js";
import { admit, type WaitingNode, weightObstacle } from "../../plan/partners/admission.js";
import {
  type Consensus,
  catchingUp,
  consensusOf,
  hasQuorum,
  maxBlockLag,
  type RespondingNode,
  type SealerHealth,
} from "./consensus.js";
import { unconnectedSealers } from "./sealer.js";

/** The next membership change, or the conditions that it waits for. Both are absent when the membership is as desired. */
export interface NextChange {
  readonly unmet: readonly UnmetCondition[];
  readonly change?: Change;
  /** An active sealer to send it to. A node that is behind may lose the transaction (FISCO-BCOS issue 4277). */
  readonly sender?: string;
  /** The partners' nodes that are not ready for their roles. They do not hold up the other changes. */
  readonly waiting?: readonly WaitingNode[];
}

/**
 * Decides which membership change is safe now.
 * @param height the block of the previous change, which the nodes must have reached
 */
export function nextChange(
  quorum: Quorum,
  health: SealerHealth,
  nodes: readonly DesiredMember[],
  height: number,
): NextChange {
  const consensus = consensusOf(quorum, health);
  const admission = admit(consensus, nodes, height);
  const { desired, connected, waiting } = admission;
  const { newest, responding, active } = consensus;
  const down = quorum.members
    .filter((member) => responding.every(({ name }) => name !== member.name))
    .map((member) => ({ member: member.name, ...conditionOf(whyDown(member, health)) }));
  const inactive = [
    ...down,
    ...[...consensus.idle].map(([member, why]) => ({ member, ...conditionOf(why) })),
  ];
  const blocked = (condition: string) => ({ unmet: [{ member: "chain", condition }, ...inactive] });
  if (!newest || newest.height < height) return blocked(`no node reports block ${height}`);
  const sealers = responding.filter(({ state }) => active.has(state.nodeId));
  const others = responding.filter(({ role }) => role !== "sealer").map(({ state }) => state.nodeId);
  const live = new Set([...active, ...others, ...connected]);
  const changes = planChanges(newest, desired, live);
  const [change] = changes;
  // No single node's response decides a change. This also makes each change wait until the previous one is in effect.
  const differing = sealers.filter(
    ({ state }) =>
      state.nodeId !== change?.id &&
      [...desired.map(({ id }) => id), ...Object.keys({ ...newest.sealers, ...state.sealers })].some(
        (id) => JSON.stringify(standingOf(state, id)) !== JSON.stringify(standingOf(newest, id)),
      ),
  );
  const opposing = differing.length > 0 ? differing : outnumbering(newest, responding);
  if (opposing.length > 0)
    return {
      unmet: opposing.map(({ name }) => ({ member: name, condition: "reports another membership" })),
    };
  // An observer that is behind would give applications stale data, so it is complete only when it has caught up.
  if (!change)
    return {
      ...(waiting.length > 0 ? { waiting } : {}),
      unmet: responding
        .filter(({ role, state }) => role === "observer" && newest.height - state.height > maxBlockLag)
        .filter(({ name }) => desired.some((one) => one.name === name && !one.settled))
        .map(({ name, state }) => ({
          member: name,
          ...catchingUp(state.height, newest.height),
        })),
    };
  // Only this change must be possible now. A node for a later one may still be starting.
  const obstacle =
    quorumObstacle(newest, [change], live) ??
    (weightObstacle(newest, [change], nodes, admission) && weightObstacle(newest, changes, nodes, admission));
  if (obstacle !== undefined) return blocked(obstacle);
  const why = whyNotReady(change, consensus, height);
  if (why !== undefined) return { unmet: [{ member: change.name, ...conditionOf(why) }] };
  const [sender] = sealers.toSorted(
    (a, b) =>
      Number(a.state.nodeId === change.id) - Number(b.state.nodeId === change.id) ||
      b.state.height - a.state.height,
  );
  return sender ? { unmet: [], change, sender: sender.name } : blocked("no sealer of this stack is active");
}

/**
 * Returns the sealers that agree on another list of sealers, if they outnumber those that report the newest list. One
 * node could otherwise claim a higher block in which the others are not sealers, and obtain signed demotions for them.
 */
function outnumbering(
  newest: ChainMembers,
  responding: readonly RespondingNode[],
): readonly RespondingNode[] {
  const listOf = ({ sealers }: ChainMembers) => JSON.stringify(Object.entries(sealers).sort());
  const byList = groupedBy(
    responding.filter(({ state }) => state.nodeId in state.sealers),
    ({ state }) => listOf(state),
  );
  const agreeing = byList.get(listOf(newest))?.length ?? 0;
  return [...byList.values()].find(({ length }) => length > agreeing) ?? [];
}

/** Applies the checks of the Java SDK for a node that joins or is promoted. The chain itself does not make them. */
function whyNotReady(
  { name, id, from, to }: Change,
  consensus: Consensus,
  height: number,
): Reason | undefined {
  const node = consensus.responding.find(({ state }) => state.nodeId === id);
  if (from.role === "sealer" || to.role === "free" || !node) return undefined;
  const unconnected = unconnectedSealers(node, consensus).filter((other) => !consensus.idle.has(other));
  const highest = consensus.newest?.height ?? 0;
  if (consensus.idle.has(name)) return consensus.idle.get(name);
  if (unconnected.length > 0) return `is not connected to ${unconnected.join(", ")}`;
  if (to.role === "sealer" && consensus.external.some((other) => !node.state.peers.includes(other)))
    return "is not connected to all sealers of other owners; their firewalls must allow its address";
  // The node must have the block that added it. A removed observer still lists itself, so its list is not enough.
  const behind =
    node.state.height < Math.max(height, highest - maxBlockLag) || !node.state.observers.includes(id);
  return to.role === "sealer" && behind ? catchingUp(node.state.height, highest) : undefined;
}

/** The predicted membership changes of an update. */
export interface Simulation {
  readonly changes: readonly Change[];
  /** Why they cannot be applied. */
  readonly obstacle: string | undefined;
  /** The nodes that are neither active nor started by the update. */
  readonly inactive: readonly string[];
  /** The changes of partners' nodes that follow only if these nodes are ready by then. */
  readonly postponed?: readonly Change[];
}

/**
 * Predicts the membership changes of an update. It assumes that the update starts the nodes that are new, have no
 * container or are in a crash loop.
 * @param deployed the nodes that exist before the update
 * @param moving a node that leaves consensus first and rejoins after its move
 * @param rekeyed the nodes whose old IDs are removed first, and that then restart with new ones
 * @returns undefined if no node reports its ledger
 */
export function simulateChanges(
  deployed: Quorum,
  health: SealerHealth,
  nodes: readonly DesiredMember[],
  moving: string | undefined,
  rekeyed: readonly string[] = [],
): Simulation | undefined {
  const consensus = consensusOf(deployed, health);
  const { newest, active, responding, tolerance } = consensus;
  if (!newest) return undefined;
  const halted = !hasQuorum(consensus);
  const admission = admit(consensus, nodes, 0);
  const { desired, connected, waiting } = admission;
  const starts = ({ name, role, partner }: DesiredMember) =>
    role !== "free" &&
    !partner &&
    (name === moving ||
      rekeyed.includes(name) ||
      ["absent", "restarting"].includes(health.members[name]?.container.status ?? "absent"));
  // On a halted chain, the responding sealers are idle only until enough others have started.
  const waits = ({ name }: DesiredMember) =>
    responding.some((one) => one.name === name && (one.role !== "sealer" || halted));
  const running = new Set([...active, ...connected, ...desired.filter(waits).map(({ id }) => id)]);
  const live = new Set([...running, ...desired.filter(starts).map(({ id }) => id)]);
  const mover = desired.find(({ name, id }) => name === moving && id in newest.sealers);
  const first =
    mover && !halted && tolerance.sealers > 1
      ? [{ ...mover, ...observer, settled: false }]
      : desired.filter(({ name, role }) => rekeyed.includes(name) && role === "free");
  const leaving = planChanges(newest, first, live);
  const others = Object.entries(newest.sealers).filter(([id]) => leaving.every((change) => change.id !== id));
  const afterLeaving = {
    sealers: Object.fromEntries(others),
    observers: [
      ...newest.observers.filter((id) => leaving.every((change) => change.id !== id)),
      ...leaving.filter(({ to }) => to.role === "observer").map(({ id }) => id),
    ],
  };
  const changes = [...leaving, ...planChanges(afterLeaving, desired, live)];
  // A node moves before any other is started.
  const immobile = quorumObstacle(newest, leaving, running);
  // A node's new ID cannot be active yet.
  const isExpected = ({ id, name, role }: DesiredMember) =>
    id in newest.sealers || (role !== "free" && !rekeyed.includes(name));
  const inactive = desired.filter((node) => isExpected(node) && !(immobile ? running : live).has(node.id));
  const postponed = planChanges(
    newest,
    nodes.filter((node) => waiting.some(({ name }) => name === node.name)),
    live,
  ).filter(({ id, to }) => !changes.some((change) => change.id === id && change.to.role === to.role));
  return {
    changes,
    ...(postponed.length > 0 ? { postponed } : {}),
    obstacle:
      immobile ?? quorumObstacle(newest, changes, live) ?? weightObstacle(newest, changes, nodes, admission),
    inactive: inactive.map(({ name }) => name),
  };
}
