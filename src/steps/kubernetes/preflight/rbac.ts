import type { ClusterCheckSpec } from "./spec.js";

/** A rule of a Role. */
export interface RbacRule {
  readonly apiGroups: readonly [string];
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
}

const read = ["get", "list", "watch"];
const write = [...read, "create", "update", "patch", "delete"];

/** Returns the RBAC rules that the operator needs in the namespace. The `edit` role covers all but the routes. */
export function requiredRbacRules({ outside }: Pick<ClusterCheckSpec, "outside">): RbacRule[] {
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
  ];
}
