/** A block's hash does not cover which of its transactions a peer has found valid, so equal blocks do not imply equal states. */

import { common } from "@hyperledger/fabric-protos";
import { describeBlock } from "./browser/block.js";

/** One peer's copy of a channel. */
export interface PeerLedger {
  readonly name: string;
  block(number: number): Promise<Uint8Array>;
}

/**
 * Returns a block's validation codes and its commit hash, as text that can be compared. The commit hash also covers the
 * codes and the writes of all earlier blocks (Fabric, core/ledger/kvledger/kv_ledger.go, addBlockCommitHash).
 */
export function validationOf(block: Uint8Array): string {
  const { TRANSACTIONS_FILTER, COMMIT_HASH } = common.BlockMetadataIndex;
  const entries = common.Block.deserializeBinary(block).getMetadata()?.getMetadataList_asU8() ?? [];
  return [TRANSACTIONS_FILTER, COMMIT_HASH]
    .map((at) => Buffer.from(entries[at] ?? []).toString("hex"))
    .join();
}

/**
 * Describes the first transaction that two peers with the same blocks have validated differently.
 * @param last a block that both have
 * @returns undefined if they agree up to that block
 */
export async function firstDisagreement(
  [own, other]: readonly [PeerLedger, PeerLedger],
  last: number,
): Promise<string | undefined> {
  const read = (number: number) => Promise.all([own.block(number), other.block(number)]);
  const agreeAt = async (number: number) => new Set((await read(number)).map(validationOf)).size === 1;
  // Block 0 is not validated.
  if (last === 0 || (await agreeAt(last))) return undefined;
  let [agreeing, differing] = [0, last];
  // The search begins at the end, where blocks are cheapest to read.
  for (let step = 1; differing - agreeing > 1; step *= 2) {
    const number = Math.max(differing - step, Math.floor((agreeing + differing) / 2));
    if (await agreeAt(number)) agreeing = number;
    else differing = number;
  }
  const [ours = [], theirs = []] = (await read(differing)).map(
    (block) => describeBlock(block, { depth: "summary" }).transactions,
  );
  const first = ours.find(({ index, status }) => status !== theirs[index]?.status);
  return first
    ? `transaction ${first.id} in block ${differing} is ${first.status} at ${own.name}, but ${theirs[first.index]?.status} at ${other.name}`
    : `block ${differing} has written other values at ${own.name} than at ${other.name}`;
}
