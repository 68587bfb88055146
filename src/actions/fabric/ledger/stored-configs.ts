import type { common } from "@hyperledger/fabric-protos";
import { configOf } from "../../../protocols/fabric/blocks/block.js";
import { shortReason } from "../../../runtime/exchange.js";
import type { OpenVolume } from "../../../runtime/volume.js";
import type { FabricPlan } from "../../../topology/fabric/plan/types.js";
import type { LedgerVolumes } from "./ledger-volumes.js";
import { readNodes, type StoredNode } from "./stored-nodes.js";

export type StoredNodes = Readonly<Record<"orderers" | "peers", readonly StoredNode[]>>;

/** Reads the ledgers of all nodes, the peers' first. */
export async function readAllNodes(volumes: Pick<LedgerVolumes, "orderers" | "peers">, open: OpenVolume) {
  const peers = await readNodes("peer", volumes.peers, open);
  return { peers, orderers: await readNodes("orderer", volumes.orderers, open) };
}

/** Returns the ledger of a channel that has the most blocks. */
export const longestLedger = (channel: string, nodes: readonly StoredNode[]) =>
  nodes.flatMap(({ ledgers }) => ledgers.get(channel) ?? []).sort((a, b) => b.height - a.height)[0];

/** Returns the configuration in the longest ledger of a channel. @throws Error if it cannot be read */
export async function newestConfig(channel: string, nodes: readonly StoredNode[]) {
  const ledger = longestLedger(channel, nodes);
  return ledger && configOf(await ledger.configAt(ledger.height - 1)).root;
}

/**
 * Returns each channel's configuration. A node may lag, so a majority of the orderers must have been read: one of them
 * has every committed block. Only the peers show a channel that other owners order.
 * @param nodes those that were selected. If they cannot show a channel, it is omitted
 * @returns also the channels whose configuration is unknown, each with the reason
 */
export async function currentConfigs({ channels, ordering }: FabricPlan, { orderers, peers }: StoredNodes) {
  const configs = new Map<string, common.ConfigGroup>();
  const unread = new Map<string, string>();
  const all = [...orderers, ...peers];
  const majority = Math.floor(Object.keys(ordering.endpoints).length / 2) + 1;
  const stored = orderers.flatMap(({ ledgers }) => [...ledgers.keys()]);
  for (const channel of new Set([...channels.map(({ name }) => name), ...stored])) {
    const planned = channels.find(({ name }) => name === channel);
    const witnesses = planned?.invitation
      ? peers.filter(({ name }) => planned.peers.includes(name))
      : orderers;
    const needed = planned?.invitation ? 1 : majority;
    if (witnesses.length < needed) continue;
    if (witnesses.filter(({ ledgers }) => ledgers.has(channel)).length < needed) {
      if (witnesses.some(({ problem }) => problem)) unread.set(channel, "too few of its nodes could be read");
      continue;
    }
    try {
      const root = await newestConfig(channel, all);
      if (root) configs.set(channel, root);
    } catch (error) {
      unread.set(channel, `its configuration could not be read: ${shortReason(error)}`);
    }
  }
  return { configs, unread };
}
