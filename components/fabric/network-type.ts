import { checkFormerChannels } from "../../src/topology/fabric/known-channels.js";
import { issuedIn } from "../../src/topology/fabric/pki/issued.js";
import { reconcileRevocations } from "../../src/topology/fabric/pki/revocation.js";
import { hasFabric } from "../../src/topology/fabric/types.js";
import type { NetworkComponents } from "../network-type.js";
import { FabricNetwork } from "./fabric-network.js";

/** Hyperledger Fabric. */
export const fabricComponents: NetworkComponents = {
  key: "fabric",
  reconcile(plan, previous) {
    if (!hasFabric(plan)) return { plan, findings: [] };
    const reconciled = reconcileRevocations(plan, issuedIn(previous));
    return { ...reconciled, findings: [...reconciled.findings, ...checkFormerChannels(plan, previous)] };
  },
  create: (plan, parent, previous) =>
    hasFabric(plan) ? new FabricNetwork("fabric", plan, previous, parent && { parent }) : undefined,
  ownsSharedResources: true,
};
