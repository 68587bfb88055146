import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { endpoint } from "../../src/runtime/endpoint.js";
import { resources } from "../../src/runtime/kubernetes/paths.js";
import type { PlannedPod } from "../../src/topology/kubernetes/pods.js";
import { clientPort, routeSpec, serviceSpec } from "../../src/topology/kubernetes/traffic.js";
import type { PodContext } from "./pod.js";

/**
 * Exposes a pod outside the cluster, if it has a client port and the stack configures external access. When the access
 * type changes, the old object remains until the end of the update.
 * @returns the external `host:port`
 */
export function exposePod(
  { plan, namespace }: PodContext,
  pod: PlannedPod,
): pulumi.Output<string> | undefined {
  const { outside } = plan.cluster;
  const port = clientPort(pod);
  if (!outside || !port) return undefined;
  const name = `${pod.name}-${{ LoadBalancer: "balancer", NodePort: "node-port", TLSRoute: "route" }[outside.type]}`;
  const metadata = namespace.metadata(name, pod.labels);
  const options = namespace.options({ parent: namespace });
  const spec = { ...serviceSpec(pod, [port]), type: outside.type };
  switch (outside.type) {
    case "TLSRoute": {
      const route = {
        apiVersion: resources.TLSRoute[0],
        kind: "TLSRoute",
        metadata,
        spec: routeSpec(pod, port, outside),
      };
      new k8s.apiextensions.CustomResource(name, route, options);
      return pulumi.output(endpoint(outside.host, outside.port));
    }
    case "NodePort":
      return new k8s.core.v1.Service(name, { metadata, spec }, options).spec.apply(({ ports }) =>
        endpoint(outside.host, ports[0]?.nodePort ?? 0),
      );
    case "LoadBalancer": {
      const annotations = {
        ...outside.annotations,
        "pulumi.com/waitFor": "jsonpath={.status.loadBalancer.ingress}",
      };
      const { status } = new k8s.core.v1.Service(
        name,
        { metadata: namespace.metadata(name, pod.labels, annotations), spec },
        options,
      );
      // The address is unknown during preview.
      return status.apply((known) => {
        const [ingress] = known?.loadBalancer?.ingress ?? [];
        return endpoint(ingress?.hostname ?? ingress?.ip ?? "pending", port.port);
      });
    }
  }
}
