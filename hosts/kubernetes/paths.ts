/** The kinds of objects in a namespace that we work with: API version, and name in paths and roles. */
export const resources = {
  ConfigMap: ["v1", "configmaps"],
  Event: ["v1", "events"],
  PersistentVolumeClaim: ["v1", "persistentvolumeclaims"],
  Pod: ["v1", "pods"],
  ResourceQuota: ["v1", "resourcequotas"],
  Secret: ["v1", "secrets"],
  Service: ["v1", "services"],
  Deployment: ["apps/v1", "deployments"],
  StatefulSet: ["apps/v1", "statefulsets"],
  Job: ["batch/v1", "jobs"],
  NetworkPolicy: ["networking.k8s.io/v1", "networkpolicies"],
  PodDisruptionBudget: ["policy/v1", "poddisruptionbudgets"],
  Gateway: ["gateway.networking.k8s.io/v1", "gateways"],
  TLSRoute: ["gateway.networking.k8s.io/v1", "tlsroutes"],
} as const;

/** One of them. */
export type ObjectKind = keyof typeof resources;

/** Path of an object in the API; without a name, of all objects of that kind in the namespace. */
export function pathOf(namespace: string, kind: ObjectKind, name?: string): string {
  const [version, plural] = resources[kind];
  const all = `/${version === "v1" ? "api" : "apis"}/${version}/namespaces/${namespace}/${plural}`;
  return name === undefined ? all : `${all}/${name}`;
}

/** Path of a namespace. */
export const namespacePath = (name: string): string => `/api/v1/namespaces/${name}`;

/** What tells an object from all others. */
export interface ObjectHead {
  readonly kind: ObjectKind | "Namespace";
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Path of the object that a manifest describes. */
export function pathOfObject({ kind, metadata: { name, namespace = "default" } }: ObjectHead): string {
  return kind === "Namespace" ? namespacePath(name) : pathOf(namespace, kind, name);
}
