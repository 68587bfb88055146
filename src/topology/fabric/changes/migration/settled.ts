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
 * In maintenance mode, the same configuration block must be the last block on every orderer. If the last block is not a
 * configuration block, a Raft orderer that starts the migrated channel misreads Kafka's offsets as Raft state.
 */
export function notSettled(
  observed: readonly ObservedOrdererChannel[],
  desired: ObservedConsensus,
): string | undefined {
  const other = observed.find(({ type, state }) => type !== desired.type || state !== desired.state);
  if (other)
    return `${other.orderer} reports the channel as (${formatConsensus(other)}), expected (${formatConsensus(desired)})`;
  if (desired.state === "normal") return undefined;
  const [first, ...rest] = observed;
  if (!first) return "no orderer has the channel";
  const apart = rest.find(({ newest }) => newest.hash !== first.newest.hash);
  if (apart)
    return `${first.orderer} ends with block ${first.newest.number}, but ${apart.orderer} ends with ${
      apart.newest.number === first.newest.number
        ? "a different block of that number"
        : `block ${apart.newest.number}`
    }`;
  return first.newest.number === first.config
    ? undefined
    : `the channel ends with block ${first.newest.number}, not with configuration block ${first.config}`;
}

function formatConsensus({ type, state }: ObservedConsensus): string {
  return `${type}, ${state === "normal" ? "open" : "in maintenance"}`;
}
