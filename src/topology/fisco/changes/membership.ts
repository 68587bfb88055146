import { faultTolerance, sum } from "../../../protocols/fisco/fault-tolerance.js";
import type { ChainMembers } from "../../../protocols/fisco/readings.js";
import type { Change, Standing } from "../../../protocols/fisco/transactions.js";

/** A node of the stack with its desired role and weight. A node that was removed from the stack file is `free`. */
export interface DesiredMember extends Standing {
  readonly name: string;
  readonly id: string;
  /**
   * Set if the stack file has not changed the node since the last completed update. Its role on the chain is then left
   * as it is, so that an unrelated update never undoes a removal in the console.
   */
  readonly settled?: boolean;
  /** The agency, if the node belongs to another owner. */
  readonly partner?: string;
}

export const observer: Standing = { role: "observer", weight: 0 };
export const free: Standing = { role: "free", weight: 0 };

/** Returns a node's role and weight on the chain. */
export function standingOf({ sealers, observers }: ChainMembers, id: string): Standing {
  const weight = sealers[id];
  if (weight !== undefined) return { role: "sealer", weight };
  return observers.includes(id) ? observer : free;
}

/** Formats a role and weight, e.g. `sealer (weight 2)`. The default weight is omitted. */
export function standingText({ role, weight }: Standing): string {
  return weight > 1 ? `${role} (weight ${weight})` : role;
}

/** Formats a change, e.g. `node4: observer → sealer`. */
export function changeText({ name, from, to }: Change): string {
  return `${name}: ${standingText(from)} → ${standingText(to)}`;
}

/**
 * Returns the transactions that give the nodes their desired roles and weights. Other nodes of the chain are left
 * unchanged. A free node becomes an observer before it becomes a sealer, so that it synchronises without a vote.
 *
 * With active weight L and inactive weight D, a quorum exists if L > 2D. Each change shifts L - 2D by a fixed amount,
 * so applying the largest gains first keeps the quorum at every step if any order does.
 * @param active IDs of the nodes that take part in consensus, or will once they are sealers
 */
export function planChanges(
  chain: ChainMembers,
  desired: readonly DesiredMember[],
  active: ReadonlySet<string>,
): Change[] {
  const gain = ({ id, from, to }: Change) => (to.weight - from.weight) * (active.has(id) ? 1 : -2);
  return desired
    .filter(({ settled }) => !settled)
    .map(({ name, id, role, weight }) => ({ name, id, from: standingOf(chain, id), to: { role, weight } }))
    .filter(({ from, to }) => from.role !== to.role || from.weight !== to.weight)
    .sort((a, b) => gain(b) - gain(a))
    .flatMap((change) =>
      change.from.role === "free" && change.to.role === "sealer"
        ? [
            { ...change, to: observer },
            { ...change, from: observer },
          ]
        : change,
    );
}

/**
 * Simulates changes in order, and returns why they cannot be applied. Returns undefined if a quorum is active before
 * and after each one.
 * @param active as in {@link planChanges}
 */
export function quorumObstacle(
  { sealers }: Pick<ChainMembers, "sealers">,
  changes: readonly Change[],
  active: ReadonlySet<string>,
): string | undefined {
  const weights = { ...sealers };
  const shortfall = () => {
    const { needed, weight } = faultTolerance(Object.values(weights));
    const have = sum([...active].map((id) => weights[id] ?? 0));
    if (weight === 0) return "no sealer";
    return have < needed
      ? `an active weight of ${have} out of ${weight}, but ${needed} is required`
      : undefined;
  };
  const initial = changes.length > 0 ? shortfall() : undefined;
  if (initial) return `the chain cannot commit transactions: it has ${initial}`;
  for (const change of changes) {
    if (!active.has(change.id) && change.from.role !== "sealer" && change.to.role !== "free")
      return `"${changeText(change)}" requires ${change.name} to be running`;
    weights[change.id] = change.to.weight;
    const after = shortfall();
    if (after) return `"${changeText(change)}" would leave the chain with ${after}`;
  }
  return undefined;
}
