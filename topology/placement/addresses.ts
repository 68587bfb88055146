import type { Plan } from "../model/plan.js";
import { onCluster } from "./kubernetes.js";

/** Every name and address under which services and applications dial a server or pod. */
export function addressesOf(
  { servers, cluster }: Pick<Plan, "servers" | "cluster">,
  server: string,
): string[] {
  if (!cluster) return servers.filter(({ name }) => name === server).map(({ address }) => address);
  const { target, domain, outside } = cluster;
  return [
    ...onCluster({ ...target, domain }).namesOf(server),
    ...(outside && "host" in outside ? [outside.host] : []),
  ];
}

/** What a stack runs on, in words, if not on servers. Data does not move from one to another. */
export function groundOf({ cluster }: Pick<Plan, "cluster">): string | undefined {
  return cluster && `namespace ${cluster.target.namespace}`;
}
