import type { Refusal } from "./actions.js";

/** An orderer that has not joined a channel, and what the others say. */
export interface MissingOrderer {
  readonly name: string;
  /** Whether the channel's configuration names it as a consenter, with the keys that it has now. */
  readonly listed: boolean;
  /** Blocks that the orderers have of the channel; 0 for those that have not joined. */
  readonly heights: readonly number[];
  /** `founded`: all orderers that the channel had then have served it. */
  readonly channel: "new" | "founded";
}

/**
 * Whether an orderer may join a channel now. It copies the blocks that the others have. A consenter that has lost them must
 * not: the others count on what it has confirmed (hyperledger/fabric#3639). With new keys it is another one.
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
      reason: `no orderer has the channel's blocks any more, so ${name} has nobody to copy them from. A backup that is older than a peer's ledger would fork the chain: see docs/guides/recover-quorum.md`,
    };
  if (listed && (channel === "founded" || highest > 1))
    return {
      action: "refuse",
      reason: `${name} is a consenter and has lost the channel's blocks. It must not begin again with the keys that the others know: run ./consortium replace ${name} --with-data`,
    };
  return { action: "join" };
}
