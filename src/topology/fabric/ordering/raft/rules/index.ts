import type { RaftOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Finding } from "../../../../../config/findings.js";
import { type Rule, type RuleGroup, runRules } from "../../../../rules/rule.js";
import type { FabricStack } from "../../../rules/stack.js";
import { ordererSingle, ordererZones } from "./majority.js";
import { orderingOrganization } from "./ordering-organization.js";

/** The heartbeat interval is shorter than the election timeout. */
const raftTicks: Rule<RaftOrderingSettings> = {
  id: "raft-ticks",
  severity: "error",
  holds: "the election timeout must be longer than the heartbeat interval",
  source:
    "Fabric: orderer/consensus/etcdraft rejects electionTick <= heartbeatTick; raft_configuration.md recommends a ratio of 10",
  check({ options: { electionTick, heartbeatTick } }, at) {
    if (electionTick > heartbeatTick) return [];
    return [
      at(["options", "electionTick"], {
        message: "a new leader would be elected before the current one sends a heartbeat",
        found: `${electionTick}, with heartbeatTick ${heartbeatTick}`,
        allowed: `more than ${heartbeatTick}`,
        remedy: `set electionTick: ${heartbeatTick * 10}`,
      }),
    ];
  },
};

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
