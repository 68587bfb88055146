import { isUp } from "../../quorum/health.js";
import type { Health, Heights, MemberProbeResult, Quorum } from "../../quorum/rules.js";
import { faultTolerance } from "../fault-tolerance.js";
import { maxBlockLag } from "../health/evaluate.js";
import type { FiscoNodeState } from "../health/readings.js";
import type { FaultTolerance } from "../types.js";

/** The result of probing a sealer by JSON-RPC. The optional fields are absent while it does not respond. */
export interface SealerResponse extends MemberProbeResult {
  /** Height of its group's chain, under the key `group 1`. */
  readonly heights: Heights;
  /** Number of other sealers that it is connected to. */
  readonly connected?: number;
  /** Whether the block height or the PBFT view advanced between two readings. In an idle chain only the view does. */
  readonly moving?: boolean;
  /** The first and the last complete reading. */
  readonly readings?: { readonly first: FiscoNodeState; readonly last: FiscoNodeState };
}

/** The observed state of a chain's sealers. */
export type SealerHealth = Health<SealerResponse>;

/** The members that take part in consensus, according to one probe. */
export interface Consensus {
  /**
   * Based on the sealer list of the member with the highest block, which transactions may have changed. Falls back to
   * the plan's members.
   */
  readonly tolerance: FaultTolerance;
  /** Members that count as sealers: those in the chain's sealer list, and those that do not respond. */
  readonly sealing: ReadonlySet<string>;
  /** Members that respond but do not take part in consensus, with the reason. Stopping them has no effect. */
  readonly idle: ReadonlyMap<string, string>;
  /** Number of external sealers that are connected to an active member. They are assumed to be active. */
  readonly externalSealers: number;
}

/**
 * Determines which members take part in consensus. Responding is not enough: a member must be a sealer, be connected
 * to enough sealers for a quorum, and have caught up with the other sealers.
 */
export function consensusOf({ members }: Quorum, health: SealerHealth): Consensus {
  const responding = members.filter((member) => isUp(member, health)).map(({ name }) => name);
  const heightOf = (name: string) => Math.max(0, ...Object.values(health.members[name]?.heights ?? {}));
  const lastReading = (name: string): FiscoNodeState | undefined => health.members[name]?.readings?.last;
  const highest = Math.max(0, ...responding.map(heightOf));
  const sealers = responding
    .filter((name) => heightOf(name) === highest)
    .map((name) => lastReading(name)?.sealers)
    .find((list) => list !== undefined);
  const tolerance = faultTolerance(sealers?.length ?? members.length);
  const sealing = new Set(
    members
      .map(({ name }) => name)
      .filter((name) => {
        const id = lastReading(name)?.nodeId;
        return sealers === undefined || id === undefined || sealers.includes(id);
      }),
  );
  const idle = new Map<string, string>();
  for (const name of responding) {
    const connected = health.members[name]?.connected ?? 0;
    const height = heightOf(name);
    if (!sealing.has(name)) idle.set(name, "is not among the chain's sealers");
    else if (connected < tolerance.needed - 1)
      idle.set(name, `is connected to ${connected} other sealers, ${tolerance.needed - 1} required`);
    else if (highest - height > maxBlockLag) idle.set(name, `has height ${height} of ${highest}`);
  }
  const known = responding.map((name) => lastReading(name)?.nodeId);
  const connectedIds = responding
    .filter((name) => !idle.has(name))
    .flatMap((name) => lastReading(name)?.peers ?? []);
  const unknown = sealers?.filter((id) => !known.includes(id) && connectedIds.includes(id)) ?? [];
  // An unrecognised sealer may be a member that does not respond, because that member's ID is unknown.
  const externalSealers = Math.max(0, unknown.length - (members.length - responding.length));
  return { tolerance, sealing, idle, externalSealers };
}
