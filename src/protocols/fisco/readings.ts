import { faultsTolerated } from "./fault-tolerance.js";

/** The registered nodes of a chain, according to one node's ledger. */
export interface ChainMembers {
  /** Weights by node ID. */
  readonly sealers: Readonly<Record<string, number>>;
  readonly observers: readonly string[];
}

/** The state that a node reports at one moment. */
export interface FiscoNodeState extends ChainMembers {
  readonly nodeId: string;
  /** The version of the binary. */
  readonly version: string;
  /** 2.9: the node's `supported_version`. */
  readonly supportedVersion?: string;
  readonly group: string;
  readonly height: number;
  /** The PBFT view. In a healthy idle chain, it increases about once a second in 2.9 and is constant in 3.x. */
  readonly view: number;
  /** 3.x: whether the node is in a view change, and whether transactions are waiting for it to end. */
  readonly viewChange?: "none" | "idle" | "blocking";
  /** 3.x: the timeouts since the node last entered a view (`changeCycle`), at most 10. */
  readonly timeouts?: number;
  /** IDs of the connected nodes. */
  readonly peers: readonly string[];
  /** 3.x: the heights that those nodes have announced, by ID. */
  readonly peerHeights?: Readonly<Record<string, number>>;
  /** 3.x: the hashes of the blocks at those heights, by ID. */
  readonly peerHashes?: Readonly<Record<string, string | undefined>>;
  /** 3.x: also includes the connected nodes that do not synchronise with this one, as applies to a free node. */
  readonly gatewayPeers?: readonly string[];
  /** Hash of the genesis block. Absent for a free 2.9 node, which reports nothing about its ledger. */
  readonly genesisHash?: string;
}

/**
 * Checks whether a sealer made progress between two readings, or had nothing to do. An idle chain creates no blocks, so
 * only its view advances in 2.9. In 3.x, even a healthy node can remain in a view change until it next leads.
 */
export function madeProgress(first: FiscoNodeState, last: FiscoNodeState): boolean {
  if (first.height !== last.height) return true;
  return last.viewChange === undefined ? first.view !== last.view : last.viewChange !== "blocking";
}

/** View change timeout. Each further failure multiplies it by 1.5 (TimeManager.h). */
const viewSeconds = 3;
const growth = 1.5;

/**
 * Returns the shortest interval between two readings that guarantees progress on a healthy chain of this many sealers.
 * Up to f consecutive leaders may be down, and the chain waits for each of them.
 */
export function progressWindowSeconds(sealers: number): number {
  const length = faultsTolerated(sealers) + 1;
  const waits = Array.from({ length }, (_, cycle) => viewSeconds * growth ** cycle);
  return Math.ceil(waits.reduce((sum, wait) => sum + wait, 0)) + 1;
}
