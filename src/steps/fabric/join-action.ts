import type { Refusal } from "./actions.js";

/** An orderer that has not joined a channel, and the channel's state on the other orderers. */
export interface MissingOrderer {
  readonly name: string;
  /** Whether the channel configuration lists it as a consenter with its current keys. */
  readonly listed: boolean;
  /** The channel's height on each orderer; 0 for those that have not joined. */
  readonly heights: readonly number[];
  /** `founded`: all of the channel's original orderers have served it. */
  readonly channel: "new" | "founded";
}

/**
 * Decides whether an orderer may join a channel and replicate its blocks. A consenter that lost its ledger must not:
 * the other consenters rely on its acknowledgements (hyperledger/fabric#3639). With new keys it is a new consenter.
 */
export function ordererJoin({
  name,
  listed,
  heights,
  channel,
}: MissingOrderer): { readonly action: "join" } | Refusal {
  const highest = Math.max(0, ...heights);
  if (channel === "founded" && highest === 0)
    return {
      action: "refuse",
      reason: `no orderer has the channel's blocks any more, so ${name} cannot replicate them. A backup that is older than a peer's ledger would fork the chain: see docs/guides/recover-quorum.md`,
    };
  if (listed && (channel === "founded" || highest > 1))
    return {
      action: "refuse",
      reason: `${name} is a consenter and has lost the channel's blocks. It must not rejoin with its existing keys: run ./consortium replace ${name} --with-data`,
    };
  return { action: "join" };
}
