import type { FaultTolerance } from "../../../../protocols/fisco/fault-tolerance.js";
import { faultTolerance, sum } from "../../../../protocols/fisco/fault-tolerance.js";
import type { ChainMembers, FiscoNodeState } from "../../../../protocols/fisco/readings.js";
import type { Standing } from "../../../../protocols/fisco/transactions.js";
import { type Condition, conditionOf, type Reason } from "../../../../runtime/condition.js";
import { isUp } from "../../../health/quorum/health.js";
import type { Health, Heights, MemberProbeResult, Quorum } from "../../../health/quorum/rules.js";
import { groupedBy } from "../../../plan/services-on.js";
import { standingOf } from "../../changes/membership.js";

/** The result of probing a node by JSON-RPC. */
export interface SealerResponse extends MemberProbeResult {
  /** Height of its group's chain, under a key such as `group 1`. */
  readonly heights: Heights;
  /** The first and the last reading since the node started responding, and the seconds between them. */
  readonly readings?: {
    readonly first: FiscoNodeState;
    readonly last: FiscoNodeState;
    readonly seconds: number;
  };
}

/** The observed state of a chain's nodes. */
export type SealerHealth = Health<SealerResponse>;

/** A member that responds, with its role and weight according to the newest ledger. */
export interface RespondingNode extends Standing {
  readonly name: string;
  readonly state: FiscoNodeState;
}

/** The state of consensus, according to one probe. */
export interface Consensus {
  /** The state of the member with the highest block. Undefined if no member reports its ledger. */
  readonly newest: FiscoNodeState | undefined;
  /** The registered nodes according to `newest`. Falls back to the planned members, with their names as IDs. */
  readonly chain: ChainMembers;
  readonly tolerance: FaultTolerance;
  /** The height of the chain. It exceeds that of `newest` if other owners' sealers are ahead of all members. */
  readonly highest: number;
  readonly responding: readonly RespondingNode[];
  /** Members that respond but cannot take part in consensus although they should, with the reason. */
  readonly idle: ReadonlyMap<string, Reason>;
  /** The idle members whose view the other sealers cannot adopt. Only a restart resets a view. */
  readonly ahead: readonly string[];
  /** IDs of the sealers that take part in consensus, including `external`. */
  readonly active: ReadonlySet<string>;
  /**
   * IDs of the sealers that are not members, such as those of other owners, and that are connected to all active
   * members and in sync. They are assumed to be active.
   */
  readonly external: readonly string[];
  /** The weights of the remaining sealers, in ascending order. They include the members that do not respond. */
  readonly missing: readonly number[];
}

/**
 * Maximum lag in blocks. A node further behind does not take part in consensus until it catches up. The Java SDK
 * applies the same limit before it adds a sealer.
 */
export const maxBlockLag = 10;

/** Maximum lead in views. The timeout starts at 3 s and grows by half per view, so the others need 40 s for this many. */
const maxViewLead = 5;

/** Container states in which a node has no P2P connections. */
const disconnectedStates = ["absent", "created", "exited", "dead", "restarting"];

/**
 * Determines which nodes take part in consensus. Responding is not enough: a member must be a sealer, have the chain's
 * genesis block, be connected to enough weight for a quorum, and have caught up.
 */
