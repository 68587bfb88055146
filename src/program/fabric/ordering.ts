/** How actions reach the orderers, and who signs their channel updates. */

import type * as pulumi from "@pulumi/pulumi";
import { endpointOf } from "../../actions/fabric/relays.js";
import { serverOf } from "../../actions/gates/member.js";
import { hasSystemChannel } from "../../protocols/fabric/consensus-traits.js";
import type { Status } from "../../state/status.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { ChannelOrderer } from "../../topology/fabric/state/specs.js";
import { adminOf, type OwnOrganization } from "./organization.js";

/** The ordering service of a channel. */
export interface OrderingService {
  /** The organisations that run the orderers. */
  readonly organizations: readonly OwnOrganization[];
  /** The orderers' readiness gate. */
  readonly healthGate: pulumi.Resource;
  /** Whether all orderers are created in this run. */
  readonly isNew: Promise<boolean>;
  /** Whether the network was migrated from Kafka. */
  readonly migrated: pulumi.Output<boolean>;
  /** The status before this run. */
  readonly previous: Status;
}

/** A `ChannelOrderer` whose certificate is a Pulumi input. */
export type OrdererInput = Omit<ChannelOrderer, "tlsCaCertificate"> & {
  readonly tlsCaCertificate: pulumi.Input<string>;
};

/** Returns the connection details of these organisations' orderers. */
export function ordererInputs(
  plan: PlanWithFabric,
  organizations: readonly OwnOrganization[],
): OrdererInput[] {
  const hasAdminPort = !hasSystemChannel(plan.networks.fabric.ordering.consensus);
  return organizations.flatMap(({ planned, pki }) =>
    plan.services
      .filter(({ name }) => planned.orderers.includes(name))
      .map((orderer) => ({
        name: orderer.name,
        organization: planned.name,
        container: orderer.container,
        server: serverOf(plan, orderer),
        ...endpointOf(orderer, "grpc"),
        tlsCaCertificate: pki.tlsCaBundle,
        ...(hasAdminPort ? { admin: endpointOf(orderer, "admin") } : {}),
      })),
  );
}

/** Returns the TLS clients for the orderers' admin ports, by organisation. */
export function ordererAdmins(organizations: readonly OwnOrganization[]) {
  return Object.fromEntries(
    organizations.flatMap(({ planned, pki }) => (pki.ordererAdmin ? [[planned.name, pki.ordererAdmin]] : [])),
  );
}

/**
 * Returns the identities that update channels.
 * @param owner an organisation that runs orderers; its admin reads the configuration and submits updates
 * @param signers every organisation whose keys the stack holds
 */
export function administrators(
  plan: PlanWithFabric,
  owner: OwnOrganization,
  signers: readonly OwnOrganization[],
) {
  const { trustedBlocks } = plan.networks.fabric;
  return {
    stack: plan.stack,
    sender: adminOf(owner.pki),
    admins: signers.map(({ pki }) => adminOf(pki)),
    ...(trustedBlocks && { trustedBlocks }),
  };
}
