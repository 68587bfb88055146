import type { Host } from "./host.js";

/** A namespace in a cluster. The credentials come from the operator's kubeconfig and are never stored in the stack. */
export interface ClusterTarget {
  readonly context: string;
  readonly namespace: string;
}

/** The location of a pod. On Kubernetes, this type is used wherever a Docker stack uses a server. */
export interface Pod {
  /** Name of the pod's workload and Service. */
  readonly name: string;
  /** The address that other pods connect to. */
  readonly address: string;
  readonly workload: "StatefulSet" | "Deployment";
  readonly cluster: ClusterTarget;
}

/** The server or pod that runs a service. */
export type HostOrPod = Host | Pod;

/** Whether a service runs on a cluster. */
export function isPod(server: HostOrPod): server is Pod {
  return "cluster" in server;
}

/** Narrows to a server, for operations that need SSH. @throws Error for a pod */
export function asHost(server: HostOrPod): Host {
  if (isPod(server))
    throw new Error(`${server.name} is a pod, and this operation is supported only on servers`);
  return server;
}

/** Returns the cluster of these members, or undefined if they run on servers. */
export function clusterOf(members: readonly { readonly server: HostOrPod }[]): ClusterTarget | undefined {
  return members.map(({ server }) => server).find(isPod)?.cluster;
}

/** Returns the kubectl command prefix for this namespace, for use in messages. */
export function kubectlOf({ context, namespace }: ClusterTarget): string[] {
  return ["kubectl", "--context", context, "-n", namespace];
}
