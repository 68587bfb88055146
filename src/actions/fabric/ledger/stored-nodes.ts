import type { StoredBlock } from "../../../protocols/fabric/blocks/block-file.js";
import { isSignedByOrderer } from "../../../protocols/fabric/blocks/block-signature.js";
import { shortReason } from "../../../runtime/exchange.js";
import { logWarning } from "../../../runtime/scope.js";
import type { OpenVolume, ServiceVolume, VolumeShell } from "../../../runtime/volume.js";
import { isLogged, StoredLedger } from "./stored-ledger.js";

/** A node's on-disk state. */
export interface StoredNode {
  readonly name: string;
  /** The node's ledgers by channel. Empty when the volume is missing or unreadable. */
  readonly ledgers: ReadonlyMap<string, StoredLedger>;
  /** Undefined when the volume is missing or unreachable. */
  readonly shell: VolumeShell | undefined;
  /** The reason why the node's ledgers could not be read. */
  readonly problem?: string;
}

const chainsDirectory = { orderer: "chains", peer: "ledgersData/chains/chains" };

/**
 * Reads the nodes' ledgers in parallel. Never throws. Read the peers before the orderers: otherwise, blocks that are
 * committed between the two reads make the peers appear to be ahead.
 */
export async function readNodes(
  role: keyof typeof chainsDirectory,
  volumes: readonly ServiceVolume[],
  open: OpenVolume,
): Promise<StoredNode[]> {
  const nodes = await Promise.all(
    volumes.map(async (volume): Promise<StoredNode> => {
      const { name } = volume;
      let shell: VolumeShell | undefined;
      try {
        shell = await open(volume);
        return {
          name,
          shell,
          ledgers: shell ? await StoredLedger.openAll(name, shell, chainsDirectory[role]) : new Map(),
        };
      } catch (error) {
        return { name, shell, ledgers: new Map(), problem: shortReason(error) };
      }
    }),
  );
  for (const [channel, ledger] of nodes.flatMap(({ ledgers }) => [...ledgers]))
    ledger.copies = nodes
      .flatMap(({ ledgers }) => ledgers.get(channel) ?? [])
      .filter((one) => one !== ledger);
  return nodes;
}

/** Checks whether a file or directory exists in a node's volume. */
export async function hasEntry({ shell }: StoredNode, name: string): Promise<boolean> {
  return shell !== undefined && (await shell(`[ ! -e ${name} ] || echo yes`)).length > 0;
}

/** Blocks that another node has and an orderer lacks. */
export interface Gap {
  /** Whether the orderer has different blocks under the same numbers. */
  readonly forked: boolean;
  /** The other node's last block. */
  readonly last: StoredBlock;
  /** A description that names both nodes and the blocks. */
  readonly text: string;
}

/**
 * Returns the blocks that another node has and the orderer lacks, if both nodes are in the channel.
 *
 * A block in the write-ahead log counts as present: after a crash, followers may have acknowledged blocks that are not
 * in their ledgers yet. A block without a valid orderer signature is ignored, so that a peer with a forged block cannot
 * prevent the orderers from starting.
 */
export async function findGap(
  orderer: StoredNode,
  other: StoredNode,
  channel: string,
): Promise<Gap | undefined> {
  const own = orderer.ledgers.get(channel);
  const theirs = other.ledgers.get(channel);
  if (!own || !theirs || !orderer.shell) return undefined;
  const shared = Math.min(own.height, theirs.height) - 1;
  const forked = (await own.hashAt(shared)) !== (await theirs.hashAt(shared));
  if (!forked && own.height >= theirs.height) return undefined;
  const last = await theirs.block(theirs.height - 1);
  if (!forked && (await isLogged(orderer.shell, `*/wal/${channel}/*.wal`, last))) return undefined;
  const evidence = await theirs.block(forked ? shared : own.height);
  if (!isSignedByOrderer(evidence.bytes(), await own.configAt(shared))) {
    logWarning(
      `ignoring ${other.name}: no orderer signed its block ${evidence.number} of channel ${channel}`,
    );
    return undefined;
  }
  const text = forked
    ? `block ${shared} of ${other.name} differs from that of ${orderer.name}`
    : `${other.name} has blocks ${own.height} to ${last.number}, which ${orderer.name} lacks`;
  return { forked, last, text: `channel ${channel}: ${text}` };
}
