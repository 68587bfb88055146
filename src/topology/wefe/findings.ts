import type { Finding, RuleDescription } from "../../config/findings.js";
import { type PackageProblem, pathOfKey } from "./package/findings.js";
import type { SourceLocation } from "./package/types.js";

/** Rules checked when a federation is planned, in addition to those checked when the package is read. */
export const wefePlanRules = [
  {
    id: "wefe-service-missing",
    severity: "error",
    holds: "the package has a directory with a compose file for every service of the deployed sides",
    source: "WeFe deployment manual, 6.1",
  },
  {
    id: "wefe-host-name",
    severity: "error",
    holds: "every name in a compose file's extra_hosts has a known address",
    source: "WeFe deployment manual, 3.3: an unchanged entry resolves to 127.0.0.1, the container itself",
  },
  {
    id: "wefe-rights",
    severity: "error",
    holds: "a service whose compose file requests root-equivalent privileges is listed in `package.rights`",
    source:
      "Docker: a privileged container, a device or the host network is equivalent to root on the server",
  },
  {
    id: "wefe-network",
    severity: "error",
    holds: "the Docker network's subnet is known, and services use either that network or the host network",
    source: "WeFe deployment manual, 7.12",
  },
  {
    id: "wefe-sdk-folder",
    severity: "error",
    holds: "the services that dial the chain specify the directory of the SDK certificate",
    source:
      "own: without it they exit with a handshake error; the open-source setting is block.chain.certPath",
  },
  {
    id: "wefe-chain-port",
    severity: "error",
    holds: "the services that dial the chain use the planned node's channel port",
    source: "own: they default to FISCO BCOS's port 20200",
  },
  {
    id: "wefe-contract-source",
    severity: "error",
    holds: "the package has one source of each contract that the union's services look up",
    source:
      "WeFe, ContractName.java: 15 names; their location in the vendor's package is unknown, so they are found by name",
  },
  {
    id: "wefe-contract-import",
    severity: "warning",
    holds: "a contract's imports are also in the package",
    source:
      "FISCO BCOS console documentation: imports are resolved in contracts/solidity, which includes Table.sol",
  },
  {
    id: "wefe-config-unmounted",
    severity: "error",
    holds: "a package file in which an address is set is mounted by its service",
    source: "own: a value in an unmounted file has no effect",
  },
  {
    id: "wefe-root-organization",
    severity: "warning",
    holds: "if a member has a rootOrganization, the package's MySQL has the root password in its environment",
    source:
      "WeFe deployment manual, 7.5: the name is stored only in MySQL; without the password it must be changed manually",
  },
  {
    id: "wefe-data-shared",
    severity: "warning",
    holds: "no two services store data at the same host path",
    source: "own: each gets its own volume and would not see the other's files; logs need not be shared",
  },
  {
    id: "wefe-port-address",
    severity: "error",
    holds:
      "a port is published on all addresses, on a loopback address or, for a data service, on the server's address",
    source: "own: any other address is specific to one machine",
  },
  {
    id: "wefe-platform",
    severity: "error",
    holds: "a service's `platform` is its server's architecture",
    source: "Compose specification",
  },
] as const satisfies readonly RuleDescription[];

/** Id of one of these rules. */
export type WefePlanRule = (typeof wefePlanRules)[number]["id"];

/** Creates a finding for a key in a package file. */
export function wefeFinding(
  rule: WefePlanRule,
  place: SourceLocation,
  key: string,
  complaint: PackageProblem,
): Finding {
  return settingFinding(rule, pathOfKey(place, key), complaint);
}

/** Creates a finding for a path in the stack file. */
export function settingFinding(rule: WefePlanRule, path: string, complaint: PackageProblem): Finding {
  const severity = wefePlanRules.find(({ id }) => id === rule)?.severity ?? "error";
  return { path, rule, severity, ...complaint };
}
