import type * as k8s from "@kubernetes/client-node";
import { type Api, connectApi } from "../../../runtime/kubernetes/api.js";
import { ignoring } from "../../../runtime/kubernetes/errors.js";
import { namespacePath, type ObjectKind, pathOf, resources } from "../../../runtime/kubernetes/paths.js";
import { type Records, readRecords } from "../../../runtime/kubernetes/records.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { type DryRun, dryRun, withLive } from "./dry-run.js";
import type { ClusterCheckSpec } from "./spec.js";
import { usesMonitors } from "./spec.js";

/** The part of a Gateway that preflight reads. */
interface Gateway {
  readonly spec: {
    readonly listeners: readonly {
      readonly tls?: { readonly mode?: string };
      readonly allowedRoutes?: { readonly namespaces?: { readonly from?: string } };
    }[];
  };
}

/** The observed cluster state. A field is `hidden` if RBAC forbids reading it, as namespaced roles usually do. */
export interface ClusterFacts {
  readonly version: string;
  readonly namespace: k8s.V1Namespace | undefined | "hidden";
  readonly nodes: readonly k8s.V1Node[] | "hidden";
  readonly classes: readonly k8s.V1StorageClass[] | "hidden";
  readonly volumes: readonly k8s.V1PersistentVolume[] | "hidden";
  readonly drivers: readonly k8s.V1CSIDriver[] | "hidden";
  readonly gateway: Gateway | undefined | "hidden";
  readonly hasRoutes: boolean;
  /** Whether the stack needs the API of the Prometheus Operator, and the cluster has it. */
  readonly hasMonitors?: boolean;
  /** Whether the built-in load balancer of k3s is seen to serve any Service. */
  readonly hasServiceLb?: boolean;
  /** Operations that the operator is not permitted to perform. */
  readonly denied: readonly string[];
  readonly records: Records | undefined;
  readonly quotas: readonly k8s.V1ResourceQuota[];
  readonly claims: readonly k8s.V1PersistentVolumeClaim[];
  /** The namespace's objects of the kinds that the stack uses. */
  readonly existing: readonly Manifest[];
  /** The stack's objects. */
  readonly dryRuns: readonly DryRun[];
}

/** Queries a cluster. Read-only. @throws ClusterError when a query fails */
export async function clusterFacts(spec: ClusterCheckSpec): Promise<ClusterFacts> {
  const { target, outside } = spec;
  const api = await connectApi(target);
  const version = (await api.get<k8s.VersionInfo>("/version"))?.gitVersion ?? "";
  const observed = <T>(requested: Promise<T>) =>
    requested.catch((error: unknown) => ignoring(403)(error) ?? ("hidden" as const));
  const inside = async <T>(kind: ObjectKind) =>
    (await api.list<T>(pathOf(target.namespace, kind)).catch(ignoring(403))) ?? [];
  const gateway = outside?.type === "TLSRoute" ? outside.gateway : undefined;
  const served = gateway && (await api.get<k8s.V1APIResourceList>(`/apis/${resources.TLSRoute[0]}`));
  const kinds = new Set([
    "Secret" as const,
    ...spec.objects.flatMap(({ kind }) => (kind === "Namespace" ? [] : kind)),
  ]);
  // The items of a list have no kind.
  const lists = [...kinds].map(async (kind) =>
    (await inside<Manifest>(kind)).map((one) => ({ ...one, kind, apiVersion: resources[kind][0] })),
  );
  const existing = (await Promise.all(lists)).flat();
  const namespace = await observed(api.get<k8s.V1Namespace>(namespacePath(target.namespace)));
  const denied = await queryDeniedPermissions(api, spec);
  const planned = withLive(
    spec.objects,
    typeof namespace === "object" ? [...existing, namespace as Manifest] : existing,
  );
  return {
    version,
    namespace,
    denied,
    existing,
    nodes: await observed(api.list<k8s.V1Node>("/api/v1/nodes", spec.nodes)),
    classes: await observed(api.list<k8s.V1StorageClass>("/apis/storage.k8s.io/v1/storageclasses")),
    volumes: await observed(api.list<k8s.V1PersistentVolume>("/api/v1/persistentvolumes")),
    drivers: await observed(api.list<k8s.V1CSIDriver>("/apis/storage.k8s.io/v1/csidrivers")),
    gateway:
      gateway && (await observed(api.get<Gateway>(pathOf(gateway.namespace, "Gateway", gateway.name)))),
    hasMonitors: usesMonitors(spec) && (await api.get(`/apis/${resources.PodMonitor[0]}`)) !== undefined,
    hasServiceLb: version.includes("+k3s") && (await runsServiceLb(api)),
    hasRoutes: served?.resources.some(({ kind }) => kind === "TLSRoute") ?? false,
    records: await readRecords(target).catch(ignoring(403)),
    quotas: await inside("ResourceQuota"),
    claims: existing.filter(({ kind }) => kind === "PersistentVolumeClaim") as k8s.V1PersistentVolumeClaim[],
    // Policies for the whole cluster also apply in the namespace `default`.
    dryRuns:
      denied.length > 0 ? planned : await dryRun(api, planned, namespace ? target.namespace : "default"),
  };
}

