import type { ContainerState } from "../../hosts/docker/container-state.js";
import type { PlannedService } from "../model/service.js";

/** A member as the rules know it. */
export interface Member {
  readonly name: string;
  /** The number by which the members know it, such as Kafka's `broker.id`. */
  readonly id?: number;
  /** One of its keys was revoked. Until it is replaced, members that already have the CRL may reject it. */
  readonly rekeyed?: true;
  /** Hash of its planned container, where a gate is given it. */
  readonly spec?: string;
}

/** A quorum as the rules know it: its members in the order in which they are replaced. */
export interface Quorum {
  readonly members: readonly Member[];
  /** Copies that must stay in sync, where members copy to each other. Default 1. */
  readonly minInSync?: number;
}

/** Block heights by ledger: a channel, or `group 1` of a chain. */
export type Heights = Readonly<Record<string, number>>;

/** What one look at a member reports, for every kind of quorum. */
export interface Answer {
  readonly container: ContainerState;
  /** Why the service could not be read at the last look. */
  readonly problem?: string;
  /** When its certificate expired, ISO 8601. It then counts as down: nobody can open a new connection to it. */
  readonly expired?: string;
  /** Heights of its ledgers. Absent when it keeps none. */
  readonly heights?: Heights;
}

/** A quorum's members by name, as seen at one time, with the rules to judge them by. */
export interface Health<A extends Answer = Answer> {
  readonly rules: QuorumRules<A>;
  readonly members: Readonly<Record<string, A>>;
}

/** A condition that does not hold yet. */
export interface Unmet {
  /** The member that does not meet it. */
  readonly member: string;
  /** Condition and what was seen instead. */
  readonly condition: string;
}

/** What a quorum loses while some members are away. */
export interface Loss {
  /** Why the members cannot be spared. */
  readonly refused?: string;
  /** What to do about that. Default: bring back the members that are down. */
  readonly remedy?: string;
  /** Interruptions that cannot be avoided, because the quorum is too small to spare a member. */
  readonly warnings: readonly string[];
}

/** One moment of a simulated walk through a quorum, whose members go down and come back one after the other. */
export interface Walk<A extends Answer = Answer> {
  readonly quorum: Quorum;
  readonly health: Health<A>;
  /** Members that are up at this moment. */
  readonly up: ReadonlySet<string>;
  /** Members that answer but do not take part in consensus, with the reason. */
  readonly idle: ReadonlyMap<string, string>;
}

/**
 * The rules of one kind of quorum. Pure: they judge only by what the members answered.
 * @typeParam A what one look at a member reports
 */
export interface QuorumRules<A extends Answer = Answer> {
  /** What the members are, e.g. `kafka`. A quorum in the plan names its rules by this. */
  readonly kind: string;
  /** What messages call them, e.g. `ZooKeeper servers`. */
  readonly members: string;
  /** When a member counts as back, in a few words. */
  readonly backWhen: string;
  /** Where a member that starts empty gets its data from: a sentence for the operator, who must accept it. */
  readonly refill: string;
  /**
   * What limits a member that lost its data. Default: nothing but the operator's word.
   * - `never starts empty`: nobody can accept it; `refill` says what to do instead.
   * - `let in by the others`: it gets new keys, and has a vote again only at the end of the run that makes it. A majority
   *   must have its data, no other member may change in that run, and a backup is of no use: it lacks what the member
   *   confirmed later.
   */
  readonly afterLoss?: "never starts empty" | "let in by the others";
  /** An empty member reads its data from another quorum. Default: from the other members. */
  readonly refillsExternally?: true;
  /** How many of `size` members may start empty together and copy from the rest, also while the rest has no quorum. Default 0. */
  maxEmpty?(size: number): number;
  /** Data of a member, besides ledgers, that no other member that is up has, e.g. `partition mychannel-0`. */
  unreplicated?(quorum: Quorum, member: Member, health: Health<A>): readonly string[];
  /** The command that rebuilds a lost majority from one member. Absent when there is none. */
  recovery?(survivor: string): string;
  /** No member may leave, and a further one has a higher id than all others. Default: members come and go. */
  readonly onlyGrows?: true;
  /** `pulumi up` replaces the leader last, because each election stops the service. Default: the planned order. */
  readonly leaderLast?: true;
  /** Ledgers in which the others have a vote and a member that is up has none. Absent where nobody votes by ledger. */
  voteless?(member: Member, health: Health<A>): readonly string[];
  /** Written before a ledger's name, e.g. `channel `. Absent when members keep no ledgers. */
  readonly ledger?: string;
  /** How messages call the member that leads. Default: leader. */
  readonly leaderTitle?: string;
  /** Whether a member whose container runs takes part in the quorum. */
  serves(member: Member, health: Health<A>): boolean;
  /** Why a member whose container runs does not take part, if its answer shows why. */
  trouble?(member: Member, health: Health<A>): string | undefined;
  /** The member that leads. Undefined when none does. */
  leader?(quorum: Quorum, health: Health<A>): string | undefined;
  /** Members that answer but do not take part in consensus, with the reason: nobody would miss them. */
  idle?(quorum: Quorum, health: Health<A>): ReadonlyMap<string, string>;
  /** Members that are up and missing from at least one of their channels or partitions. */
  degraded?(quorum: Quorum, health: Health<A>): readonly string[];
  /** What the quorum loses while these members, which are up now, are away. */
  lossWithout(away: readonly string[], walk: Walk<A>): Loss;
  /** What the remaining members must take over before `name` is removed. `health` includes `name` if it is up. */
  obstaclesToRemoval?(quorum: Quorum, name: string, health: Health<A>): readonly Unmet[];
  /** What it loses if these services stop, where some work for its members, such as chaincodes. */
  lossWithoutGuests?(
    stopping: readonly PlannedService[],
    quorum: Quorum,
    health: Health<A>,
  ): readonly string[];
  /** What keeps a member that is up from counting as back. @param target heights that it must reach, by ledger */
  notBack(quorum: Quorum, member: Member, health: Health<A>, target: Heights): readonly Unmet[];
  /** What keeps a quorum whose members are all up from being whole, e.g. copies that are not in sync. */
  notWhole(quorum: Quorum, health: Health<A>): readonly Unmet[];
  /** What a member that is up does in its quorum, in one word. Default: serves. */
  part?(member: Member, quorum: Quorum, health: Health<A>): string;
  /**
   * How long to go on looking until the members have shown that they work, in milliseconds. Default 0: they have shown
   * it.
   */
  patienceMs?(quorum: Quorum, health: Health<A>): number;
  /** True if no member can be proved while other members are still to change: the last member then proves all. */
  provedTogether?(quorum: Quorum, health: Health<A>): boolean;
}

/** Nothing is lost. */
export const noLoss: Loss = { warnings: [] };

/** A loss for which the members cannot be spared. */
export function refusal(reason: string): Loss {
  return { refused: reason, warnings: [] };
}

/** A quorum of this size is interrupted whenever a member is away. */
export function interruption(size: number, what: string): Loss {
  const interrupted =
    size === 1
      ? "there is only one, so the service is interrupted while it is away"
      : `${size} ${what} cannot miss one: the service is interrupted while one is away`;
  return { warnings: [interrupted] };
}

/** Members that are up at this moment of the walk and are not among those that go away. */
export function left({ quorum, up }: Pick<Walk, "quorum" | "up">, away: readonly string[]): string[] {
  return quorum.members.map(({ name }) => name).filter((name) => !away.includes(name) && up.has(name));
}
