/** The peers through which the stack reaches the channels of other owners. */

import type { KnownChannel } from "../../topology/fabric/changes/history/records.js";
import type { Invitation, PlannedOrganization, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { serverOf } from "../gates/member.js";

/** An organisation with the certificates of its TLS CAs, which in an update are not known yet. */
interface Member<Pem> {
  readonly planned: PlannedOrganization;
  readonly pki: { readonly mspId: string; readonly tlsCaBundle: Pem };
}

/** Returns the address and number of a service's named port. @throws Error if the service has no such port */
export function endpointOf(service: PlannedService, port: string): { host: string; port: number } {
  const found = service.ports.find(({ name }) => name === port);
  if (!found) throw new Error(`${service.name} has no ${port} port`);
  return { host: found.address, port: found.port };
}

/** Returns the services of an organisation's peers, in plan order. */
export function peerServices(plan: Plan, organization: PlannedOrganization): PlannedService[] {
  return plan.services.filter((service) => organization.peers.includes(service.name));
}

/**
 * Returns the peers through which the stack reaches a channel that another owner created.
 * @param channel the channel's members and peers. Default for the peers: all of the member's
 */
export function relaysOf<Pem>(
  plan: Plan,
  organizations: readonly Member<Pem>[],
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
export function allRelays<Pem>(
  plan: PlanWithFabric,
  organizations: readonly Member<Pem>[],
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
