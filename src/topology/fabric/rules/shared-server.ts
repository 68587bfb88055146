import type { Rule } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import type { FabricStack } from "./stack.js";

/** Quorum members must run on separate servers, so that a server failure stops only one of them. */
export const sharedServer: Rule<FabricStack> = {
  id: "shared-server",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, the members of a quorum must run on separate servers",
  source: "project rule: one server failure would stop several quorum members",
  check({ tier, fabric }, at) {
    if (tier === "trial") return [];
    const members = placementsOf(fabric).filter(({ role }) => role !== "peer");
    return members.flatMap(({ role, server, name, path }, index) => {
      const earlier = members.slice(0, index).find((other) => other.role === role && other.server === server);
      if (!earlier) return [];
      return [
        at([...path, "server"], {
          message: `one server failure would stop both ${name} and ${earlier.name}`,
          found: `both on ${server}`,
          allowed: "a separate server for each member",
          remedy: "move one of them, or accept shared-server",
        }),
      ];
    });
  },
};
