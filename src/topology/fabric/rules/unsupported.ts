import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

const supportedVersions = ["2.4", "2.5", "3.1"];

/** Refuses settings that are valid but not supported yet, to avoid a partial deployment. */
export const unsupportedSettings: Rule<FabricSettings> = {
  id: "not-built",
  severity: "error",
  holds: "the stack must use only supported features",
  source: "project rule",
  check({ version, organizations }, at) {
    const findings = [];
    if (!supportedVersions.includes(version))
      findings.push(
        at(["version"], {
          message: `Fabric ${version} is not supported`,
          found: version,
          allowed: "2.4 (from 2.4.1, which has chaincode as a service), 2.5 and 3.1",
          remedy:
            version === "3.0"
              ? 'use "3.1", which replaced it'
              : 'use "2.5", or wait for a release that supports it',
        }),
      );
    for (const [name, { foreign }] of Object.entries(organizations))
      if (foreign)
        findings.push(
          at(["organizations", name, "foreign"], {
            message: "externally operated organisations are not supported yet",
            found: foreign.bundle,
            allowed: "organisations of this stack",
            remedy: "remove it, or wait for a release that supports it",
          }),
        );
    return findings;
  },
};
