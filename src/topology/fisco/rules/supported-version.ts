import type { Rule } from "../../rules/rule.js";
import type { FiscoStack } from "./subject.js";

const supportedVersions = ["2.9.0", "2.9.1"];

/** Rejects other versions, which differ in file names, keys, TLS, RPC or quorum rules. */
export const supportedFiscoVersion: Rule<FiscoStack> = {
  id: "fisco-not-built",
  severity: "error",
  holds: "the chain's version must be 2.9.0 or 2.9.1",
  source: "project rule: 3.x has different files, keys, TLS and RPC, and a weighted quorum",
  check({ fisco: { version } }, at) {
    if (supportedVersions.includes(version)) return [];
    return [
      at(["fisco", "version"], {
        message: `FISCO BCOS ${version} is not supported yet`,
        found: version,
        allowed: supportedVersions.join(" and "),
        remedy: 'use "2.9.1", or wait for a release that supports this version',
      }),
    ];
  },
};
