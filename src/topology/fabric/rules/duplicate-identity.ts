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
  holds: "MSP ids must be unique, or one organisation could sign as another",
  source: "Fabric docs, msp.rst",
  check(fabric, at) {
    const ids = everyOrganization(fabric).map(
      ({ name, mspId, path }): Owned => ({ owner: name, value: mspId, path: [...path, "mspId"] }),
    );
    return repeated(ids, ({ value }) => value).flatMap(([first, ...others]) =>
      others.map(({ value, path }) =>
        at(path, {
          message: "the MSP id of another organisation",
          found: `${value}, which is also used by ${first?.owner}`,
          allowed: "a unique id",
          remedy: "change the mspId of one of the organisations",
        }),
      ),
    );
  },
};

/** No two organisations share a domain: their nodes and certificates would have the same names. */
export const duplicateDomain: Rule<FabricSettings> = {
  id: "domain-twice",
  severity: "error",
  holds: "domains must be unique, because node and certificate names include them",
  source: "project rule",
  check(fabric, at) {
    const domains = everyOrganization(fabric).map(
      ({ name, domain, path }): Owned => ({ owner: name, value: domain, path: [...path, "domain"] }),
    );
    return repeated(domains, ({ value }) => value).flatMap(([first, ...others]) =>
      others.map(({ value, path }) =>
        at(path, {
          message: "the domain of another organisation",
          found: `${value}, which is also used by ${first?.owner}`,
          allowed: "a unique domain",
          remedy: `change the domain of one of the organisations, e.g. to a subdomain of ${value}`,
        }),
      ),
    );
  },
};
