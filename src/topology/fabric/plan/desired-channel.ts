import { isByzantine, usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import { allNamed } from "../../plan/services-on.js";
import { listedEndpoints } from "./endpoints.js";
import type { OrderingPlan, PlannedOrganization, PlanWithFabric } from "./types.js";

/** An organisation that runs orderers. In the program, its certificates are Pulumi outputs. */
interface Ordering<Bundle, Pem> {
  readonly planned: PlannedOrganization;
  /** Its MSP ID, CAs and CRLs. */
  readonly bundle: Bundle;
  readonly certificatesOf: (orderer: string) => { readonly identity: Pem; readonly tls: Pem };
}

/** Returns the configuration that the stack file describes for a channel, in the shape of `Genesis`. */
export function desiredChannel<Bundle, Pem>(
  plan: PlanWithFabric,
  channel: string,
  ordering: readonly Ordering<Bundle, Pem>[],
  organizations: Bundle[],
) {
  const { version, ordering: planned, channels, partners = [] } = plan.networks.fabric;
  const { agreement, invitation, partners: admitted } = allNamed(channels, channel)[0] ?? {};
  return {
    version,
    channel,
    ordering: {
      organizations: ordering.map((organization) => ({
        ...organization.bundle,
        endpoints: listedEndpoints(plan.networks.fabric, organization.planned.orderers),
      })),
      consensus: consensusOf(planned, ordering),
      batch: planned.batch,
    },
    organizations,
    ...(admitted && {
      partners: partners
        .filter(({ name }) => admitted.includes(name))
        .map(({ mspId, msp, anchors, expires }) => ({ mspId, msp, anchors, expires })),
    }),
    ...(invitation && { invited: true as const }),
    ...(agreement ? { agreement } : {}),
  };
}

function consensusOf<Pem>(
  { consensus, endpoints }: OrderingPlan,
  ordering: readonly Ordering<unknown, Pem>[],
) {
  if (usesBrokers(consensus)) return { type: consensus.type, brokers: consensus.brokers };
  const members = ordering.flatMap(({ planned, certificatesOf }) =>
    planned.orderers.map((name) => {
      const endpoint = endpoints[name];
      const { identity, tls } = certificatesOf(name);
      if (!endpoint) throw new Error(`the plan has no endpoint of ${name}`);
      return { dialled: { ...endpoint, certificate: tls }, signs: { mspId: planned.mspId, identity } };
    }),
  );
  return isByzantine(consensus)
    ? {
        type: consensus.type,
        options: consensus.options,
        consenters: members.map(({ dialled, signs }, index) => ({ id: index + 1, ...dialled, ...signs })),
      }
    : { type: consensus.type, options: consensus.options, consenters: members.map(({ dialled }) => dialled) };
}
