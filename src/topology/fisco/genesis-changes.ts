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
export function compareFiscoGenesis(founded: FiscoGenesisSettings, desired: DesiredFiscoGenesis): Finding[] {
  return [
    ...compareScalars(founded, desired),
    ...Object.entries(founded.nodes).flatMap(([name, was]) => {
      const is = desired.nodes[name];
      return is ? changedNodeFindings(name, was, is) : [removedNodeFinding(name, was)];
    }),
    ...Object.entries(desired.nodes)
      .filter(([name]) => founded.nodes[name] === undefined)
      .map(([name, { agency }]) => addedNodeFinding(name, agency, Object.keys(founded.nodes))),
  ];
}

type Frozen = Omit<FiscoGenesisSettings, "nodes">;

/** Compares the immutable scalar settings. */
function compareScalars(founded: FiscoGenesisSettings, desired: DesiredFiscoGenesis): Finding[] {
  const rows = [
    {
      path: "fisco.version",
      of: ({ version }: Frozen) => version,
      why: "supported_version determines how transactions are executed and stored",
      byHand:
        "node upgrades are not supported yet. To upgrade manually, replace the image on one node at a time and keep supported_version unchanged",
    },
    {
      path: "fisco.chainId",
      of: ({ chainId }: Frozen) => String(chainId),
      why: "the chain ID is part of every transaction's signature",
      byHand: "a different ID requires a new chain",
    },
    {
      path: "fisco.groupId",
      of: ({ groupId }: Frozen) => String(groupId),
      why: genesisReason,
      byHand: "a different group is a separate ledger",
    },
    {
      path: "fisco.genesis.maxTransactions",
      of: ({ genesis }: Frozen) => String(genesis.maxTransactions),
      why: genesisReason,
      byHand: "to change it on a running chain, run setSystemConfigByKey tx_count_limit in the console",
    },
    {
      path: "fisco.genesis.gasLimit",
      of: ({ genesis }: Frozen) => String(genesis.gasLimit),
      why: genesisReason,
      byHand: "to change it on a running chain, run setSystemConfigByKey tx_gas_limit in the console",
    },
    {
      path: "fisco.genesis.timeout",
      of: ({ genesis }: Frozen) => `${genesis.timeoutMs / 1000}s`,
      why: genesisReason,
      byHand: "to change it on a running chain, run setSystemConfigByKey consensus_timeout in the console",
    },
  ];
  return rows
    .filter(({ of }) => of(founded) !== of(desired))
    .map(({ path, of, why, byHand }) =>
      refuse(
        path,
        `cannot change on a running chain: ${why}`,
        of(desired),
        of(founded),
        `revert to: ${of(founded)}; ${byHand}`,
      ),
    );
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
  if (was.agency !== is.agency)
    findings.push(
      refuse(
        path,
        `node ${name} cannot change agencies, because its current agency signed its certificate`,
        is.agency,
        was.agency,
        back,
      ),
    );
  if (was.server !== is.server)
    findings.push(
      refuse(
        `${path}.server`,
        `node ${name} cannot move to another server, because its data would stay behind`,
        is.server,
        was.server,
        `${back}. To move the node manually, stop it and move its volume; never run both instances at once`,
      ),
    );
  if (is.id !== undefined && was.id !== is.id)
    findings.push(
      refuse(
        path,
        `the key of node ${name} differs from the one in the genesis block`,
        is.id,
        was.id,
        "restore the state from a backup, because the key exists only in the state and on the node",
      ),
    );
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
