import { type IniSection, iniText } from "./ini.js";
import type { FiscoPlan } from "./types.js";

/** Sorts node IDs for the genesis file. Before 2.9 the order was part of the genesis mark. */
function sortedNodeIds(ids: readonly string[]): string[] {
  return [...ids].sort();
}

/**
 * Renders `group.N.genesis`. It is identical on every node, and immutable once a node has started with it.
 * @param ids node IDs of the sealers, in any order
 * @param timestampMs milliseconds since 1970, stored in the state; part of the genesis block's header
 */
export function genesisFile(
  { groupId, genesis }: Pick<FiscoPlan, "groupId" | "genesis">,
  ids: readonly string[],
  timestampMs: number,
): string {
  const sealers = sortedNodeIds(ids);
  const nodes: IniSection = sealers.map((id, index) => [`node.${index}`, id]);
  return iniText({
    consensus: [
      ["consensus_type", "pbft"],
      ["max_trans_num", genesis.maxTransactions],
      ["consensus_timeout", genesis.timeoutMs / 1000],
      ["epoch_sealer_num", sealers.length],
      ["epoch_block_num", 1000],
      ...nodes,
    ],
    state: [["type", "storage"]],
    tx: [["gas_limit", genesis.gasLimit]],
    group: [
      ["id", groupId],
      ["timestamp", timestampMs],
    ],
    evm: [["enable_free_storage", false]],
  });
}
