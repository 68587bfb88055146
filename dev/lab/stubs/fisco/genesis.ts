import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import { type Ini, parseIni } from "./ini.js";
import type { GenesisBlock } from "./ledger.js";
import { shortNodeId } from "./log.js";
import {
  flag,
  integerInRange,
  nodeId,
  numbered,
  oneOf,
  optional,
  required,
  requireSettings,
  type Settings,
  setting,
} from "./settings.js";

/** Keys of group.N.genesis. The stub does not support upstream's other consensus and state types. */
const settings: Settings = {
  consensus: {
    consensus_type: required(oneOf("pbft")),
    max_trans_num: required(integerInRange(1)),
    consensus_timeout: required(integerInRange(3)),
    epoch_sealer_num: optional(integerInRange(1)),
    epoch_block_num: optional(integerInRange(1)),
    "node.N": optional(nodeId),
  },
  state: { type: required(oneOf("storage")) },
  tx: { gas_limit: required(integerInRange(1)) },
  group: { id: required(integerInRange(1, 32767)), timestamp: required(integerInRange(1)) },
  evm: { enable_free_storage: optional(flag) },
};

/** A group's genesis block, as defined by its file. The timestamp is part of the hash, but not of the marker. */
export interface Genesis extends GenesisBlock {
  readonly groupId: number;
  /** Sorted sealer ids. A node's index is its position in this list. */
  readonly sealers: readonly string[];
  readonly maxTransactions: number;
}

/** Parses group.N.genesis. @throws Error with one finding per line */
export function parseGenesis(name: string, file: string): Genesis {
  const ini = parseIni(name, file);
  requireSettings(name, ini, settings);
  const sealers = numbered(ini, "consensus", "node");
  if (sealers.length === 0) throw new Error(`${name}: [consensus] has no node.0`);
  const twice = sealers.find((id, index) => sealers.indexOf(id) !== index);
  if (twice !== undefined) throw new Error(`${name}: [consensus] lists node ${shortNodeId(twice)} twice`);
  const groupId = Number(setting(ini, "group", "id"));
  if (name !== `group.${groupId}.genesis`)
    throw new Error(`${name}: [group] id=${groupId} does not match the file name`);
  const mark = genesisMarker(ini, [...sealers].sort());
  return {
    groupId,
    sealers: [...sealers].sort(),
    maxTransactions: Number(setting(ini, "consensus", "max_trans_num")),
    mark,
    hash: `0x${sha256(`${mark} ${setting(ini, "group", "timestamp")}`)}`,
  };
}

/** Joins the immutable settings: group, nodes, consensus, state, EVM flags and limits (libledger). */
function genesisMarker(ini: Ini, sealers: readonly string[]): string {
  return [
    setting(ini, "group", "id"),
    sealers.join(","),
    setting(ini, "consensus", "consensus_type"),
    setting(ini, "state", "type"),
    setting(ini, "evm", "enable_free_storage", "false"),
    setting(ini, "consensus", "max_trans_num"),
    setting(ini, "tx", "gas_limit"),
    setting(ini, "consensus", "consensus_timeout"),
  ].join("-");
}
