import type * as pulumi from "@pulumi/pulumi";
import { endpointOf, peerServices } from "../../actions/fabric/relays.js";
import { serverOf } from "../../actions/gates/member.js";
import type { PlannedOrganization } from "../../topology/fabric/plan/types.js";
import type { AdminContext, FabricNode } from "../../topology/fabric/state/specs.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { Inputs } from "../action.js";
import type { PublicBundle } from "./public-bundle.js";

/** The timeout of an admin operation, including retries. On a slow machine, the first deployment needs most of it. */
export const adminDeadlineSeconds = 600;

/** The server and orderers that an admin operation uses. The certificates are outputs. */
export type AdminLocationInput = { readonly [Key in keyof AdminContext]: Inputs<AdminContext[Key]> };

/** Returns the connection details of a peer or an orderer. */
export function fabricNode(service: PlannedService): FabricNode {
  const { host, port } = endpointOf(service, "grpc");
  return { name: service.name, port, address: host, server: service.server };
}

/** Returns the connection details of all orderers. */
export function ordererNodes(plan: Plan): FabricNode[] {
  return plan.services.filter((s) => s.role === "orderer").map((service) => fabricNode(service));
}

/** Returns the context of an organisation's admin operations, which run in a container on its first peer's server. */
export function adminLocation(
  plan: Plan,
  organization: PlannedOrganization,
  bundle: PublicBundle,
  ordererTlsCa: pulumi.Input<string>,
): AdminLocationInput {
  const [peer] = peerServices(plan, organization);
  if (!peer) throw new Error(`organisation ${organization.name} has no peer for admin operations`);
  return {
    stack: plan.stack,
    trustedBlocks: plan.networks.fabric?.trustedBlocks,
    organization: { name: organization.name, mspId: bundle.mspId, tlsCaCertificate: bundle.tlsCaBundle },
    server: serverOf(plan, peer),
    orderers: { tlsCaCertificate: ordererTlsCa, nodes: ordererNodes(plan) },
    deadlineSeconds: adminDeadlineSeconds,
  };
}
