import { isAir } from "../../../protocols/fisco/release.js";
import type { RoleTraits } from "../../plan/model/role-traits.js";

/** A node's default ports, used unless another service on its server uses them. 3.x serves its RPC on `channel`. */
export const nodePorts = { p2p: 30_300, channel: 20_200, rpc: 8545 } as const;

/** Returns the role and the image name of a chain's nodes. */
export function nodeKind(chain: { readonly version: string }) {
  return isAir(chain)
    ? ({ role: "fisco-air-node", image: "fisco-bcos-air" } as const)
    : ({ role: "fisco-node", image: "fisco-bcos" } as const);
}

/**
 * The roles of a chain. Nodes connect by IP address, so they need no host entries. The nodes that one dials depend on the
 * order in which they joined, which is recorded in the state.
 */
export const fiscoRoles: Readonly<Record<string, RoleTraits>> = {
  "fisco-node": {
    title: "FISCO BCOS nodes",
    backup: "each member",
    callers: { p2p: ["fisco-node"], channel: ["fisco-console", "clients"] },
    needsIpAddress: true,
    hostOnly: ["rpc"],
    dataPaths: () => ["/data/data"],
  },
  "fisco-air-node": {
    title: "FISCO BCOS nodes",
    backup: "each member",
    callers: { p2p: ["fisco-air-node"], rpc: ["clients"] },
    needsIpAddress: true,
    dataPaths: () => ["/data/data"],
  },
  "fisco-console": {
    title: "FISCO BCOS console",
    backup: "each member",
    dataPaths: () => ["/console/account"],
  },
};
