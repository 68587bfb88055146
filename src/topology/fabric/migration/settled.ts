import type { ObservedConsensus } from "./changes.js";

/** The observed state of a channel on one orderer. */
export interface ObservedOrdererChannel extends ObservedConsensus {
  readonly orderer: string;
  /** Number and hash of its newest block. */
  readonly newest: { readonly number: number; readonly hash: string };
  /** Number of its newest configuration block. */
  readonly config: number;
}

/**
 * Returns why a channel is not in the desired state on every orderer, or undefined if it is.
 *
 * A channel in maintenance must end with the same configuration block everywhere. A Raft orderer can start a migrated
 * channel only from such a block: after any other, it misreads Kafka's offsets as Raft state.
 */
export function notSettled(
  observed: readonly ObservedOrdererChannel[],
  desired: ObservedConsensus,
): string | undefined {
  const other = observed.find(({ type, state }) => type !== desired.type || state !== desired.state);
  if (other)
    return `${other.orderer} has it on ${formatConsensus(other)}, not on ${formatConsensus(desired)}`;
  if (desired.state === "normal") return undefined;
  const [first, ...rest] = observed;
  if (!first) return "no orderer has it";
  const apart = rest.find(({ newest }) => newest.hash !== first.newest.hash);
  if (apart)
    return `${first.orderer} ends with block ${first.newest.number}, ${apart.orderer} with ${
      apart.newest.number === first.newest.number ? "another one" : apart.newest.number
    }`;
  return first.newest.number === first.config
    ? undefined
    : `it ends with block ${first.newest.number}, after its configuration in block ${first.config}`;
}

function formatConsensus({ type, state }: ObservedConsensus): string {
  return `${type}, ${state === "normal" ? "open" : "in maintenance"}`;
}
