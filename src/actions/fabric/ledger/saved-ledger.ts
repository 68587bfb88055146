/** Reads the ledgers in a copy of a node's volume, one block file at a time. */

import { blocksInFile } from "../../../protocols/fabric/blocks/block-file.js";
import { shortReason } from "../../../runtime/exchange.js";
import { logProgress } from "../../../runtime/scope.js";

interface SavedVolume {
  readonly paths: readonly string[];
  read(path: string): Promise<Buffer>;
}

const channelOf = (path: string) =>
  /^\/0\/(?:ledgersData\/chains\/)?chains\/([^/]+)\/blockfile_\d+$/.exec(path)?.[1];

/** @throws Error if one is missing */
function blockFilesOf({ paths }: SavedVolume, channel: string): string[] {
  const files = paths.filter((path) => channelOf(path) === channel).sort();
  if (files.some((path, index) => Number(path.split("_").at(-1)) !== index))
    throw new Error("a block file is missing");
  return files;
}

/** Returns the hash of a block. Reads the block files from the last one back to that block. */
export async function savedBlockHash(
  volume: SavedVolume,
  channel: string,
  number: number,
): Promise<string | undefined> {
  for (const path of blockFilesOf(volume, channel).reverse()) {
    const block = blocksInFile(await volume.read(path)).findLast((one) => one.number <= number);
    if (block) return block.number === number ? block.hash() : undefined;
  }
  return undefined;
}

/** Returns a line for each channel whose blocks do not form a hash chain from block 0. */
export async function verifySavedChains(volume: SavedVolume): Promise<string[]> {
  const problems: string[] = [];
  for (const channel of new Set(volume.paths.flatMap((path) => channelOf(path) ?? [])))
    await verifyChain(volume, channel).catch((error: unknown) =>
      problems.push(`channel ${channel}: ${shortReason(error)}`),
    );
  return problems;
}

/** {@link blocksInFile} checks each block's data against its header. */
async function verifyChain(volume: SavedVolume, channel: string): Promise<void> {
  const files = blockFilesOf(volume, channel);
  let height = 0;
  let lastHash = "";
  for (const [index, path] of files.entries()) {
    for (const { number, previousHash, hash } of blocksInFile(await volume.read(path))) {
      if (number !== height) throw new Error(`block ${height} is missing or corrupt`);
      if (previousHash !== lastHash) throw new Error(`block ${number} does not follow block ${number - 1}`);
      height += 1;
      lastHash = hash();
    }
    logProgress(`  channel ${channel}: ${height} blocks are verified (file ${index + 1} of ${files.length})`);
  }
}
