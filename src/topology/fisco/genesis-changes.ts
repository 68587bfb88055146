import type { Finding, RuleDescription } from "../../config/findings.js";
import { currentGenesisSettings, type GenesisRules } from "../genesis-settings.js";
import { byName } from "../names.js";
import {
  type DesiredFiscoGenesis,
  desiredFiscoGenesis,
  type FiscoGenesisSettings,
  type GenesisNode,
} from "./genesis-record.js";

/** Rejects changes that are incompatible with a running chain's data. */
export const fiscoGenesisRule = {
  id: "fisco-founded",
  severity: "error",
  holds: "the genesis settings of a running chain must not change",
  source:
    "FISCO-BCOS libledger/LedgerParam.cpp: a node verifies its genesis settings at every start; project rule",
} as const satisfies RuleDescription;

const genesisReason =
  "the value is part of the genesis block, and a node does not start if that block changes";

/** Returns the conflicts between the desired and the recorded genesis settings. */
export function compareFiscoGenesis(recorded: FiscoGenesisSettings, desired: DesiredFiscoGenesis): Finding[] {
  return [
    ...compareScalars(recorded, desired),
    ...Object.entries(recorded.nodes).flatMap(([name, was]) => {
      const is = desired.nodes[name];
      return is ? changedNodeFindings(name, was, is) : [removedNodeFinding(name, was)];
    }),
    ...Object.entries(desired.nodes)
      .filter(([name]) => recorded.nodes[name] === undefined)
      .map(([name, { agency }]) => addedNodeFinding(name, agency, Object.keys(recorded.nodes))),
  ];
}

/** Compares the immutable scalar settings. */
function compareScalars(recorded: FiscoGenesisSettings, desired: DesiredFiscoGenesis): Finding[] {
  const inConsole = (key: string) =>
    `to change it on a running chain, run setSystemConfigByKey ${key} in the console`;
  const compare = (
    key: string,
    read: (of: DesiredFiscoGenesis) => string | number,
    workaround: string,
    why = genesisReason,
  ) => {
    const [was, is] = [String(read(recorded)), String(read(desired))];
    const message = `cannot change on a running chain: ${why}`;
    return was === is ? [] : refuse(`fisco.${key}`, message, is, was, `revert to: ${was}; ${workaround}`);
  };
  return [
    compare(
      "version",
      ({ version }) => version,
      "node upgrades are not supported yet. To upgrade manually, replace the image on one node at a time and keep supported_version unchanged",
      "supported_version determines how transactions are executed and stored",
    ),
    compare(
      "chainId",
      ({ chainId }) => chainId,
      "a different ID requires a new chain",
      "the chain ID is part of every transaction's signature",
    ),
    compare("groupId", ({ groupId }) => groupId, "a different group is a separate ledger"),
    compare("genesis.maxTransactions", ({ genesis }) => genesis.maxTransactions, inConsole("tx_count_limit")),
    compare("genesis.gasLimit", ({ genesis }) => genesis.gasLimit, inConsole("tx_gas_limit")),
    compare(
      "genesis.timeout",
      ({ genesis }) => `${genesis.timeoutMs / 1000}s`,
      inConsole("consensus_timeout"),
    ),
  ].flat();
}

const pathOf = (agency: string, name: string) => `fisco.agencies.${agency}.nodes.${name}`;

const show = ({ agency, server, id }: GenesisNode) => `agency ${agency}, on ${server}, id ${id.slice(0, 8)}…`;

function removedNodeFinding(name: string, was: GenesisNode): Finding {
  return refuse(
    pathOf(was.agency, name),
    `node ${name} of the running chain is missing from the stack file; it would still count as a sealer`,
    "absent",
    show(was),
    "restore the node, because removing a node is not supported yet. To remove it manually, check that the remaining nodes form a quorum, run removeNode in the console, wait for a block, then stop the node",
  );
}

function addedNodeFinding(name: string, agency: string, known: readonly string[]): Finding {
  return refuse(
    pathOf(agency, name),
    "adding a node to a running chain is not supported yet",
    name,
    [...known].sort(byName).join(", "),
    "remove the node from the stack file. To add it manually, start it with the chain's genesis block, run addObserver in the console, wait until it has synchronised, then run addSealer",
  );
}

function changedNodeFindings(
  name: string,
  was: GenesisNode,
  is: DesiredFiscoGenesis["nodes"][string],
): Finding[] {
  const path = pathOf(is.agency, name);
  const back = `revert to: ${show(was)}`;
  const findings: Finding[] = [];
  if (was.agency !== is.agency) {
    const message = `node ${name} cannot change agencies, because its current agency signed its certificate`;
    findings.push(refuse(path, message, is.agency, was.agency, back));
  }
  if (was.server !== is.server) {
    const message = `node ${name} cannot move to another server, because its data would stay behind`;
    const remedy = `${back}. To move the node manually, stop it and move its volume; never run both instances at once`;
    findings.push(refuse(`${path}.server`, message, is.server, was.server, remedy));
  }
  if (is.id !== undefined && was.id !== is.id) {
    const message = `the key of node ${name} differs from the one in the genesis block`;
    const remedy =
      "restore the state from a backup, because the key exists only in the state and on the node";
    findings.push(refuse(path, message, is.id, was.id, remedy));
  }
  return findings;
}

function refuse(path: string, message: string, found: string, allowed: string, remedy: string): Finding {
  const { id: rule, severity } = fiscoGenesisRule;
  return { path, rule, severity, message, found, allowed, remedy };
}

/** Reads and compares the genesis settings of FISCO BCOS chains. */
export const fiscoGenesisSettings: GenesisRules<FiscoGenesisSettings, DesiredFiscoGenesis> = {
  of: ({ networks: { fisco } }) => fisco && desiredFiscoGenesis(fisco),
  compare: (recorded, desired) => compareFiscoGenesis(currentGenesisSettings(recorded), desired),
};
