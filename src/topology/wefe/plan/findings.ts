import type { Finding, RuleDescription } from "../../../config/findings.js";
import { type PackageProblem, pathOfKey } from "./package/findings.js";
import type { VendorService } from "./package/types.js";

/** Rules checked when a federation is planned, in addition to those checked when the package is read. */
export const wefePlanRules = [
  {
    id: "wefe-service-missing",
    severity: "error",
    holds: "the package must contain a Compose file for every deployed union and member service",
    source: "WeFe deployment manual, 6.1",
  },
  {
    id: "wefe-host-name",
    severity: "error",
    holds: "every host name in a Compose file's `extra_hosts` must resolve to a known WeFe service",
    source:
      "WeFe deployment manual, 3.3: an `extra_hosts` entry left at the vendor's default resolves to 127.0.0.1, which is the container itself",
  },
  {
    id: "wefe-rights",
    severity: "error",
    holds: "a service that requests root-equivalent privileges must be listed in `package.rights`",
    source:
      "Docker: a privileged container, a device or the host network is equivalent to root on the server",
  },
  {
    id: "wefe-network",
    severity: "error",
    holds: "the Docker network must have a subnet, and each of WeFe's services must use that network",
    source: "WeFe deployment manual, 7.12",
  },
  {
    id: "wefe-sdk-folder",
    severity: "error",
    holds: "FISCO BCOS clients must configure the SDK certificate directory",
    source: "project rule: otherwise the TLS handshake fails (open-source WeFe uses block.chain.certPath)",
  },
  {
    id: "wefe-chain-port",
    severity: "error",
    holds: "FISCO BCOS clients must use the channel port of their assigned node",
    source: "project rule: clients default to port 20200",
  },
  {
    id: "wefe-contract-source",
    severity: "error",
    holds:
      "the package must contain exactly one Solidity source file for each contract that the union requires",
    source: "WeFe's ContractName.java lists 15 contracts. Their source files are located by file name",
  },
  {
    id: "wefe-contract-import",
    severity: "warning",
    holds: "the package must contain every file that a contract imports",
    source:
      "FISCO BCOS console documentation: imports are resolved in contracts/solidity, which includes Table.sol",
  },
  {
    id: "wefe-config-unmounted",
    severity: "error",
    holds: "a service must mount each configuration file that the stack writes an address to",
    source: "project rule: a value in an unmounted file has no effect",
  },
  {
    id: "wefe-root-organization",
    severity: "warning",
    holds:
      "if a member sets `rootOrganization`, the MySQL service must have the root password in its environment",
    source:
      "WeFe deployment manual, 7.5: the name is stored only in MySQL. Without the password, you must set the name manually",
  },
  {
    id: "wefe-data-volume",
    severity: "error",
    holds: "each database's data directory and each upload directory must be on a volume",
    source: "the images' default paths, and `wefe.file.upload.dir` in WeFe 2.5",
  },
  {
    id: "wefe-directory-writable",
    severity: "warning",
    holds: "a service should not be able to write to a directory of the package",
    source: "project rule: backups save only volumes",
  },
  {
    id: "wefe-data-moved",
    severity: "error",
    holds: "another package must mount every deployed volume at the same path, except those for logs",
    source: "project rule: the service would start with empty data",
  },
  {
    id: "wefe-database-image",
    severity: "warning",
    holds: "another package should keep the images of the databases",
    source: "MySQL and MongoDB documentation: upgraded data files cannot be downgraded in place",
  },
  {
    id: "wefe-data-shared",
    severity: "warning",
    holds: "two services must not store data at the same host path",
    source: "project rule: each service gets a separate volume, so files are not shared (harmless for logs)",
  },
  {
    id: "wefe-port-address",
    severity: "error",
    holds:
      "a port must be published on all addresses or on a loopback address. A data service may use any address at which the other services can reach it",
    source: "project rule: any other address is specific to one machine",
  },
  {
    id: "wefe-platform",
    severity: "error",
    holds: "a service's `platform` must match the architecture of its server",
    source: "Compose specification",
  },
] as const satisfies readonly RuleDescription[];

/** Id of one of these rules. */
export type WefePlanRule = (typeof wefePlanRules)[number]["id"];

/** Creates a finding for a key of a service in the package's compose files. */
export function serviceFinding(
  rule: WefePlanRule,
  { name, place }: VendorService,
  key: string,
  problem: PackageProblem,
): Finding {
  return settingFinding(rule, pathOfKey(place, `services.${name}.${key}`), problem);
}

/** Creates a finding for a path in the stack file or the package. */
export function settingFinding(rule: WefePlanRule, path: string, problem: PackageProblem): Finding {
  const severity = wefePlanRules.find(({ id }) => id === rule)?.severity ?? "error";
  return { path, rule, severity, ...problem };
}
