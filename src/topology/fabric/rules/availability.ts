import { emptyStatus } from "../../../state/status.js";
import { indispensableServices } from "../../health/availability/evaluate.js";
import type { Plan } from "../../plan/model/plan.js";
import type { Rule } from "../../rules/rule.js";
import { fabricAvailability } from "../health/availability.js";

/** Every update, certificate renewal and backup restarts each peer. */
export const channelRedundancy: Rule<Plan> = {
  id: "channel-redundancy",
  severity: "warning",
  holds: "in the production tier, every channel must stay available while any one peer is down",
  source: "project rule: updates, certificate renewals and backups restart each peer",
  check(plan, at) {
    if (plan.tier !== "production") return [];
    return fabricAvailability.channels(plan, emptyStatus).flatMap((channel) => {
      const broken = indispensableServices(channel);
      const needed = channel.nodes.flatMap(({ name }) =>
        broken.has(name) ? { name, requirement: broken.get(name) } : [],
      );
      if (!needed[0]) return [];
      return at(["fabric", "channels", channel.name], {
        message: `a restart of one peer interrupts the channel, because ${needed[0].requirement} cannot be met`,
        found: `no substitute for ${needed.map(({ name }) => name).join(", ")}`,
        allowed: "policies and collections that tolerate the loss of any one peer",
        remedy:
          "join a second peer of each such organisation to the channel, or add channel-redundancy to consortium:accept",
      });
    });
  },
};
