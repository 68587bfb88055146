import type { Host } from "./host.js";

/** A namespace of a cluster. The credentials come from the operator's kubeconfig and are never stack data. */
export interface ClusterTarget {
  readonly context: string;
  readonly namespace: string;
}

/** How to reach a pod. On a cluster it takes the place of a server. */
export interface Pod {
  /** Name of its workload and of its Service. */
  readonly name: string;
  /** Where other pods dial it. */
  readonly address: string;
  readonly workload: "StatefulSet" | "Deployment";
  readonly cluster: ClusterTarget;
}

/** What a service runs on. */
export type HostOrPod = Host | Pod;

/** Whether a service runs on a cluster. */
export function isPod(server: HostOrPod): server is Pod {
  return "cluster" in server;
}

/** For work that needs a login. @throws Error for a pod */
export function asHost(server: HostOrPod): Host {
  if (isPod(server)) throw new Error(`${server.name} is a pod, and this is done on servers only`);
  return server;
}

/** The cluster of these members; undefined when they run on servers. */
export function clusterOf(members: readonly { readonly server: HostOrPod }[]): ClusterTarget | undefined {
  return members.map(({ server }) => server).find(isPod)?.cluster;
}

/** The beginning of a command that a person types to look there. */
export function kubectlOf({ context, namespace }: ClusterTarget): string[] {
  return ["kubectl", "--context", context, "-n", namespace];
}
