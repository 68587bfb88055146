import type { StackInput } from "../../../src/config/schema.js";
import { fourNodes, serversOf } from "../../support/topology/fisco/chain.js";
import { referenceStack } from "../../support/topology/stack.js";

const common = (...servers: string[]) =>
  ({
    tier: "trial",
    data: "delete",
    images: { archives: "images" },
    servers: serversOf(Object.fromEntries(servers.map((name) => [name, undefined]))),
  }) satisfies StackInput;

const members = {
  version: "2.5",
  organizations: {
    Org1: { domain: "org1.example.com", peers: { peer0: "p1", peer1: "p2" }, anchors: ["peer0"] },
  },
  channels: { trade: { organizations: ["Org1"] }, audit: { organizations: ["Org1"] } },
} satisfies Partial<StackInput["fabric"]>;

const { ordering } = referenceStack().fabric;
const { organization, orderers } = ordering;

/** Small networks. Those of Fabric have three orderers, two peers and the channels `trade` and `audit`. */
export const stacks = {
  raft: {
    ...common("o1", "o2", "o3", "p1", "p2"),
    fabric: { ...members, ordering: { type: "etcdraft", organization, orderers } },
  },
  kafka: {
    ...common("zk1", "zk2", "zk3", "k1", "k2", "k3", "k4", "o1", "o2", "o3", "p1", "p2"),
    fabric: { ...members, ordering },
  },
  fisco: { ...common("u1", "u2", "b1", "b2"), fisco: { ...fourNodes, version: "3.7.3" } },
} satisfies Record<string, StackInput>;
