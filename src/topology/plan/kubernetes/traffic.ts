import { isIP } from "node:net";
import { labelKey } from "../../../runtime/stored-names.js";
import { traitsOf } from "../../networks.js";
import { callersOf } from "../flows.js";
import type { PlannedCluster } from "../model/plan.js";
import type { PlannedPort } from "../model/service.js";
import { merged, type PlannedPod } from "./pods.js";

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
    // On EKS, an egress rule admits a Service's address only if the Service's selector has the rule's labels.
    selector: { [labelKey.stack]: pod.labels[labelKey.stack] ?? "", [labelKey.pod]: pod.name },
    ...(traitsOf(pod.main.role).reverseLookup ? { clusterIP: "None" } : {}),
    // Members must reach each other before they become ready. The Service has no other pod to route to anyway.
    ...(pod.workload === "StatefulSet" ? { publishNotReadyAddresses: true } : {}),
    // Without `appProtocol`, Istio takes a port named grpc for HTTP/2 without TLS.
    ports: ports.map(({ name, port }) => ({ name, port, targetPort: name, appProtocol: "tcp" })),
  };
}

/** Returns the Service or route that exposes a pod outside the cluster, if it is exposed. */
export function exposureOf({ outside }: Pick<PlannedCluster, "outside">, pod: PlannedPod) {
  const port = clientPort(pod);
  if (!outside || !port || outside.roles?.includes(pod.main.role) === false) return undefined;
  const own = outside.services[pod.main.name];
  const common = {
    name: `${pod.name}-${{ LoadBalancer: "balancer", NodePort: "node-port", TLSRoute: "route" }[outside.type]}`,
    annotations: merged(outside.annotations, own?.annotations),
    /** Undefined if applications connect to the load balancer's own address. */
    host: own?.host ?? ("host" in outside ? outside.host : undefined),
    port: outside.type === "TLSRoute" ? outside.port : (own?.port ?? port.port),
  };
  if (outside.type === "TLSRoute") {
    // Clients may send the node's name as SNI, so they need no DNS entry.
    const names = [pod.main.name.toLowerCase(), ...(own?.host && !isIP(own.host) ? [own.host] : [])];
    const spec = {
      parentRefs: [{ ...outside.gateway }],
      hostnames: [...new Set(names)],
      rules: [{ backendRefs: [{ name: pod.name, port: port.port }] }],
    };
    return { ...common, kind: "TLSRoute", spec } as const;
  }
  const balancer = outside.type === "LoadBalancer" ? outside : undefined;
  const spec = {
    ...serviceSpec(pod, [{ ...port, port: common.port }]),
    type: outside.type,
    ...(balancer?.sourceRanges ? { loadBalancerSourceRanges: balancer.sourceRanges } : {}),
    ...(balancer?.class ? { loadBalancerClass: balancer.class } : {}),
  };
  return { ...common, kind: "Service", spec } as const;
}

/** DNS at any address, because a node-local cache is not a pod. OpenShift's DNS pods listen on 5353. */
const dns = { ports: [53, 5353].flatMap((port) => ["UDP", "TCP"].map((protocol) => ({ port, protocol }))) };

/**
 * Returns a pod's NetworkPolicy, which allows the callers in the plan's flows. The policy selects callers by role, so
 * adding a member changes no other policy. A dependent pod, such as a chaincode, accepts traffic only from the pod that
 * it serves and from the exporter, and has no egress except to the user's destinations.
 */
export function policySpec({ restrictEgress }: Pick<PlannedCluster, "restrictEgress">, pod: PlannedPod) {
  const pods = (key: string, value: string) => ({ podSelector: { matchLabels: { [key]: value } } });
  const served = pod.labels[labelKey.serves];
  const allowed = [
    // The destination's own policy limits the ports.
    ...(served ? [] : [{ to: [pods(labelKey.stack, pod.labels[labelKey.stack] ?? "")] }]),
    ...pod.settings.egress.map(({ to, ports }) => ({
      to: [
        to.includes("/")
          ? { ipBlock: { cidr: to } }
          : { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": to } } },
      ],
      ...(ports ? { ports: ports.map((port) => ({ port, protocol: "TCP" })) } : {}),
    })),
  ];
  const isRestricted = served !== undefined || restrictEgress;
  return {
    ...pods(labelKey.pod, pod.name),
    policyTypes: isRestricted ? ["Ingress", "Egress"] : ["Ingress"],
    ...(isRestricted && allowed.length > 0 ? { egress: [dns, ...allowed] } : {}),
    ingress: dialledPorts(pod).flatMap((port) => {
      const ports = [{ port: port.port, protocol: "TCP" }];
      const callers = callersOf(pod.main.role, port);
      if (callers.includes("clients") || callers.includes("everyone")) return [{ ports }];
      const from = [
        ...(served ? [pods(labelKey.pod, served)] : []),
        ...callers.filter((role) => !served || role === "exporter").map((role) => pods(labelKey.role, role)),
      ];
      // An empty list would allow all sources.
      return from.length === 0 ? [] : [{ ports, from }];
    }),
  };
}
