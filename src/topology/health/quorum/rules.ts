import type { Condition, Reason } from "../../../runtime/condition.js";
import type { ContainerState } from "../../../runtime/docker/container-state.js";
import type { Contract, Fault } from "../../plan/model/channel.js";
import type { PlannedService } from "../../plan/model/service.js";

/** A quorum member. */
export interface Member {
  readonly name: string;
  /** Its numeric ID, such as Kafka's `broker.id`. */
  readonly id?: number;
  /** Set if one of the member's keys was revoked. Members with the new CRL may reject it until it is replaced. */
  readonly rekeyed?: true;
  /** The hash of the member's planned container spec, if the gate received it. */
  readonly spec?: string;
}

/** A quorum, with its members in replacement order. */
export interface Quorum {
  readonly members: readonly Member[];
  /** Minimum number of in-sync replicas, if members replicate. Default: 1. */
  readonly minInSync?: number;
  /** Set if other owners have members too. They are not in `members`, and are not probed. */
  readonly shared?: true;
}

/** Block heights by ledger: a channel, or `group 1` of a chain. */
export type Heights = Readonly<Record<string, number>>;

/** The probe result for one member, common to all quorum types. */
export interface MemberProbeResult {
  readonly container: ContainerState;
  /** The reason the last probe failed. */
  readonly problem?: string;
  /** Set while it rebuilds its databases from its own blocks. The text changes as long as that progresses. */
  readonly replay?: Reason;
  /** Set if the member runs, but the probe failed before it reached the member, e.g. without a client certificate. */
  readonly unprobed?: true;
  /** Set if its process runs, and neither answers nor refuses the probe. */
  readonly hangs?: true;
  /** When its certificate expired (ISO 8601), if it has by its server's clock. New connections fail. */
  readonly expired?: string;
  /** When its certificate becomes valid (ISO 8601), if its server's clock is earlier. New connections fail. */
  readonly validFrom?: string;
  /** Whether it runs with a revoked certificate. Absent if it never had one, or if that is unknown. */
  readonly isRevoked?: boolean;
  /** Why its disk accepts no write. Absent if it does, or if it was not probed. */
  readonly writeFailure?: string;
  /** Heights of its ledgers. Absent if it has none. */
  readonly heights?: Heights;
}

/** The observed state of a quorum's members by name, with the rules that evaluate it. */
export interface Health<A extends MemberProbeResult = MemberProbeResult> {
  readonly rules: QuorumRules<A>;
  readonly members: Readonly<Record<string, A>>;
}

/** A condition that does not hold yet. */
export interface UnmetCondition extends Condition {
  /** The member that does not meet it. */
  readonly member: string;
  /** Whether only the operator can meet it, which shortens the wait. */
  readonly needsAction?: boolean;
  /** Set if it follows from the other conditions and gives advice, which is shown only if the wait fails. */
  readonly isAdvice?: boolean;
}

/** The impact on a quorum while some members are down. */
export interface Loss {
  /** The reason the members cannot be stopped. */
  readonly refused?: string;
  /** The remedy. Default: restore the members that are down. */
  readonly remedy?: string;
  /** Unavoidable interruptions, because the quorum is too small to tolerate a member being down. */
  readonly warnings: readonly string[];
}

/** The remaining fault tolerance of a quorum. */
export interface Tolerance {
  /** How many more members may fail, whichever they are. Negative if the quorum is lost. */
  readonly failures: number;
  /** The counts behind that, e.g. `2 of 3 orderers are active in channel mychannel`. */
  readonly reason: string;
}

/** Returns the lowest tolerance, or the first of those that are equal. */
export function lowest(first: Tolerance, ...others: readonly Tolerance[]): Tolerance {
  return others.reduce((low, one) => (one.failures < low.failures ? one : low), first);
}

/** One step of a simulated rolling restart. */
export interface RestartSimulation<A extends MemberProbeResult = MemberProbeResult> {
  readonly quorum: Quorum;
  readonly health: Health<A>;
  /** Members that are up at this step. */
  readonly up: ReadonlySet<string>;
  /** Members that respond but do not participate in consensus, with the reason. */
  readonly idle: ReadonlyMap<string, Reason>;
}

/**
 * The rules of one quorum type, as pure functions of the probe results.
 * @typeParam A the probe result for one member
 */
