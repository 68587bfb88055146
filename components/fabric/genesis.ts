import type * as pulumi from "@pulumi/pulumi";
import { listedEndpoints } from "../../src/topology/fabric/endpoints.js";
import { material } from "../../src/topology/fabric/material.js";
import { isByzantine, usesBrokers } from "../../src/topology/fabric/ordering/traits.js";
import type { OrderingPlan, PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { Organization } from "./organization.js";
import type { OrganizationPki } from "./pki/organization-pki.js";
import { bundleSpec, type PublicBundle } from "./pki/public-bundle.js";

/** Returns the input of the `genesis` step: the content of a channel's genesis block. */
export function genesisOf(
  plan: PlanWithFabric,
  channel: string,
  ordering: readonly Organization[],
  organizations: readonly PublicBundle[],
) {
  const { version, ordering: planned, channels, partners = [] } = plan.networks.fabric;
  const { agreement, invitation, partners: admitted } = channels.find(({ name }) => name === channel) ?? {};
  return {
    version,
    channel,
    ordering: {
      organizations: ordering.map((organization) => ({
        ...bundleSpec(organization.pki),
        endpoints: listedEndpoints(plan.networks.fabric, organization.planned.orderers),
      })),
      consensus: consensusOf(planned, ordering),
      batch: planned.batch,
    },
    organizations: organizations.map(bundleSpec),
    ...(admitted && {
      partners: partners
        .filter(({ name }) => admitted.includes(name))
        .map(({ mspId, msp, anchors, expires }) => ({ mspId, msp, anchors, expires })),
    }),
    ...(invitation && { invited: true }),
    ...(agreement ? { agreement } : {}),
  };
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

/** Returns the block that the step created, in base64. */
export function genesisBlockIn(result: pulumi.Output<string>): pulumi.Output<string> {
  return result.apply((printed) => (JSON.parse(printed) as { readonly block: string }).block);
}

/** Returns a certificate that the organisation's CAs issued. `name` is the name by which the plan refers to it. */
function issued({ material: known }: OrganizationPki, name: string): pulumi.Output<string> {
  const found = known.get(name);
  if (!found) throw new Error(`no certificate ${name}`);
  return found;
}

function consensusOf({ consensus, endpoints }: OrderingPlan, ordering: readonly Organization[]) {
  if (usesBrokers(consensus)) return { type: consensus.type, brokers: consensus.brokers };
  const consenters = ordering.flatMap(({ planned, pki }) =>
    planned.orderers.map((name) => ({
      dialled: { ...endpoints[name], certificate: issued(pki, material.tlsCertificate(name)) },
      signs: { mspId: planned.mspId, identity: issued(pki, material.certificate(name)) },
    })),
  );
  return {
    type: consensus.type,
    consenters: consenters.map(({ dialled, signs }, index) =>
      isByzantine(consensus) ? { id: index + 1, ...dialled, ...signs } : dialled,
    ),
    options: consensus.options,
  };
}
