import type { BftOrderingSettings, RaftOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Rule } from "../../../../rules/rule.js";

/** The ordering organisation and its orderers are either both set or both absent. */
export const orderingOrganization: Rule<RaftOrderingSettings | BftOrderingSettings> = {
  id: "ordering-organization",
  severity: "error",
  holds: "`ordering.organization` and `ordering.orderers` must be set together",
  source: "project rule: an orderer's name and certificates derive from its organisation",
  check({ organization, orderers }, at) {
    const names = Object.keys(orderers);
    if (!organization && names.length > 0)
      return [
        at(["organization"], {
          message: "orderers without an organisation",
          found: `nothing, with ${names.join(", ")}`,
          allowed: "the organisation that runs them",
          remedy:
            "set organization: { domain: example.com }, or list them as orderers of an organisation with peers",
        }),
      ];
    if (organization && names.length === 0)
      return [
        at(["orderers"], {
          message: `${organization.name} runs no orderer`,
          found: "no orderers",
          allowed: "one orderer or more",
          remedy: "list its orderers, or remove organization if other organisations run them all",
        }),
      ];
    return [];
  },
};
