import { sha256 } from "../../../protocols/formats/sha256.js";
import { byName, sortedEntries } from "../../plan/names.js";
import type { FabricContext } from "./context.js";
import { endpointText } from "./endpoints.js";
import type { OrdererMember } from "./ordering/orderer.js";
import type { Endpoint } from "./types.js";

/** An entry of a peer's `deliveryclient.addressOverrides`: it connects to `to` where a channel lists `from`. */
export interface AddressOverride {
  readonly from: string;
  readonly to: string;
  /** The organisation whose TLS CA signed the certificate at `to`. */
  readonly organization: string;
  /** The certificates of that CA (PEM), if it is another owner's. */
  readonly ca?: string;
}

/**
 * Returns the overrides of all peers. A peer connects to the orderers of the last configuration block that it has, so a
 * new peer starts with those of block 0. Once all of them are gone, every former endpoint leads to a current orderer.
 * External endpoints lead to internal ones, so that peers do not depend on NAT or a load balancer. So do former
 * ones: peers are replaced before the channels are updated, and a new peer replays the blocks that list them.
 * After a CA rotation, every endpoint has an override, because the earlier blocks do not have the new TLS CA.
 * @param endpoints the internal endpoints, by orderer
 * @param external the external endpoints, by orderer
 */
export function addressOverrides(
  { fabric, placement, packages }: FabricContext,
  orderers: readonly OrdererMember[],
  endpoints: Readonly<Record<string, Endpoint>>,
  external: Readonly<Record<string, Endpoint>> = {},
): AddressOverride[] {
  const targets = orderers.map(({ name, server, grpcPort: port, owner = "" }) => {
    const direct = { host: placement.addressOf(server), port };
    const to = endpointText(endpoints[name] ?? direct);
    const outside = external[name];
    const published = outside ? endpointText(outside) : to;
    return { to, published, current: [to, published, endpointText(direct)], name: `${name}:${port}`, owner };
  });
  const isGone = (endpoint: string) => !targets.some(({ current }) => current.includes(endpoint));
  const { genesis = [], listed = [], external: everExternal = [] } = packages.fabric ?? {};
  const needed = genesis.some(
    ({ channel, endpoints: first }) =>
      (channel === undefined || Object.hasOwn(fabric.channels, channel)) && first.every(isGone),
  );
  const isRotated = targets.some(({ owner }) => Object.hasOwn(fabric.caRotations, owner));
  const former = (needed || isRotated ? listed : everExternal).filter(isGone);
  return [
    ...targets.flatMap(({ to, published, current, owner }) =>
      (isRotated ? [...new Set(current)] : published === to ? [] : [published]).map((from) => ({
        from,
        to,
        organization: owner,
      })),
    ),
    ...sortedEntries(packages.invitations ?? {})
      .flatMap(([, { overrides }]) => overrides)
      .filter(({ from }) => isGone(from) && !listed.includes(from))
      .map((one) => ({ ...one, organization: sha256(one.ca).slice(0, 16) })),
    ...[...new Set(former)].sort(byName).flatMap((from, index) => {
      const target = targets.find(({ name }) => name === from) ?? targets[index % targets.length];
      return target ? [{ from, to: target.to, organization: target.owner }] : [];
    }),
  ];
}
