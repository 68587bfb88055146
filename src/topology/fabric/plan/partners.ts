/** Plans how the stack's nodes and those of other owners reach each other. */

import { isIPv4 } from "node:net";
import type { PlannedPartner } from "../../plan/model/plan.js";
import { defaultMspId, sortedEntries } from "../../plan/names.js";
import { indexBy } from "../../plan/services-on.js";
import type { FabricContext } from "./context.js";
import { foreignHosts, parseEndpoint } from "./endpoints.js";
import { everyOrganization } from "./organizations.js";
import type { FabricPlan, ForeignNodes, PlannedChannel } from "./types.js";

/** Checks whether other owners are members of a channel. */
export const isShared = ({ partners, invitation }: PlannedChannel): boolean =>
  Boolean(partners ?? invitation);

/** Checks whether the stack's orderers serve a channel for other owners. */
export const sharesOrdering = ({ partners, addOrderers }: PlannedChannel): boolean =>
  Boolean(partners ?? addOrderers);

const withMspId = indexBy(({ mspId }: { readonly mspId: string }) => mspId);

/** Returns the other owners' organisations that the stack knows in a channel. An imported bundle takes precedence. */
export function foreignMembers(
  { partners = [], organizations, ordering }: FabricPlan,
  channel: PlannedChannel,
): ForeignNodes[] {
  const isOwn = (mspId: string) =>
    [organizations, ordering.organizations].some((own) => withMspId(own, mspId).length > 0);
  const invited = (channel.invitation?.members ?? []).filter(({ mspId }) => !isOwn(mspId));
  return [
    ...partners.filter(({ name }) => channel.partners?.includes(name)),
    ...invited.map((one) => ({
      ...one,
      peers: partners.find(({ mspId }) => mspId === one.mspId)?.peers ?? one.peers,
    })),
  ];
}

/** Returns the other owners for the firewall rules and network policies. */
export function planPartners(context: FabricContext): PlannedPartner[] {
  const { fabric, packages } = context;
  const hosts = foreignHosts(context);
  const known = new Set(everyOrganization(fabric).map(({ name, mspId = defaultMspId(name) }) => mspId));
  const all = [
    ...sortedEntries(packages.partners ?? {}),
    ...sortedEntries(packages.invitations ?? {}).flatMap(([, { members }]) =>
      members.map((one) => [one.mspId, one] as const),
    ),
  ].filter(([, { mspId }]) => !known.has(mspId) && known.add(mspId));
  return all.map(([name, { peers, orderers, consenters = [] }]) => {
    const endpoints = [...new Set([...peers, ...orderers, ...consenters])]
      .map(parseEndpoint)
      .map(({ host, port }) => ({ address: hosts[host] ?? host, port }));
    const addresses = endpoints.map(({ address }) => address).filter((one) => isIPv4(one));
    return {
      name,
      sources: fabric.partners[name]?.sources ?? [...new Set(addresses)],
      dials: ["peer", "orderer"].map((role) => ({ role, port: "grpc" })),
      endpoints,
    };
  });
}
