import type { RoleTraits } from "../model/role-traits.js";

/** A node's default ports, used unless another service on its server uses them. */
export const nodePorts = { p2p: 30_300, channel: 20_200, rpc: 8545 } as const;

/** The roles of a chain. Nodes connect by IP address, so they need no host entries. */
export const fiscoRoles: Readonly<Record<string, RoleTraits>> = {
  "fisco-node": {
    title: "FISCO BCOS nodes",
    callers: { p2p: ["fisco-node"], channel: ["fisco-console", "clients"] },
    hostOnly: ["rpc"],
    dataPaths: () => ["/data/data"],
  },
  "fisco-console": { title: "FISCO BCOS console", dataPaths: () => ["/console/account"] },
};