export function consensusOf({ members }: Pick<Quorum, "members">, health: SealerHealth): Consensus {
  const states = members.flatMap((member) => {
    const state = health.members[member.name]?.readings?.last;
    return state && isUp(member, health) ? [{ name: member.name, state }] : [];
  });
  const newest = newestOf(states.map(({ state }) => state));
  const chain = newest ?? {
    sealers: Object.fromEntries(members.map(({ name }) => [name, 1])),
    observers: [],
  };
  const tolerance = faultTolerance(Object.values(chain.sealers));
  const weightOf = (id: string) => chain.sealers[id] ?? 0;
  const responding = states.map((one) => ({ ...one, ...standingOf(chain, one.state.nodeId) }));
  const highest = Math.max(
    newest?.height ?? 0,
    confirmedHeight(newest?.peerHeights ?? {}, weightOf, tolerance),
  );
  const idle = new Map<string, Reason>();
  for (const { name, state, role } of responding) {
    const { nodeId, peers, height, genesisHash = newest?.genesisHash } = state;
    const reached = sum([...new Set([nodeId, ...peers])].map(weightOf));
    const duplicate = responding.find((other) => other.state.nodeId === nodeId)?.name;
    if (duplicate !== name) idle.set(name, `has the same ID as ${duplicate}`);
    else if (genesisHash !== newest?.genesisHash)
      idle.set(
        name,
        `has genesis block ${shortId(genesisHash ?? "")}, but the other nodes have ${shortId(newest?.genesisHash ?? "")}`,
      );
    else if (role !== "sealer" || !newest) continue;
    else if (reached < tolerance.needed)
      idle.set(
        name,
        `is connected to too few sealers: weight ${reached} with its own, ${tolerance.needed} required`,
      );
    else if (highest - height > maxBlockLag) idle.set(name, catchingUp(height, highest));
  }
  const isWorking = ({ name, role }: RespondingNode) => role === "sealer" && !idle.has(name);
  const ahead = aheadInView(responding.filter(isWorking), weightOf, tolerance);
  for (const name of ahead)
    idle.set(
      name,
      `has a higher view than the restarted sealers can adopt; run npx consortium service restart ${name}`,
    );
  const working = responding.filter(isWorking);
  const others = Object.keys(chain.sealers)
    .filter((id) => responding.every(({ state }) => state.nodeId !== id))
    .sort((a, b) => weightOf(b) - weightOf(a));
  // A frozen member stays connected, and its ID is unknown, so it may be any of these sealers. Assume the heaviest.
  const frozen = members.filter(
    ({ name }) =>
      responding.every((one) => one.name !== name) &&
      !disconnectedStates.includes(health.members[name]?.container.status ?? "absent"),
  );
  const reaches = ({ state, role }: RespondingNode, id: string) =>
    role === "free"
      ? state.gatewayPeers?.includes(id)
      : state.peers.includes(id) && highest - (state.peerHeights?.[id] ?? highest) <= maxBlockLag;
  // A stack that has joined a chain may have no active sealer of its own.
  const isReached = (id: string) =>
    working.length > 0
      ? working.every((one) => reaches(one, id))
      : responding.some((one) => reaches(one, id));
  const external = others.filter(isReached).slice(frozen.length);
  return {
    newest,
    chain,
    tolerance,
    highest,
    responding,
    idle,
    ahead,
    external,
    active: new Set([...working.map(({ state }) => state.nodeId), ...external]),
    missing: others
      .filter((id) => !external.includes(id))
      .map(weightOf)
      .reverse(),
  };
}

/** Returns the height that more than the tolerated weight has announced, so that no faulty node can raise it. */
function confirmedHeight(
  announced: Readonly<Record<string, number>>,
  weightOf: (id: string) => number,
  { mayFail }: FaultTolerance,
): number {
  const peers = Object.entries(announced);
  const weightAt = (height: number) => sum(peers.map(([id, other]) => (other >= height ? weightOf(id) : 0)));
  return Math.max(0, ...Object.values(announced).filter((height) => weightAt(height) > mayFail));
}

/**
 * Returns the 3.x sealers that the others cannot follow after they restarted. A node starts at view 0,
 * never returns to a lower view, and adopts a higher one only from more than the tolerated weight.
 */
function aheadInView(
  sealers: readonly RespondingNode[],
  weightOf: (id: string) => number,
  { mayFail }: FaultTolerance,
): string[] {
  // While no view is agreed, each timeout makes a sealer ask for the next one.
  const halted = sealers.every(({ state }) => state.viewChange !== "none");
  const viewOf = ({ state }: RespondingNode) => state.view + (halted ? (state.timeouts ?? 0) : 0);
  return sealers
    .filter((node) => {
      const { nodeId, peers, viewChange, height } = node.state;
      // A slow server is read later. A running chain has then gained more blocks than views.
      const behind = sealers.filter(
        (other) => viewOf(node) - viewOf(other) > maxViewLead + Math.max(0, height - other.state.height),
      );
      const level = [...new Set([nodeId, ...peers])].filter((id) =>
        behind.every(({ state }) => state.nodeId !== id),
      );
      return viewChange !== undefined && sum(level.map(weightOf)) <= mayFail;
    })
    .map(({ name }) => name);
}

/** Checks whether the sealers that take part in consensus can commit a block. */
export function hasQuorum({ active, chain, tolerance }: Consensus): boolean {
  return sum([...active].map((id) => chain.sealers[id] ?? 0)) >= tolerance.needed;
}

/** Returns the highest state among those with the most common genesis block. The others belong to another chain. */
function newestOf(states: readonly FiscoNodeState[]): FiscoNodeState | undefined {
  // The sort is stable, so the longer chain wins a tie.
  const withLedger = states
    .filter(({ genesisHash }) => genesisHash !== undefined)
    .sort((a, b) => b.height - a.height);
  const chains = [...groupedBy(withLedger, ({ genesisHash }) => genesisHash ?? "").values()];
  return chains.sort((a, b) => b.length - a.length)[0]?.[0];
}

/** Abbreviates a node ID or hash. */
export function shortId(id: string): string {
  return `${id.slice(0, 8)}…`;
}

export const catchingUp = (at: number, of: number): Condition => conditionOf("is catching up: ", { at, of });