export interface QuorumRules<A extends MemberProbeResult = MemberProbeResult> {
  /** The member type, e.g. `kafka`. Quorums in the plan reference their rules by it. */
  readonly kind: string;
  /** Display name of the members, e.g. `ZooKeeper servers`. */
  readonly members: string;
  /** Short description of when a member counts as recovered. */
  readonly backWhen: string;
  /** A sentence that explains where an empty member gets its data. The operator must confirm it. */
  readonly refill: string;
  /**
   * Restrictions on a member that lost its data. Default: only the operator's confirmation is required.
   * - `never starts empty`: the member cannot start with empty volumes, even with confirmation. `refill` describes the
   *   alternative.
   * - `rejoin`: the member gets new keys and regains its vote only at the end of the update that
   *   recreates it. A majority must still have their data, and no other member may change in that update. A backup
   *   cannot be used, because it lacks the acknowledgements that the member sent after the backup was taken.
   */
  readonly afterLoss?: "never starts empty" | "rejoin";
  /** Set if an empty member reads its data from another quorum. Default: from the other members. */
  readonly refillsExternally?: true;
  /** Returns how many of `size` members may start with empty volumes even if the rest lack a quorum. Default: 0. */
  maxEmpty?(size: number): number;
  /** Returns a member's non-ledger data that no other live member has, e.g. `partition mychannel-0`. */
  unreplicated?(quorum: Quorum, member: Member, health: Health<A>): readonly string[];
  /** Returns the command that rebuilds a lost majority from one member. */
  recovery?(survivor: string): string;
  /**
   * Set if new members come after all existing ones, both in the member list and in a rollout:
   * - The list is append-only: no member can be removed, and a new member must have the highest ID.
   * - A new member starts only after the existing ones were updated, because they must resolve its host name.
   */
  readonly newMembersLast?: true;
  /** Set if `pulumi up` replaces the leader last, as each election interrupts the service. Default: planned order. */
  readonly leaderLast?: true;
  /**
   * Set if a member can catch up before the others have reconnected to it, and no probe shows that. It counts as
   * recovered once it has caught up again after this many milliseconds.
   */
  readonly reconnectMs?: number;
  /** Overrides how a backup saves the members of its role. */
  readonly backup?: "one member";
  /** Returns the ledgers in which a live member is not yet a voter. Absent if voting is not per ledger. */
  voteless?(member: Member, health: Health<A>): readonly string[];
  /** Prefix for ledger names in messages, e.g. `channel `. Absent if members have no ledgers. */
  readonly ledger?: string;
  /** Display name of the leader. Default: leader. */
  readonly leaderTitle?: string;
  /** Checks whether a running member participates in the quorum. */
  serves(member: Member, health: Health<A>): boolean;
  /** Returns why a running member does not participate, if known. */
  notReadyReason?(member: Member, health: Health<A>): string | undefined;
  /** Returns the leader, if any. */
  leader?(quorum: Quorum, health: Health<A>): string | undefined;
  /** Returns the members that respond but do not participate in consensus, with the reason. */
  idle?(quorum: Quorum, health: Health<A>): ReadonlyMap<string, Reason>;
  /** Returns the live members that are missing from at least one of their channels or partitions. */
  degraded?(quorum: Quorum, health: Health<A>): readonly string[];
  /**
   * Returns how many more members may fail. Absent if the members do not need each other.
   * @param channel the only channel to consider. Default: all
   */
  tolerance?(quorum: Quorum, health: Health<A>, channel?: string): Tolerance;
  /** Returns why a channel loses transactions although its quorum holds. */
  orderingFault?(channel: string, health: Health<A>): string | undefined;
  /** Returns why a live member does not serve a channel. */
  channelFault?(member: Member, channel: string, health: Health<A>): Fault | undefined;
  /** Returns why a live member does not serve a smart contract. */
  contractFault?(member: Member, contract: Contract, health: Health<A>): Fault | undefined;
  /** Returns how many other nodes of a channel a live member has discovered, including those of other owners. */
  discovered?(member: Member, channel: string, health: Health<A>): number | undefined;
  /** Checks whether a live member should receive the new blocks of a ledger that it has. Default: true. */
  receivesBlocks?(member: Member, ledger: string, quorum: Quorum, health: Health<A>): boolean;
  /** Returns the impact of stopping these live members. */
  lossWithout(unreachable: readonly string[], simulation: RestartSimulation<A>): Loss;
  /**
   * Returns the unmet conditions for removing member `name`. `health` includes that member if it is up.
   */
  obstaclesToRemoval?(quorum: Quorum, name: string, health: Health<A>): readonly UnmetCondition[];
  /** Returns the impact of stopping services that the members depend on, such as chaincodes. */
  lossWithoutDependants?(
    stopping: readonly PlannedService[],
    quorum: Quorum,
    health: Health<A>,
  ): readonly string[];
  /** Returns the unmet conditions for a live member to be in sync. @param target required heights, by ledger */
  unmetMemberConditions(
    quorum: Quorum,
    member: Member,
    health: Health<A>,
    target: Heights,
  ): readonly UnmetCondition[];
  /** Returns the unmet conditions for a quorum whose members are all up, e.g. out-of-sync replicas. */
  unmetSyncConditions(quorum: Quorum, health: Health<A>): readonly UnmetCondition[];
  /** Returns the role of a live member in one word. Default: `serving`. */
  part?(member: Member, quorum: Quorum, health: Health<A>): string;
  /** Returns how long to keep probing for evidence that the members work, in milliseconds. Default: 0. */
  probeTimeoutMs?(quorum: Quorum, health: Health<A>): number;
  /** Checks whether members can be verified only after all have been updated. The last gate then verifies them all. */
  verifiedTogether?(quorum: Quorum, health: Health<A>): boolean;
}

/** No impact. */
export const noLoss: Loss = { warnings: [] };

/** Returns an impact that prevents stopping the members. */
export function refusal(reason: string): Loss {
  return { refused: reason, warnings: [] };
}

/** Returns the warning for a quorum that is unavailable whenever one member is down. */
export function interruption(size: number, what: string): Loss {
  const interrupted =
    size === 1
      ? "there is only one member, so the service is unavailable while it is down"
      : `${size} ${what} have no fault tolerance: the service is unavailable while one is down`;
  return { warnings: [interrupted] };
}

/** Returns the members that stay up at this step of the simulation. */
export function remainingMembers(
  { quorum, up }: Pick<RestartSimulation, "quorum" | "up">,
  unreachable: readonly string[],
): string[] {
  return quorum.members.map(({ name }) => name).filter((name) => !unreachable.includes(name) && up.has(name));
}
