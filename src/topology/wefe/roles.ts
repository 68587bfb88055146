import type { RoleTraits } from "../model/role-traits.js";

/**
 * The roles of a federation. Services dial WeFe's own host names, which resolve to servers. The planner creates a
 * volume for each data path in the compose files.
 */
export const wefeRoles: Readonly<Record<string, RoleTraits>> = {
  // Only its own server dials it (WeFe deployment manual, 3.3, 5, 7.13).
  "wefe-data": { title: "WeFe data", packaged: true, published: "on its server" },
  "wefe-service": {
    title: "WeFe services",
    packaged: true,
    callers: {
      union: ["wefe-service", "clients"],
      manager: ["wefe-website"],
      gateway: ["wefe-service", "clients"],
      serving: ["clients"],
      query: ["clients"],
    },
    dialsAs: [{ role: "fisco-node", port: "channel", host: "fisco.service" }],
    published: "anywhere",
  },
  "wefe-website": {
    title: "WeFe websites",
    packaged: true,
    callers: { portal: ["clients"], "manager-pages": ["wefe-website"] },
    published: "anywhere",
  },
};
