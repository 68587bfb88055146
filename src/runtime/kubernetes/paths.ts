/** The namespaced kinds in use, each with its API version and resource name. */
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
  PodMonitor: ["monitoring.coreos.com/v1", "podmonitors"],
  PrometheusRule: ["monitoring.coreos.com/v1", "prometheusrules"],
} as const;

export type ObjectKind = keyof typeof resources;

/** Returns an object's API path or, without a name, the collection's path. */
export function pathOf(namespace: string, kind: ObjectKind, name?: string): string {
  const [version, plural] = resources[kind];
  const all = `/${version === "v1" ? "api" : "apis"}/${version}/namespaces/${namespace}/${plural}`;
  return name === undefined ? all : `${all}/${name}`;
}

/** Returns a namespace's API path. */
export const namespacePath = (name: string): string => `/api/v1/namespaces/${name}`;

/** The fields that identify an object. */
export interface ObjectHead {
  readonly kind: ObjectKind | "Namespace";
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Returns the API path of the object that a manifest describes. */
export function pathOfObject({ kind, metadata: { name, namespace = "default" } }: ObjectHead): string {
  return kind === "Namespace" ? namespacePath(name) : pathOf(namespace, kind, name);
}
