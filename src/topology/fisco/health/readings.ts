/** The state that a node reports at one moment. */
export interface FiscoNodeState {
  readonly nodeId: string;
  readonly version: string;
  readonly supportedVersion: string;
  readonly height: number;
  /** The PBFT view. In a healthy idle chain it increases about once a second. */
  readonly view: number;
  /** IDs of the sealers, according to this node. */
  readonly sealers: readonly string[];
  /** IDs of the connected nodes. */
  readonly peers: readonly string[];
  /** Hash of the genesis block. */
  readonly genesisHash: string;
}

/** The result of probing a node once. */
export type NodeReading =
  | {
      readonly kind: "no container";
      /** Docker's state of the container: `exited`, `restarting` …, or `absent`. */
      readonly state: string;
    }
  | { readonly kind: "silent" /** Why its JSON-RPC does not respond. */; readonly problem: string }
  | { readonly kind: "answers"; readonly answers: FiscoNodeState };

/** Readings of all nodes at one moment, by name. */
export type ChainReading = Readonly<Record<string, NodeReading>>;

/** View change timeout. Each further failure multiplies it by 1.5 (TimeManager.h). */
const viewSeconds = 3;
const growth = 1.5;

/**
 * Returns the shortest interval between two readings that guarantees progress on a healthy chain. Up to `mayFail`
 * consecutive leaders may be down, and the chain waits for each of them.
 */
export function progressWindowSeconds(mayFail: number): number {
  const waits = Array.from({ length: mayFail + 1 }, (_, cycle) => viewSeconds * growth ** cycle);
  return Math.ceil(waits.reduce((sum, wait) => sum + wait, 0)) + 1;
}
