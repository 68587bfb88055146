import type { Rule } from "../../rules/rule.js";
import type { WefeStack } from "./subject.js";

/** Only FISCO BCOS is supported: the vendor's files for other chains are not in the package. */
export const chainKind: Rule<WefeStack> = {
  id: "wefe-chain-kind",
  severity: "error",
  holds: "the union's chain must be FISCO BCOS",
  source: "WeFe deployment manual, 7.7",
  check({ wefe: { chain } }, at) {
    if (chain === "fisco") return [];
    return [
      at(["wefe", "chain"], {
        message: "Huawei BCS is not supported",
        found: chain,
        allowed: "fisco",
        remedy:
          "use FISCO BCOS; or apply the vendor's wefe-blockchain-huawei.zip (jars and settings of three services; untested, the archive was unavailable) to the package manually and set union.existing.fisco",
      }),
    ];
  },
};

/** A union needs a chain: its services exit without their contracts. */
export const chainMissing: Rule<WefeStack> = {
  id: "wefe-chain-missing",
  severity: "error",
  holds: "a deployed union must have a chain, in `consortium:fisco` or `union.existing.fisco`",
  source:
    "WeFe deployment manual, 3.1; WeFe union-service, BlockChainConfig.java: the service exits if its contracts are missing",
  check({ fisco, wefe: { union } }, at) {
    if (union.server === undefined || fisco || union.existing.fisco !== undefined) return [];
    return [
      at(["wefe", "union"], {
        message: "the union has no chain",
        found: "neither consortium:fisco nor union.existing.fisco",
        allowed: "a FISCO BCOS 2.9 chain",
        remedy: "define one in consortium:fisco, or set existing: { fisco: ADDRESS }",
      }),
    ];
  },
};

/** The chain must have a console, which is used to deploy the contracts. */
export const consoleMissing: Rule<WefeStack> = {
  id: "wefe-console-missing",
  severity: "error",
  holds: "the chain of a deployed union must have a console",
  source: "WeFe deployment manual, 6.2: the union's contracts are deployed and looked up in the console",
  check({ fisco, wefe: { union } }, at) {
    if (union.server === undefined || !fisco || fisco.console || union.existing.fisco !== undefined)
      return [];
    return [
      at(["fisco", "console"], {
        message: "a console is required to deploy the union's contracts",
        found: "no console",
        allowed: "console: { server, agency }",
        remedy: `set console: { server: ${union.server}, agency: ${Object.keys(fisco.agencies)[0] ?? "NAME"} }`,
      }),
    ];
  },
};
