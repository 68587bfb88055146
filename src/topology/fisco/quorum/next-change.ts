import { whyDown } from "../../quorum/health.js";
import type { Quorum, UnmetCondition } from "../../quorum/rules.js";
import { type Change, type DesiredMember, planChanges, quorumObstacle, standingOf } from "../membership.js";
import { type Consensus, consensusOf, maxBlockLag, type SealerHealth } from "./consensus.js";
import { unconnectedSealers } from "./sealer.js";

/** The next membership change, or the conditions that it waits for. Both are absent when the membership is as desired. */
export interface NextChange {
  readonly unmet: readonly UnmetCondition[];
  readonly change?: Change;
  /** An active sealer to send it to. A node that is behind may lose the transaction (FISCO-BCOS issue 4277). */
  readonly sender?: string;
}

/**
 * Decides which membership change is safe now.
 * @param height the block of the previous change, which the nodes must have reached
 */
export function nextChange(
  quorum: Quorum,
  health: SealerHealth,
  desired: readonly DesiredMember[],
  height: number,
): NextChange {
  const consensus = consensusOf(quorum, health);
  const { newest, responding, active } = consensus;
  const down = quorum.members
    .filter((member) => responding.every(({ name }) => name !== member.name))
    .map((member) => ({ member: member.name, condition: whyDown(member, health) }));
  const inactive = [...down, ...[...consensus.idle].map(([member, condition]) => ({ member, condition }))];
  const blocked = (condition: string) => ({ unmet: [{ member: "chain", condition }, ...inactive] });
  if (!newest || newest.height < height) return blocked(`no node reports block ${height}`);
  const sealers = responding.filter(({ state }) => active.has(state.nodeId));
  const others = responding.filter(({ role }) => role !== "sealer").map(({ state }) => state.nodeId);
  const live = new Set([...active, ...others]);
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
  if (differing.length > 0)
    return {
      unmet: differing.map(({ name }) => ({ member: name, condition: "reports another membership" })),
    };
  if (!change) return { unmet: [] };
  // Only this change must be possible now. A node for a later one may still be starting.
  const obstacle = quorumObstacle(newest, [change], live);
  if (obstacle !== undefined) return blocked(obstacle);
  const condition = whyNotReady(change, consensus);
  if (condition !== undefined) return { unmet: [{ member: change.name, condition }] };
  const [sender] = sealers.toSorted(
    (a, b) =>
      Number(a.state.nodeId === change.id) - Number(b.state.nodeId === change.id) ||
      b.state.height - a.state.height,
  );
  return sender ? { unmet: [], change, sender: sender.name } : blocked("no sealer of this stack is active");
}

/** Applies the checks of the Java SDK for a node that joins or is promoted. The chain itself does not make them. */
function whyNotReady({ name, id, from, to }: Change, consensus: Consensus): string | undefined {
  const node = consensus.responding.find(({ state }) => state.nodeId === id);
  if (from.role === "sealer" || to.role === "free" || !node) return undefined;
  const unconnected = unconnectedSealers(node, consensus).filter((other) => !consensus.idle.has(other));
  const highest = consensus.newest?.height ?? 0;
  if (consensus.idle.has(name)) return consensus.idle.get(name);
  if (unconnected.length > 0) return `is not connected to ${unconnected.join(", ")}`;
  // A node that does not list itself as an observer has not synchronised the block that added it.
  const behind = highest - node.state.height > maxBlockLag || !node.state.observers.includes(id);
  return to.role === "sealer" && behind
    ? `is catching up: height ${node.state.height} of ${highest}`
    : undefined;
}
