import type {
  V1Container,
  V1PersistentVolumeClaimSpec,
  V1PodSpec,
  V1ServiceSpec,
} from "@kubernetes/client-node";
import { resources } from "../../../runtime/kubernetes/paths.js";
import type { Manifest } from "./objects.js";
import { readQuantity } from "./quantity.js";

/** CPUs, bytes and counts, by ResourceQuota name. */
export type Usage = Readonly<Record<string, number>>;

type Counted = Pick<Manifest, "kind" | "spec">;

/** Returns the total quota usage of these objects. Names are in the form that {@link usageName} returns. */
export function usageOf(objects: readonly Counted[]): Usage {
  const total: Record<string, number> = {};
  for (const [name, figure] of objects.flatMap(usageOfOne)) total[name] = (total[name] ?? 0) + figure;
  return total;
}

/** Normalises the names that a quota may use for the same resource: `cpu` is `requests.cpu`, `count/pods` is `pods`. */
export function usageName(name: string): string {
  return name.replace(/^(cpu|memory|ephemeral-storage)$/, "requests.$1").replace(/^count\//, "");
}

type Amount = readonly [name: string, figure: number];

function usageOfOne({ kind, spec }: Counted): Amount[] {
  if (kind === "Namespace") return [];
  const [version, plural] = resources[kind];
  const count: Amount = [version === "v1" ? plural : `${plural}.${version.split("/")[0]}`, 1];
  switch (kind) {
    case "Pod":
      return [count, ...podUsage(spec as V1PodSpec)];
    case "Deployment":
      return [count, ["replicasets.apps", 1]];
    case "Service": {
      const { type, ports = [] } = (spec ?? {}) as V1ServiceSpec;
      const nodePorts = type === "LoadBalancer" || type === "NodePort" ? ports.length : 0;
      return [
        count,
        ["services.loadbalancers", Number(type === "LoadBalancer")],
        ["services.nodeports", nodePorts],
      ];
    }
    case "PersistentVolumeClaim": {
      const { storageClassName, resources } = (spec ?? {}) as V1PersistentVolumeClaimSpec;
      const own: Amount[] = [count, ["requests.storage", readQuantity(resources?.requests?.storage ?? "0")]];
      const prefix = `${storageClassName}.storageclass.storage.k8s.io/`;
      return [...own, ...own.map(([name, figure]): Amount => [prefix + name, figure])];
    }
    default:
      return [count];
  }
}

/** A pod uses the sum of its running containers, or the size of its largest init container if that is more. */
function podUsage({ containers, initContainers = [] }: V1PodSpec): Amount[] {
  const amounts = ({ resources }: V1Container) =>
    (["requests", "limits"] as const).flatMap((bound) =>
      Object.entries(resources?.[bound] ?? {}).map(
        ([what, size]): Amount => [`${bound}.${what}`, readQuantity(size)],
      ),
    );
  const isSidecar = ({ restartPolicy }: V1Container) => restartPolicy === "Always";
  const used = new Map<string, number>();
  for (const [name, figure] of [...containers, ...initContainers.filter(isSidecar)].flatMap(amounts))
    used.set(name, (used.get(name) ?? 0) + figure);
  for (const [name, figure] of initContainers.flatMap(amounts))
    used.set(name, Math.max(used.get(name) ?? 0, figure));
  return [...used];
}
