import { listedEndpoints } from "../../src/topology/fabric/endpoints.js";
import { material } from "../../src/topology/fabric/material.js";
import { isByzantine, usesBrokers } from "../../src/topology/fabric/ordering/traits.js";
import type { OrderingPlan, PlanWithFabric } from "../../src/topology/fabric/types.js";
import { defined } from "../outputs.js";
import type { Organization } from "./organization.js";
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
    ...(invitation && { invited: true as const }),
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

function consensusOf({ consensus, endpoints }: OrderingPlan, ordering: readonly Organization[]) {
  if (usesBrokers(consensus)) return { type: consensus.type, brokers: consensus.brokers };
  const members = ordering.flatMap(({ planned, pki }) =>
    planned.orderers.map((name) => ({
      dialled: {
        ...defined(endpoints[name], `the endpoint of ${name}`),
        certificate: defined(pki.material.get(material.tlsCertificate(name)), `a certificate of ${name}`),
      },
      signs: {
        mspId: planned.mspId,
        identity: defined(pki.material.get(material.certificate(name)), `a certificate of ${name}`),
      },
    })),
  );
  return isByzantine(consensus)
    ? {
        type: consensus.type,
        options: consensus.options,
        consenters: members.map(({ dialled, signs }, index) => ({ id: index + 1, ...dialled, ...signs })),
      }
    : { type: consensus.type, options: consensus.options, consenters: members.map(({ dialled }) => dialled) };
}
