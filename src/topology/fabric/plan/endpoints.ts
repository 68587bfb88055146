/** Decides under which names and addresses the nodes of a Fabric network reach each other and are published. */

import { isIP } from "node:net";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import { storedPaths } from "../../../runtime/stored-names.js";
import type { NetworkPart } from "../../network-type.js";
import type { PlannedService } from "../../plan/model/service.js";
import { nodeName, sortedEntries } from "../../plan/names.js";
import { allNamed } from "../../plan/services-on.js";
import type { FabricContext } from "./context.js";
import { everyOrganization, type WrittenNode, writtenServices } from "./organizations.js";
import { placementsOf } from "./placements.js";
import type { Endpoint, FabricPlan, ForeignNodes, Partner } from "./types.js";

type Node = Pick<PlannedService, "name" | "server">;

/** Formats an endpoint as `host:port`. */
export const endpointText = ({ host, port }: Endpoint): string => `${host}:${port}`;

/** Parses `host:port`. */
export function parseEndpoint(text: string): Endpoint {
  const [host = "", port] = text.split(":");
  return { host, port: Number(port) };
}

/** Returns the hosts of another owner's nodes. */
export const hostsOf = ({
  peers,
  orderers,
  consenters = [],
}: Omit<ForeignNodes, "mspId" | "tlsCas">): string[] =>
  [...peers, ...orderers, ...consenters].map((one) => parseEndpoint(one).host.toLowerCase());

const knownForeignHosts = new WeakMap<FabricContext, Record<string, string>>();

/** Returns the IPv4 addresses of other owners' host names. No file can redirect a name of the stack's own nodes. */
export function foreignHosts(context: FabricContext): Readonly<Record<string, string>> {
  return knownForeignHosts.getOrInsertComputed(context, findForeignHosts);
}

function findForeignHosts({ fabric, packages, placement }: FabricContext): Record<string, string> {
  const files = [packages.invitations, packages.partners].flatMap((all) =>
    sortedEntries<Pick<Partner, "hosts">>(all ?? {}),
  );
  const own = [
    ...placementsOf(fabric).flatMap(({ name, server }) => [
      name,
      placement.addressOf(server),
      placement.externalAddress(server),
    ]),
    ...everyOrganization(fabric).flatMap(({ domain, nodes }) =>
      nodes.flatMap(({ name, externalEndpoint }) => [nodeName(name, domain), externalEndpoint?.host]),
    ),
  ].map((one) => one?.toLowerCase());
  const all = Object.assign({}, ...files.map(([, { hosts }]) => hosts), fabric.hostAliases);
  return Object.fromEntries(
    sortedEntries<string>(all).filter(([host]) => host !== "localhost" && !isIP(host) && !own.includes(host)),
  );
}

/**
 * Checks whether nodes resolve each other through the stack's hosts file. Unlike Docker's host entries, the file is not
 * part of a container's definition, so a new orderer or address replaces no other container.
 */
function usesHostsFile({ fabric: { ordering }, placement, packages }: FabricContext): boolean {
  if (usesBrokers(ordering) || !placement.usesHostNetwork) return false;
  return (ordering.endpoints ?? packages.fabric?.form ?? "names") === "names";
}

/** Returns the host at which consenters, and the peers of one organisation, reach a node. */
export function hostOf(context: FabricContext, { name, server }: Node): string {
  const address = context.placement.addressOf(server);
  return usesHostsFile(context) && isIP(address) ? name : address;
}

/** Returns a node's name resolution settings: the hosts file, or host entries for itself and the nodes that it dials. */
export function nameResolution(
  context: FabricContext,
  dialled: readonly Node[],
): Pick<PlannedService, "hosts" | "binds"> {
  return usesHostsFile(context)
    ? { hosts: {}, binds: [{ from: storedPaths(context.stack).hosts, path: "/etc/hosts", access: "read" }] }
    : { hosts: { ...foreignHosts(context), ...context.placement.hostEntries(dialled) } };
}

/** Returns the hosts file entries: every node needs the orderers, and a peer also needs its organisation's peers. */
export function hostsFileEntries(
  context: FabricContext,
  nodes: readonly PlannedService[],
): NonNullable<NetworkPart["hostsFiles"]> {
  if (!usesHostsFile(context)) return [];
  const foreign = [...new Set(nodes.map(({ server }) => server))].flatMap((on) =>
    Object.entries(foreignHosts(context)).map(([host, address]) => ({ on, host, address })),
  );
  const peers = Map.groupBy(
    nodes.filter(({ role }) => role === "peer"),
    ({ owner }) => owner,
  );
  const own = nodes.flatMap((node) => {
    const address = context.placement.addressOf(node.server);
    const all = node.role === "orderer" ? nodes : (peers.get(node.owner) ?? []);
    const callers = isIP(address) ? all : all.filter(({ server }) => server === node.server);
    return [...new Set(callers.map(({ server }) => server))].map((on) => ({ on, host: node.name, address }));
  });
  return [...own, ...foreign];
}

/** Returns a node's endpoint for applications, or undefined if they use its server's advertised address. */
export function externalEndpointOf(
  { placement }: FabricContext,
  { server, externalEndpoint }: Pick<WrittenNode, "server" | "externalEndpoint">,
  port: number,
): Endpoint | undefined {
  const host = placement.externalAddress(server);
  return externalEndpoint ?? (host === undefined ? undefined : { host, port });
}

/** Returns the external endpoints and additional certificate names of these nodes. */
export function planExternal(
  context: FabricContext,
  nodes: readonly Pick<PlannedService, "name" | "ports">[],
): Pick<FabricPlan, "external" | "sans"> {
  const external: Record<string, Endpoint> = {};
  const sans: Record<string, string[]> = {};
  for (const organization of everyOrganization(context.fabric))
    for (const node of writtenServices(organization)) {
      const name = nodeName(node.name, organization.domain);
      const port = allNamed(nodes, name)[0]?.ports[0]?.port;
      const endpoint = port === undefined ? undefined : externalEndpointOf(context, node, port);
      if (endpoint) external[name] = endpoint;
      const names = [...(node.externalEndpoint ? [node.externalEndpoint.host] : []), ...(node.sans ?? [])];
      if (names.length > 0) sans[name] = names;
    }
  return {
    ...(Object.keys(external).length === 0 ? {} : { external }),
    ...(Object.keys(sans).length === 0 ? {} : { sans }),
  };
}

/** Returns the `host:port` of these orderers as channels list them, and as service discovery reports them. */
export function listedEndpoints(
  { ordering, external = {} }: Pick<FabricPlan, "ordering" | "external">,
  orderers: readonly string[],
): string[] {
  return orderers.flatMap((name) => external[name] ?? ordering.endpoints[name] ?? []).map(endpointText);
}

/**
 * Checks whether a consenter's `host:port` refers to this orderer. A channel has either its name or its address.
 * @param orderer its name, its server's address and its port
 */
export function refersTo(
  consenter: string,
  { name, host, port }: Endpoint & { readonly name: string },
): boolean {
  return consenter === `${host}:${port}` || consenter === `${name}:${port}`;
}

/** Checks whether an orderer is one of these consenters. @param endpoint its server's address with its port */
export function isConsenter(
  name: string,
  endpoint: string | undefined,
  consenters: readonly string[],
): boolean {
  const [host = "", port] = endpoint?.split(":") ?? [];
  return consenters.some((consenter) => refersTo(consenter, { name, host, port: Number(port) }));
}
