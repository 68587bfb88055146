import type { Plan } from "../model/plan.js";
import { allNamed } from "../services-on.js";
import { onCluster, podName } from "./kubernetes.js";
import type { Placement } from "./placement.js";
import { onServers } from "./servers.js";

/** Returns the placement of a plan. */
export function placementOf({ servers, cluster }: Pick<Plan, "servers" | "cluster">): Placement {
  return cluster
    ? onCluster({ ...cluster.target, domain: cluster.domain })
    : onServers(Object.fromEntries(servers.map((server) => [server.name, server])));
}

/** Returns all names and addresses at which services and applications reach a server or pod. */
export function addressesOf(
  { servers, cluster }: Pick<Plan, "servers" | "cluster">,
  server: string,
): string[] {
  if (!cluster)
    return allNamed(servers, server).flatMap(({ address, externalAddress }) => [
      address,
      ...(externalAddress ? [externalAddress] : []),
    ]);
  const { target, domain, outside } = cluster;
  return [
    ...onCluster({ ...target, domain }).namesOf(server),
    ...(outside && "host" in outside ? [outside.host] : []),
    ...Object.entries(outside?.services ?? {}).flatMap(([name, { host }]) =>
      host !== undefined && podName(name) === server ? [host] : [],
    ),
  ];
}

/** Returns the `host:port` at which applications reach a `host:port` that a server advertises. */
export function externalEndpoint({ servers }: Pick<Plan, "servers">, endpoint: string): string {
  const server = servers.find(({ address }) => endpoint.startsWith(`${address}:`));
  return server?.externalAddress ? endpoint.replace(server.address, server.externalAddress) : endpoint;
}

/** Returns `namespace NAME` for a cluster, or undefined for servers. Data cannot move between deployment targets. */
export function describeDeploymentTarget({ cluster }: Pick<Plan, "cluster">): string | undefined {
  return cluster && `namespace ${cluster.target.namespace}`;
}
