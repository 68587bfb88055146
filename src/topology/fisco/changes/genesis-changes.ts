import type { Finding, RuleDescription } from "../../../config/findings.js";
import { isAir } from "../../../protocols/fisco/release.js";
import { currentGenesisSettings, type GenesisRules } from "../../changes/genesis-settings.js";
import type { FiscoPlan } from "../plan/types.js";
import {
  type DesiredFiscoGenesis,
  desiredFiscoGenesis,
  type FiscoGenesisSettings,
} from "./genesis-record.js";

/** Rejects changes that are incompatible with a running chain's data. */
export const fiscoGenesisRule = {
  id: "fisco-genesis-setting",
  severity: "error",
  holds: "the genesis settings of a running chain must not change",
  source:
    "FISCO-BCOS libledger/LedgerParam.cpp: a node verifies its genesis settings at every start; project rule",
} as const satisfies RuleDescription;

const genesisReason =
  "the value is part of the genesis block, and a node does not start if that block changes";

/** Returns the conflicts between the desired and the recorded genesis settings. */
export function compareFiscoGenesis(recorded: FiscoGenesisSettings, desired: DesiredFiscoGenesis): Finding[] {
  const onChain = (key: string) => `to change it on a running chain, set fisco.systemConfig.${key}`;
  const compare = (
    key: string,
    read: (of: DesiredFiscoGenesis) => unknown,
    workaround: string,
    why = genesisReason,
  ) => {
    const was = String(read(recorded));
    const is = String(read(desired));
    const message = `cannot change on a running chain: ${why}`;
    return was === is ? [] : refuse(`fisco.${key}`, message, is, was, `revert to: ${was}; ${workaround}`);
  };
  const newChain = "a different value requires a new chain";
  const version = (of: DesiredFiscoGenesis) => of.version;
  // The other settings have different defaults in 2.9 and 3.x, so comparing them would only add errors.
  if (isAir(recorded) !== isAir(desired))
    return [compare("version", version, newChain, "2.9 and 3.x cannot read each other's ledgers")].flat();
  if (recorded.crypto !== desired.crypto) return changedCrypto(recorded, desired);
  if (recorded.joins !== desired.joins)
    return [
      compare(
        "invitation",
        ({ joins }) => (joins ? "pending, or a path" : "no value"),
        "use a new stack",
        "a stack either creates its chain or joins one",
      ),
    ].flat();
  const air = isAir(recorded);
  return [
    air
      ? []
      : compare(
          "version",
          version,
          "to upgrade 2.9 manually, replace the image on one node at a time and keep supported_version unchanged",
          "supported_version determines how transactions are executed and stored",
        ),
    compare(
      "chainId",
      ({ chainId }) => chainId,
      "a different ID requires a new chain",
      "the chain ID is part of every transaction's signature",
    ),
    compare("groupId", ({ groupId }) => groupId, "a different group is a separate ledger"),
    compare("genesis.maxTransactions", ({ genesis }) => genesis.maxTransactions, onChain("tx_count_limit")),
    compare("genesis.gasLimit", ({ genesis }) => genesis.gasLimit, onChain("tx_gas_limit")),
    compare(
      "genesis.timeout",
      ({ genesis }) => `${genesis.timeoutMs / 1000}s`,
      air ? newChain : onChain("consensus_timeout"),
    ),
    compare("genesis.permissionControl", ({ genesis }) => genesis.permissionControl, newChain),
    ...Object.entries(desired.nodes).map(([name, { agency, id, rekeyed }]) =>
      rekeyed
        ? []
        : changedKey(`fisco.agencies.${agency}.nodes.${name}`, `node ${name}`, recorded.nodes[name]?.id, id),
    ),
    changedKey("fisco", "the admin account", recorded.admin, desired.admin),
  ].flat();
}

/** Refuses a change of `crypto`. An update checks this before it registers a key, because the key types differ. */
export function changedCrypto(
  recorded: Pick<FiscoPlan, "crypto"> | undefined,
  { crypto: is }: Pick<FiscoPlan, "crypto">,
): Finding[] {
  if (!recorded || recorded.crypto === is) return [];
  const was = recorded.crypto ?? "ecdsa";
  const message = "cannot change on a running chain: it determines every hash, signature and node ID";
  const remedy = `revert to: ${was}; a different value requires a new chain`;
  return [refuse("fisco.crypto", message, is ?? "ecdsa", was, remedy)];
}

function changedKey(path: string, owner: string, was: string | undefined, is: string | undefined): Finding[] {
  if (was === undefined || is === undefined || was === is) return [];
  const message = `the key of ${owner} differs from the one in the genesis block`;
  const remedy = "restore the state from a backup, because a key cannot be generated again";
  return [refuse(path, message, is, was, remedy)];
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
