import type { RaftOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Finding } from "../../../../../config/findings.js";
import { type Rule, type RuleGroup, runRules } from "../../../../rules/rule.js";
import type { FabricStack } from "../../../rules/stack.js";
import { ordererSingle, ordererZones } from "./majority.js";
import { orderingOrganization } from "./ordering-organization.js";
import { raftTicks } from "./ticks.js";

const stackRules: readonly Rule<FabricStack>[] = [ordererSingle, ordererZones];
const orderingRules: readonly Rule<RaftOrderingSettings>[] = [orderingOrganization, raftTicks];

/** Rules about orderers on Raft. */
export const raftRuleGroup: RuleGroup = { title: "Raft", rules: [...stackRules, ...orderingRules] };

/** Validates a Raft ordering service. */
export function raftFindings(stack: FabricStack): Finding[] {
  const { ordering } = stack.fabric;
  if (ordering.type !== "etcdraft") return [];
  return [...runRules(stackRules, stack), ...runRules(orderingRules, ordering, ["fabric", "ordering"])];
}
