import type * as pulumi from "@pulumi/pulumi";
import { serverOf } from "../../src/actions/gates/member.js";
import type { KnownChannel } from "../../src/topology/fabric/changes/history/records.js";
import type {
  Invitation,
  PlannedOrganization,
  PlanWithFabric,
} from "../../src/topology/fabric/plan/types.js";
import type { AdminContext, FabricNode } from "../../src/topology/fabric/state/specs.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import type { Inputs } from "../action.js";
import type { PublicBundle } from "./pki/public-bundle.js";

/** The timeout of an admin operation, including retries. On a slow machine, the first deployment needs most of it. */
export const adminDeadlineSeconds = 600;

/** The server and orderers that an admin operation uses. The certificates are outputs. */
export type AdminLocationInput = { readonly [Key in keyof AdminContext]: Inputs<AdminContext[Key]> };

/** Returns the address and number of a service's named port. @throws Error if the service has no such port */
export function endpointOf(service: PlannedService, port: string): { host: string; port: number } {
  const found = service.ports.find(({ name }) => name === port);
  if (!found) throw new Error(`${service.name} has no ${port} port`);
  return { host: found.address, port: found.port };
}

/** Returns the connection details of a peer or an orderer. */
export function fabricNode(service: PlannedService): FabricNode {
  const { host, port } = endpointOf(service, "grpc");
  return { name: service.name, port, address: host, server: service.server };
}

/** Returns the connection details of all orderers. */
export function ordererNodes(plan: Plan): FabricNode[] {
  return plan.services.filter((s) => s.role === "orderer").map((service) => fabricNode(service));
}

/** Returns the services of an organisation's peers, in plan order. */
export function peerServices(plan: Plan, organization: PlannedOrganization): PlannedService[] {
  return plan.services.filter((service) => organization.peers.includes(service.name));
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

/**
 * Returns the peers through which the stack reaches a channel that another owner created.
 * @param channel the channel's members and peers. Default for the peers: all of the member's
 */
export function relaysOf(
  plan: Plan,
  organizations: readonly { readonly planned: PlannedOrganization; readonly pki: PublicBundle }[],
  channel: {
    readonly organizations: readonly string[];
    readonly peers?: readonly string[];
    readonly invitation?: Invitation;
  },
) {
  const member = organizations.find(
    ({ planned }) => planned.peers.length > 0 && channel.organizations.includes(planned.name),
  );
  return (
    member && {
      mspId: member.pki.mspId,
      accepted: channel.invitation?.block,
      peers: peerServices(plan, member.planned)
        .filter(({ name }) => channel.peers?.includes(name) ?? true)
        .map((peer) => ({
          name: peer.name,
          container: peer.container,
          server: serverOf(plan, peer),
          ...endpointOf(peer, "grpc"),
          tlsCaCertificate: member.pki.tlsCaBundle,
          isRelay: true as const,
        })),
    }
  );
}

/** Returns {@link relaysOf} for each channel that another owner created, including those that the stack file no longer has. */
export function allRelays(
  plan: PlanWithFabric,
  organizations: Parameters<typeof relaysOf>[1],
  former: Readonly<Record<string, KnownChannel>>,
) {
  const removed = Object.entries(former)
    .filter(([, { invited }]) => invited)
    .map(([name, { members }]) => ({
      name,
      organizations: organizations
        .filter(({ pki }) => pki.mspId in members)
        .map(({ planned }) => planned.name),
    }));
  const all = [...removed, ...plan.networks.fabric.channels.filter(({ invitation }) => invitation)];
  return all.length > 0
    ? Object.fromEntries(
        all.flatMap((one) => {
          const relays = relaysOf(plan, organizations, one);
          return relays ? [[one.name, relays] as const] : [];
        }),
      )
    : undefined;
}