async function runsServiceLb(api: Api): Promise<boolean> {
  const path = "/apis/apps/v1/namespaces/kube-system/daemonsets";
  const sets = (await api.list<k8s.V1DaemonSet>(path).catch(ignoring(403))) ?? [];
  return sets.some(({ metadata }) => metadata?.labels?.["svccontroller.k3s.cattle.io/svcname"]);
}

async function queryDeniedPermissions(api: Api, spec: ClusterCheckSpec): Promise<string[]> {
  const requested = requiredRbacRules(spec).flatMap(({ apiGroups: [group], resources: names, verbs }) =>
    names.map(async (name) => {
      const [resource, subresource] = name.split("/");
      for (const action of verbs) {
        const resourceAttributes = {
          namespace: spec.target.namespace,
          group,
          resource,
          subresource,
          verb: action,
        };
        const path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
        const { status } = await api.send<k8s.V1SelfSubjectAccessReview>("POST", path, {
          spec: { resourceAttributes },
        });
        if (!status?.allowed) return [`${action} ${name}`];
      }
      return [];
    }),
  );
  return (await Promise.all(requested)).flat();
}

/** A rule of a Role. */
interface RbacRule {
  readonly apiGroups: readonly [string];
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
}

const read = ["get", "list", "watch"];
const write = [...read, "create", "update", "patch", "delete"];

/** Returns the RBAC rules that the operator needs in the namespace. The `edit` role covers all except custom resources. */
function requiredRbacRules({ outside, ...spec }: Pick<ClusterCheckSpec, "outside" | "objects">): RbacRule[] {
  const routes: RbacRule = {
    apiGroups: ["gateway.networking.k8s.io"],
    resources: ["tlsroutes"],
    verbs: write,
  };
  return [
    {
      apiGroups: [""],
      resources: ["configmaps", "persistentvolumeclaims", "pods", "secrets", "services"],
      verbs: write,
    },
    { apiGroups: [""], resources: ["events", "resourcequotas", "pods/log"], verbs: read },
    { apiGroups: [""], resources: ["pods/exec", "pods/portforward"], verbs: ["get", "create"] },
    { apiGroups: ["apps"], resources: ["deployments", "statefulsets"], verbs: write },
    { apiGroups: ["apps"], resources: ["deployments/scale", "statefulsets/scale"], verbs: ["patch"] },
    { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs: write },
    { apiGroups: ["policy"], resources: ["poddisruptionbudgets"], verbs: write },
    ...(outside?.type === "TLSRoute" ? [routes] : []),
    ...(usesMonitors(spec)
      ? [
          {
            apiGroups: ["monitoring.coreos.com"] as const,
            resources: ["podmonitors", "prometheusrules"],
            verbs: write,
          },
        ]
      : []),
  ];
}
