import type { LedgerVolumes } from "../../../actions/fabric/ledger/ledger-volumes.js";
import { staleQuorums } from "../../../actions/fabric/ledger/start-check.js";
import {
  findGap,
  hasEntry,
  readNodes,
  type StoredNode,
} from "../../../actions/fabric/ledger/stored-nodes.js";
import { readChannelConfig } from "../../../protocols/fabric/blocks/read.js";
import { hasRaftLog } from "../../../protocols/fabric/consensus-traits.js";
import type { OpenVolume } from "../../../runtime/volume.js";
import { stagingDirectory } from "../../../runtime/volume-directory.js";
import { isConsenter } from "../../../topology/fabric/plan/endpoints.js";
import type { Heights } from "../../../topology/health/quorum/rules.js";

/** A requested recovery. */
export interface Recovery extends LedgerVolumes {
  /** Name of the surviving orderer. */
  readonly from: string;
  /** The channels of the stack file. */
  readonly channels: readonly string[];
}

/** The safety assessment and planned effect of a recovery. */
export interface LedgerComparison {
  /** The survivor's heights by channel. */
  readonly heights: Heights;
  /** Orderers that get a copy of the survivor's volume. */
  readonly rebuilt: readonly string[];
  readonly refused: readonly string[];
  /** Whether enough orderers to form a quorum lack blocks that a peer has. */
  readonly stale: boolean;
}

/** Compares the survivor's data with that of every other node. Changes nothing. */
export async function assess(recovery: Recovery, open: OpenVolume): Promise<LedgerComparison> {
  const { from, endpoints } = recovery;
  const peers = await readNodes("peer", recovery.peers, open);
  const orderers = await readNodes("orderer", recovery.orderers, open);
  const survivor = orderers.find(({ name }) => name === from);
  if (!survivor?.ledgers.size || (await hasEntry(survivor, stagingDirectory))) {
    const refused = [
      `${from} has no complete ledger: ${survivor?.problem ?? "name another orderer with --from"}`,
    ];
    return { heights: {}, rebuilt: [], refused, stale: false };
  }
  const others = orderers.filter((one) => one !== survivor);
  const refused = [
    ...others
      .filter(({ problem, shell }) => problem && !shell)
      .map(
        ({ name, problem }) =>
          `${name} cannot be fenced: ${problem}. See "Lost machines" in docs/recovery/lost-quorum.md`,
      ),
    ...peers
      .filter(({ problem }) => problem)
      .map(
        ({ name, problem }) =>
          `${name} may have newer blocks, but its ledger cannot be read: ${problem}. If the peer is permanently lost, pass --accept unread-ledger:${name}`,
      ),
    ...(await blocksAtRisk(survivor, { peers, others }, recovery.channels)),
  ];
  const voters = new Set<string>();
  for (const [channel, ledger] of survivor.ledgers) {
    if (!recovery.channels.includes(channel)) continue;
    const { type, consenters } = readChannelConfig(await ledger.configAt(ledger.height - 1)).ordering;
    const hasLog = await hasEntry(survivor, `etcdraft/wal/${channel}`);
    if (!hasRaftLog({ type }) || !hasLog || !isConsenter(from, endpoints[from], consenters))
      refused.push(
        `channel ${channel}: ${from} is not a Raft consenter with a write-ahead log; name another orderer with --from`,
      );
    for (const consenter of consenters) voters.add(consenter);
  }
  for (const voter of voters)
    if (!Object.entries(endpoints).some(([name, endpoint]) => isConsenter(name, endpoint, [voter])))
      refused.push(
        `the consenter at ${voter} cannot be fenced, because it is not in the stack file; add the orderer back to the stack file`,
      );
  return {
    heights: Object.fromEntries([...survivor.ledgers].map(([channel, { height }]) => [channel, height])),
    rebuilt: others.map(({ name }) => name).filter((name) => isConsenter(name, endpoints[name], [...voters])),
    refused,
    stale: (await staleQuorums(recovery, { orderers, peers }, open)).length > 0,
  };
}

/** Finds blocks that other nodes have and the survivor lacks. */
async function blocksAtRisk(
  survivor: StoredNode,
  { peers, others }: Readonly<Record<"peers" | "others", readonly StoredNode[]>>,
  channels: readonly string[],
): Promise<string[]> {
  const found: string[] = [];
  for (const node of [...peers, ...others]) {
    const isPeer = peers.includes(node);
    const remedy = isPeer
      ? 'See "A peer is ahead" in docs/recovery/lost-quorum.md'
      : `Use --from ${node.name}`;
    for (const [channel, { height }] of node.ledgers) {
      if (!survivor.ledgers.has(channel) && channels.includes(channel))
        found.push(
          `channel ${channel}: ${node.name} has blocks 0 to ${height - 1}, which ${survivor.name} lacks. ${remedy}`,
        );
      const gap = await findGap(survivor, node, channel);
      // If no peer has committed an orderer's forked blocks, they contain no acknowledged transactions.
      if (gap && (isPeer || !gap.forked)) found.push(`${gap.text}. ${remedy}`);
    }
  }
  return found;
}
