import type { BftOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Finding } from "../../../../../config/findings.js";
import { type Rule, type RuleGroup, runRules } from "../../../../rules/rule.js";
import type { FabricStack } from "../../../rules/stack.js";
import { ordererZones } from "../../raft/rules/majority.js";
import { orderingOrganization } from "../../raft/rules/ordering-organization.js";
import { bftPool, bftTimes } from "./times.js";

const own: readonly Rule<BftOrderingSettings>[] = [bftTimes, bftPool];

/** Rules specific to BFT ordering. */
export const bftRuleGroup: RuleGroup = { title: "BFT", rules: own };

/** Validates a BFT ordering service, including the rules that it shares with Raft. */
export function bftFindings(stack: FabricStack): Finding[] {
  const { ordering } = stack.fabric;
  if (ordering.type !== "BFT") return [];
  return [
    ...runRules([ordererZones], stack),
    ...runRules<BftOrderingSettings>([orderingOrganization, ...own], ordering, ["fabric", "ordering"]),
  ];
}
