import { faultTolerance, sum } from "../../../../protocols/fisco/fault-tolerance.js";
import type { FiscoNodeState } from "../../../../protocols/fisco/readings.js";
import type { HeightsByService } from "../../../health/heights.js";
import type { PartnerNode } from "../../plan/types.js";
import { shortId } from "./consensus.js";

/** A node's state before a start. If `height` is absent, `problem` gives the reason. */
export interface StoredHeight {
  readonly name: string;
  readonly container: string;
  readonly server: string;
  readonly running: boolean;
  readonly height?: number;
  readonly id?: string;
  /**
   * Weights by ID, from which the node computes its quorum: those in its own ledger, or in its genesis file if its
   * volume is empty.
   */
  readonly sealers?: Readonly<Record<string, number>>;
  /** IDs of the observers in its own ledger. */
  readonly observers?: readonly string[];
  /** Whether the node's volume is empty or does not exist. */
  readonly empty?: true;
  readonly problem?: string;
}

/** The result of planning a start of nodes while no quorum is running. */
export interface StartPlan {
  /** The reason that the nodes must not start, with the remedy. */
  readonly refused?: string;
  /** Nodes that must first fetch the blocks up to `height`. They are too few to seal a block. */
  readonly sync?: { readonly source: string; readonly targets: readonly string[]; readonly height: number };
}

/**
 * Plans a start that cannot fork the chain. A node does not sign a block number that it has committed, so no fork is
 * possible while the nodes without the newest block are not a quorum according to any node's list of sealers.
 * @param recorded heights at hibernation
 * @param owners with several, the other owners' nodes cannot be read. Up to f of their weight may lack a committed block
 */
export function planStart(
  nodes: readonly StoredHeight[],
  stack: string,
  recorded: HeightsByService = {},
  owners: "one" | "several" = "one",
): StartPlan {
  const refusal = (reason: string, details: readonly string[], next: string): StartPlan => ({
    refused: [
      `The nodes were not started: ${reason}.`,
      ...details.map((line) => `  ${line}`),
      `Next: ${next}`,
    ].join("\n"),
  });
  const lists = nodes.flatMap(({ sealers }) => (sealers ? [sealers] : []));
  const weightIn = (list: Readonly<Record<string, number>>, { id = "" }: StoredHeight) => list[id] ?? 0;
  const couldSeal = (group: readonly StoredHeight[]) =>
    lists.some((list) => {
      const { needed, weight, mayFail } = faultTolerance(Object.values(list));
      const weightOf = (some: readonly StoredHeight[]) => sum(some.map((node) => weightIn(list, node)));
      const foreign = owners === "one" ? 0 : Math.min(mayFail, weight - weightOf(nodes));
      return needed > 0 && weightOf(group) + foreign >= needed;
    });
  const unreadable = nodes.filter(({ height }) => height === undefined);
  const problems = unreadable.map(({ name, problem }) => `${name}: ${problem}`);
  const intact = nodes.filter(({ running, height, empty }) => !running && height !== undefined && !empty);
  // A running node can be stale, because Docker also starts containers on a machine restored from a snapshot.
  // One unreadable node is safe if the quorum needs it. Two such nodes might have voted out the other sealers.
  if (unreadable.length > (couldSeal(nodes) ? 0 : 1))
    return refusal(
      "a node that cannot be read may have newer blocks than the others",
      problems,
      [
        "fix these problems and run the command again. Alternatively, and only if no other node was restored from a backup, start them manually:",
        ...intact.map(({ server, container }) => `  on ${server}: docker start ${container}`),
      ].join("\n"),
    );

  const empty = nodes.filter((node) => node.empty);
  if (owners === "several" && couldSeal(empty))
    return refusal(
      "too many nodes have no data, and they would fork the chain that other owners have",
      empty.map(({ name }) => `${name}: its volume is empty`),
      "copy the newest ledger of any owner into their volumes and run the command again; see docs/guides/partners-fisco.md.",
    );

  const newest = Math.max(0, ...nodes.map(({ height = 0 }) => height));
  const before = Math.max(0, ...nodes.flatMap(({ name }) => Object.values(recorded[name] ?? {})));
  if (newest < before && unreadable.length < nodes.length)
    return refusal(
      "their data is older than the hibernation",
      [`the current height is ${newest}, but the height at hibernation was ${before}`, ...problems],
      unreadable.length > 0
        ? "restore access to the nodes that cannot be read, which may have the later blocks, and run the command again."
        : `if you restored a backup and accept losing the later blocks: npx consortium network wake --accept lower-heights --stack ${stack}`,
    );

  const runningFirst = nodes.toSorted((a, b) => Number(b.running) - Number(a.running));
  const source = runningFirst.find(({ height }) => height === newest);
  const behind = runningFirst.filter(({ height = newest }) => height < newest);
  if (!source || !couldSeal(behind)) return {};
  const targets: StoredHeight[] = [];
  const remaining = () => behind.filter((node) => !targets.includes(node));
  // A removed node stops synchronising, so current sealers are preferred.
  const isSealer = (node: StoredHeight) => Number(weightIn(source.sealers ?? {}, node) > 0);
  for (const node of behind.toSorted((a, b) => isSealer(b) - isSealer(a)))
    if (!node.empty && couldSeal(remaining()) && lists.some((list) => weightIn(list, node) > 0))
      targets.push(node);
  if (couldSeal(remaining()))
    return refusal(
      `too many nodes have no data, and they would fork the chain of ${source.name}`,
      empty.map(({ name }) => `${name}: its volume is empty`),
      "restore a backup of any age into their volumes and run the command again; see docs/recovery/fisco.md.",
    );
  const online = behind.filter((node) => node.running || targets.includes(node));
  if (couldSeal(online) && online.some(({ running }) => !running))
    return refusal(
      `the nodes with stale ledgers could seal a block before they have synchronised with ${source.name}`,
      behind.map(({ name, height }) => `${name}: height ${height} of ${newest}`),
      `copy the data volume of ${source.name} to these nodes and run the command again; see docs/recovery/fisco.md.`,
    );
  return { sync: { source: source.name, targets: targets.map(({ name }) => name), height: newest } };
}

