import type { FabricSettings } from "../../../config/fabric/schema.js";
import { nodeName } from "../../names.js";
import type { Named, Rule } from "../../rules/rule.js";
import { everyOrganization } from "../organizations.js";

/** Longest common name of a certificate (RFC 5280, ub-common-name). */
const longest = 64;

/** Every name that becomes a certificate's common name is short enough for it. */
export const nameLength: Rule<FabricSettings> = {
  id: "name-length",
  severity: "error",
  holds:
    "a name including its domain must not exceed 64 characters, the limit for a certificate's common name",
  source: "RFC 5280, ub-common-name",
  check(fabric, at) {
    const names = everyOrganization(fabric).flatMap(({ domain, path, nodes, users }): Named[] => [
      // The longest name that every organisation needs.
      { name: `Admin@${domain}`, path: [...path, "domain"] },
      ...nodes.map((node) => ({ name: nodeName(node.name, domain), path: node.path })),
      ...users.map((user, index) => ({ name: `${user}@${domain}`, path: [...path, "users", index] })),
    ]);
    return names
      .filter(({ name }) => name.length > longest)
      .map(({ name, path }) =>
        at(path, {
          message: "too long for a certificate's common name",
          found: `${name} (${name.length} characters)`,
          allowed: `${longest} characters with its domain`,
          remedy: "shorten the name or the domain",
        }),
      );
  },
};
