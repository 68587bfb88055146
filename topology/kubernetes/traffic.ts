import type { ClusterSettings } from "../../config/cluster-schema.js";
import { label } from "../../hosts/kubernetes/names.js";
import { callersOf } from "../flows.js";
import type { PlannedPort } from "../model/service.js";
import { traitsOf } from "../networks.js";
import type { PlannedPod } from "./pods.js";

/** Ports of a pod that other pods dial. */
function dialledPorts({ main }: PlannedPod): PlannedPort[] {
  return main.ports.filter(({ exposure }) => exposure !== "loopback");
}

/** The port of a pod that applications dial, if it has one. */
export function clientPort(pod: PlannedPod): PlannedPort | undefined {
  return dialledPorts(pod).find((port) => callersOf(pod.main.role, port).includes("clients"));
}

/** The Service of a pod. @param ports default: all that other pods dial */
export function serviceSpec(pod: PlannedPod, ports: readonly PlannedPort[] = dialledPorts(pod)) {
  return {
    selector: { [label.pod]: pod.name },
    ...(traitsOf(pod.main.role).reverseLookup ? { clusterIP: "None" } : {}),
    // Members must find each other to become ready, and there is no other pod to choose.
    ...(pod.workload === "StatefulSet" ? { publishNotReadyAddresses: true } : {}),
    ports: ports.map(({ name, port }) => ({ name, port, targetPort: name })),
  };
}

/** A route that passes TLS through. Clients ask for the node's own name, so they need no name service. */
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
 * Who may dial a pod: the callers of the plan's flows. By role, so that a further member changes no other policy. A pod
 * that works for another one is dialled by that one alone, and dials nobody.
 */
export function policySpec(pod: PlannedPod) {
  const pods = (key: string, value: string) => ({ podSelector: { matchLabels: { [key]: value } } });
  const served = pod.labels[label.serves];
  return {
    ...pods(label.pod, pod.name),
    policyTypes: served ? ["Ingress", "Egress"] : ["Ingress"],
    ingress: dialledPorts(pod).flatMap((port) => {
      const ports = [{ port: port.port, protocol: "TCP" }];
      const callers = callersOf(pod.main.role, port);
      if (callers.includes("clients")) return [{ ports }];
      const from = served ? [pods(label.pod, served)] : callers.map((role) => pods(label.role, role));
      // An empty list would let everybody in.
      return from.length === 0 ? [] : [{ ports, from }];
    }),
  };
}
