import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { everyOrganization } from "../organizations.js";

interface Owned {
  readonly owner: string;
  readonly value: string;
  readonly path: Path;
}

/** No two organisations share a membership service id: either could sign as the other. */
export const duplicateMspId: Rule<FabricSettings> = {
  id: "msp-id-twice",
  severity: "error",
  holds: "MSP ids are unique: organisations that share one could sign as each other",
  source: "Fabric docs, msp.rst",
  check(fabric, at) {
    const ids = everyOrganization(fabric).map(
      ({ name, mspId, path }): Owned => ({ owner: name, value: mspId, path: [...path, "mspId"] }),
    );
    return repeated(ids, ({ value }) => value).flatMap(([first, ...others]) =>
      others.map(({ value, path }) =>
        at(path, {
          message: "the MSP id of another organisation",
          found: `${value}, which is also ${first?.owner}'s`,
          allowed: "a unique id",
          remedy: "give one of the two another mspId",
        }),
      ),
    );
  },
};

/** No two organisations share a domain: their nodes and certificates would have the same names. */
export const duplicateDomain: Rule<FabricSettings> = {
  id: "domain-twice",
  severity: "error",
  holds: "domains are unique, because node and certificate names include them",
  source: "own",
  check(fabric, at) {
    const domains = everyOrganization(fabric).map(
      ({ name, domain, path }): Owned => ({ owner: name, value: domain, path: [...path, "domain"] }),
    );
    return repeated(domains, ({ value }) => value).flatMap(([first, ...others]) =>
      others.map(({ value, path }) =>
        at(path, {
          message: "the domain of another organisation",
          found: `${value}, which is also ${first?.owner}'s`,
          allowed: "a unique domain",
          remedy: `give one of the two another domain, e.g. a subdomain of ${value}`,
        }),
      ),
    );
  },
};
