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
          message: "the orderers have no organisation",
          found: `no organisation for ${names.join(", ")}`,
          allowed: "the organisation that runs the orderers",
          remedy:
            "set organization: { domain: example.com }, or list the orderers under an organisation with peers",
        }),
      ];
    if (organization && names.length === 0)
      return [
        at(["orderers"], {
          message: `${organization.name} runs no orderer`,
          found: "no orderers",
          allowed: "one orderer or more",
          remedy:
            "list the organisation's orderers, or remove ordering.organization if other organisations run all orderers",
        }),
      ];
    return [];
  },
};
