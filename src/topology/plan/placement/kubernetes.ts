import type { ClusterSettings } from "../../../config/cluster-schema.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { objectName } from "../../../runtime/kubernetes/names.js";
import type { PlannedCluster } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { groupedBy } from "../services-on.js";
import type { Placement } from "./placement.js";

const loopback = "127.0.0.1";
const everywhere = "0.0.0.0";

/** A StatefulSet labels its pod with its name, a hyphen and a 10-character hash. A label may have 63 characters. */
const longestName = 52;

/**
 * Returns the name of a service's pod and Service. A name that is too long, or that starts with a digit, is shortened
 * and gets a hash. Deployed channels and certificates contain the result, so it must never change.
 */
export function podName(service: string): string {
  const name = objectName(service);
  if (name.length <= longestName && /^[a-z]/.test(name)) return name;
  const start = name.replace(/^(?![a-z])/, "n").slice(0, longestName - 9);
  return `${start.replace(/-+$/, "")}-${sha256(service.toLowerCase()).slice(0, 8)}`;
}

/** Returns the placement for a cluster. Each pod has a Service of the same name. A pod's containers share loopback. */
export function onCluster({ namespace, domain }: Pick<ClusterSettings, "namespace" | "domain">): Placement {
  const addressOf = (pod: string) => `${pod}.${namespace}.svc`;
  const hostOf = (base: string, port: number) => `${base}-${port}`;
  const sharedPort: Placement["sharedPort"] = (name, pod, port) => ({
    name,
    port,
    exposure: "private",
    address: addressOf(pod),
  });
  return {
    usesHostNetwork: false,
    locate: () => ({ path: ["cluster"], subject: "a pod" }),
    addressOf,
    // The last name is the pod's PTR record, which ZooKeeper looks up when another member connects.
    namesOf: (pod) => [addressOf(pod), `${addressOf(pod)}.${domain}`, `${pod}-0.${addressOf(pod)}.${domain}`],
    ownAddress: () => loopback,
    listenAddress: () => everywhere,
    externalAddress: () => undefined,
    // The kubelet probes from outside the pod. See `withOperationsTls`.
    probedAddress: everywhere,
    nameOf: ({ server }) => addressOf(server),
    containerOf: ({ role }) => role,
    guests: {
      baseOf: (pod) => pod,
      hostOf,
      place: ({ base, portName, port }) => ({
        server: hostOf(base, port),
        ports: [sharedPort(portName, hostOf(base, port), port)],
      }),
    },
    sharedPort,
    ownPort: (name, port) => ({ name, port, exposure: "loopback", address: loopback }),
    hostEntries: () => ({}),
  };
}

/** Plans the pods for these services. A pod with data is a single-replica StatefulSet, for a stable identity. */
export function planCluster(
  { context, namespace, ...settings }: ClusterSettings,
  services: readonly PlannedService[],
): PlannedCluster {
  const target = { context, namespace };
  return {
    ...settings,
    target,
    pods: [...groupedBy(services, ({ server }) => server)].map(([name, inside]) => ({
      name,
      address: onCluster({ ...settings, namespace }).addressOf(name),
      workload: inside.some(({ volumes }) => volumes.length > 0) ? "StatefulSet" : "Deployment",
      cluster: target,
    })),
  };
}