/**
 * Returns the node that fetches the partners' blocks before a founder's nodes start. A running node adds no weight to those
 * that could seal a stale block, and the lightest adds the least.
 */
export function nodeToCompare(nodes: readonly StoredHeight[]): StoredHeight | undefined {
  const weightOf = ({ id = "", sealers }: StoredHeight) => sealers?.[id] ?? 0;
  return nodes
    .filter(({ height, empty }) => height !== undefined && !empty)
    .toSorted(
      (a, b) =>
        Number(b.running) - Number(a.running) ||
        (b.height ?? 0) - (a.height ?? 0) ||
        weightOf(a) - weightOf(b),
    )[0];
}

/** A node that may have blocks that the stack's nodes lack. */
export type ForeignNode = Pick<PartnerNode, "name" | "id">;

/** Returns the partners' nodes, and the chain's nodes that the stack file no longer lists. Free nodes receive no blocks. */
export function foreignNodes(
  own: readonly StoredHeight[],
  partners: readonly Pick<PartnerNode, "name" | "id" | "role">[],
): ForeignNode[] {
  const { sealers = {}, observers = [] } = nodeToCompare(own) ?? {};
  const registered = [...Object.keys(sealers), ...observers];
  // The ID of an unreadable node is unknown, so it could be any of them.
  const unlisted = own.every(({ id }) => id !== undefined)
    ? registered.filter((id) => [...own, ...partners].every((node) => node.id !== id))
    : [];
  return [
    ...partners.filter(({ id, role }) => role !== "free" || registered.includes(id)),
    ...unlisted.map((id) => ({ id, name: `node ${shortId(id)}, which is not in the stack file` })),
  ];
}

/** Compares a node's ledger with those that other nodes have announced to it. */
export function compareLedgers(
  {
    height,
    peerHeights = {},
    peerHashes = {},
  }: Pick<FiscoNodeState, "height" | "peerHeights" | "peerHashes">,
  others: readonly ForeignNode[],
) {
  const tips = others.flatMap(({ name, id }) => {
    const announced = peerHeights[id];
    return announced === undefined ? [] : [{ name, height: announced, hash: peerHashes[id] }];
  });
  return {
    /** The nodes that are not connected. */
    unreachable: others.filter(({ id }) => peerHeights[id] === undefined),
    /** The latest blocks that the node lacks. */
    ahead: tips.filter((tip) => tip.height > height),
    /** The latest blocks whose hashes must be in the node's ledger. Block 0 was compared on connecting. */
    reached: tips.filter((tip) => tip.height > 0 && tip.height <= height && tip.hash !== undefined),
  };
}
