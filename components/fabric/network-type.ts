import { checkFormerChannels } from "../../src/topology/fabric/history/known-channels.js";
import { issuedIn } from "../../src/topology/fabric/pki/issued.js";
import { checkIntermediateCas, reconcileRevocations } from "../../src/topology/fabric/pki/revocation.js";
import { hasFabric } from "../../src/topology/fabric/types.js";
import type { NetworkComponents } from "../network-type.js";
import { FabricNetwork } from "./fabric-network.js";

/** Hyperledger Fabric. */
export const fabricComponents: NetworkComponents = {
  key: "fabric",
  reconcile(plan, previous) {
    if (!hasFabric(plan)) return { plan, findings: [] };
    const issued = issuedIn(previous);
    const reconciled = reconcileRevocations(plan, issued);
    const more = [...checkIntermediateCas(plan, issued, new Date()), ...checkFormerChannels(plan, previous)];
    return { ...reconciled, findings: [...reconciled.findings, ...more] };
  },
  create: (plan, parent, previous, secrets) =>
    hasFabric(plan)
      ? new FabricNetwork("fabric", plan, { previous, secrets }, parent && { parent })
      : undefined,
  ownsSharedResources: true,
};
