import type { Rule } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import type { FabricStack } from "./stack.js";

/** Every member of a quorum is on its own server: two on one server fail together. */
export const sharedServer: Rule<FabricStack> = {
  id: "shared-server",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, the members of a quorum run on separate servers",
  source: "own: two on one server fail together",
  check({ tier, fabric }, at) {
    if (tier === "trial") return [];
    const members = placementsOf(fabric).filter(({ role }) => role !== "peer");
    return members.flatMap(({ role, server, name, path }, index) => {
      const earlier = members.slice(0, index).find((other) => other.role === role && other.server === server);
      if (!earlier) return [];
      return [
        at([...path, "server"], {
          message: `${name} and ${earlier.name} fail together`,
          found: `both on ${server}`,
          allowed: "a separate server for each member",
          remedy: "move one of them, or accept shared-server",
        }),
      ];
    });
  },
};
