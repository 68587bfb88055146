import type { ClusterSettings } from "../../config/cluster-schema.js";
import { labelKey } from "../../runtime/stored-names.js";
import { callersOf } from "../flows.js";
import type { PlannedPort } from "../model/service.js";
import { traitsOf } from "../networks.js";
import type { PlannedPod } from "./pods.js";

/** Returns the ports that other pods connect to. */
function dialledPorts({ main }: PlannedPod): PlannedPort[] {
  return main.ports.filter(({ exposure }) => exposure !== "loopback");
}

/** Returns the port that applications connect to, if any. */
export function clientPort(pod: PlannedPod): PlannedPort | undefined {
  return dialledPorts(pod).find((port) => callersOf(pod.main.role, port).includes("clients"));
}

/** Returns the Service spec of a pod. @param ports default: all ports that other pods connect to */
export function serviceSpec(pod: PlannedPod, ports: readonly PlannedPort[] = dialledPorts(pod)) {
  return {
    selector: { [labelKey.pod]: pod.name },
    ...(traitsOf(pod.main.role).reverseLookup ? { clusterIP: "None" } : {}),
    // Members must reach each other before they become ready. The Service has no other pod to route to anyway.
    ...(pod.workload === "StatefulSet" ? { publishNotReadyAddresses: true } : {}),
    ports: ports.map(({ name, port }) => ({ name, port, targetPort: name })),
  };
}

/** Returns a TLS passthrough route. Clients send the node's name as SNI, so they need no DNS entry. */
export function routeSpec(
  pod: PlannedPod,
  { port }: PlannedPort,
  { gateway }: Extract<ClusterSettings["outside"], { type: "TLSRoute" }>,
) {
  return {
    parentRefs: [{ ...gateway }],
    hostnames: [pod.main.name.toLowerCase()],
    rules: [{ backendRefs: [{ name: pod.name, port }] }],
  };
}

/**
 * Returns a pod's NetworkPolicy, which allows the callers in the plan's flows. The policy selects callers by role, so
 * adding a member changes no other policy. A dependent pod, such as a chaincode, accepts traffic only from the pod that
 * it serves and has no egress.
 */
export function policySpec(pod: PlannedPod) {
  const pods = (key: string, value: string) => ({ podSelector: { matchLabels: { [key]: value } } });
  const served = pod.labels[labelKey.serves];
  return {
    ...pods(labelKey.pod, pod.name),
    policyTypes: served ? ["Ingress", "Egress"] : ["Ingress"],
    ingress: dialledPorts(pod).flatMap((port) => {
      const ports = [{ port: port.port, protocol: "TCP" }];
      const callers = callersOf(pod.main.role, port);
      if (callers.includes("clients")) return [{ ports }];
      const from = served ? [pods(labelKey.pod, served)] : callers.map((role) => pods(labelKey.role, role));
      // An empty list would allow all sources.
      return from.length === 0 ? [] : [{ ports, from }];
    }),
  };
}
