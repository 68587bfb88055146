/** Reads the ledgers in a copy of a node's volume, one block file at a time. */

import { lastConfigIn } from "../../../protocols/fabric/blocks/block.js";
import { parseBlockFile, type StoredBlock } from "../../../protocols/fabric/blocks/block-file.js";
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

/**
 * Returns the hash of a block, or undefined if it is missing or damaged.
 * @throws Error if a node could not start from this ledger
 */
export async function savedBlockHash(
  volume: SavedVolume,
  channel: string,
  number: number,
): Promise<string | undefined> {
  const files = blockFilesOf(volume, channel);
  const { blocks, hasDamagedEnd } = await readEnd(volume, files);
  if (hasDamagedEnd) throw new Error("its last blocks are damaged");
  const find = async (wanted: number) =>
    blocks.find((one) => one.number === wanted) ?? (await findBlock(volume, files, wanted));
  const last = blocks.at(-1);
  // An orderer reads its configuration from that block, and a peer from its state database.
  const config = last && files[0]?.startsWith("/0/chains/") ? lastConfigIn(last.bytes()) : undefined;
  if (config !== undefined && !(await find(config)))
    throw new Error(`its configuration block ${config} is damaged`);
  return last && number <= last.number ? (await find(number))?.hash() : undefined;
}

/** The last file may hold no complete block yet. */
async function readEnd(volume: SavedVolume, files: readonly string[]) {
  for (const path of files.slice(-2).reverse()) {
    const parsed = parseBlockFile(await volume.read(path));
    if (parsed.blocks.length > 0 || parsed.hasDamagedEnd) return parsed;
  }
  return { blocks: [] };
}

/** Bisects the files, each of which is a download. */
async function findBlock(
  volume: SavedVolume,
  files: readonly string[],
  number: number,
): Promise<StoredBlock | undefined> {
  const middle = (files.length - 1) >> 1;
  const path = files[middle];
  if (path === undefined) return undefined;
  const { blocks } = parseBlockFile(await volume.read(path));
  if (number < (blocks[0]?.number ?? Number.POSITIVE_INFINITY))
    return findBlock(volume, files.slice(0, middle), number);
  return number > (blocks.at(-1)?.number ?? 0)
    ? findBlock(volume, files.slice(middle + 1), number)
    : blocks.find((one) => one.number === number);
}

/**
 * Returns a line for each channel whose blocks do not form a hash chain from block 0.
 * @param verified the files that have passed this check before, with the same content
 */
export async function verifySavedChains(
  volume: SavedVolume,
  verified: ReadonlySet<string>,
): Promise<string[]> {
  const problems: string[] = [];
  for (const channel of new Set(volume.paths.flatMap((path) => channelOf(path) ?? [])))
    await verifyChain(volume, channel, verified).catch((error: unknown) =>
      problems.push(`channel ${channel}: ${shortReason(error)}`),
    );
  return problems;
}

/** {@link parseBlockFile} checks each block's data against its header. */
async function verifyChain(volume: SavedVolume, channel: string, verified: ReadonlySet<string>) {
  const files = blockFilesOf(volume, channel);
  let next: Pick<StoredBlock, "number" | "previousHash"> | undefined = { number: 0, previousHash: "" };
  for (const [index, path] of files.entries()) {
    // Only the neighbours of a file show that it has its first and last block.
    if (files.slice(Math.max(0, index - 1), index + 2).every((one) => verified.has(one))) {
      next = undefined;
      continue;
    }
    const { blocks, hasDamagedEnd } = parseBlockFile(await volume.read(path));
    for (const { number, previousHash, hash } of blocks) {
      next ??= { number, previousHash };
      if (number !== next.number) throw new Error(`block ${next.number} is missing or damaged`);
      if (previousHash !== next.previousHash)
        throw new Error(`block ${number} does not follow block ${number - 1}`);
      next = { number: number + 1, previousHash: hash() };
    }
    if (hasDamagedEnd) throw new Error(`block ${next?.number} is missing or damaged`);
    logProgress(`  channel ${channel}: block file ${index + 1} of ${files.length} is verified`);
  }
}
