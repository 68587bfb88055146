import type { Operations } from "../../src/actions/fabric/specs.js";
import type { NetworkComponents } from "../../src/program/network-type.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { FabricNetwork } from "./fabric-network.js";

/** Hyperledger Fabric. */
export const fabricComponents: NetworkComponents = {
  key: "fabric",
  create: (plan, parent, update) =>
    hasFabric(plan) ? new FabricNetwork("fabric", plan, update, parent && { parent }) : undefined,
  quorumClients: (operations) => (operations as Operations | undefined)?.messaging,
  ownsSharedResources: true,
};
