import { desiredChannel } from "../../topology/fabric/plan/desired-channel.js";
import { material } from "../../topology/fabric/plan/material.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { defined } from "../outputs.js";
import type { OwnOrganization } from "./organization.js";
import { bundleSpec, type PublicBundle } from "./public-bundle.js";

/** Returns the input of the `genesis` action: the content of a channel's genesis block. */
export function genesisOf(
  plan: PlanWithFabric,
  channel: string,
  ordering: readonly OwnOrganization[],
  organizations: readonly PublicBundle[],
) {
  const orderedBy = ordering.map(({ planned, pki }) => ({
    planned,
    bundle: bundleSpec(pki),
    certificatesOf: (node: string) => ({
      identity: defined(pki.material.get(material.certificate(node)), `a certificate of ${node}`),
      tls: defined(pki.material.get(material.tlsCertificate(node)), `a certificate of ${node}`),
    }),
  }));
  return desiredChannel(plan, channel, orderedBy, organizations.map(bundleSpec));
}

/**
 * Returns the content of a genesis block without other owners. An update admits them, which checks their bundles against
 * their revocations in other channels. Until then, the stack's own admins must be able to change the channel.
 */
export function withoutPartners({ partners, ...own }: ReturnType<typeof genesisOf>) {
  if (!partners || !own.agreement) return own;
  const { Admins: _, ...policies } = own.agreement.policies;
  return { ...own, agreement: { ...own.agreement, policies } };
}
