/**
 * A restricted pod cannot leave the cluster's network, and a cluster may enforce no NetworkPolicy. The copy of a node has
 * that node's keys, so its own pod spec isolates it.
 */

import type { V1Container, V1EnvVar, V1PodSpec } from "@kubernetes/client-node";
import type { PlannedService } from "../model/service.js";
import { escapeDollars } from "./containers.js";

const loopback = "127.0.0.1";

/** Ends the names of a copy's pod and claims. */
export const copySuffix = "-rehearsal";

/** A channel may name a node by its IP address. gRPC sends every connection but those to loopback to this closed port. */
const withoutRoute: Readonly<Record<string, string>> = {
  HTTPS_PROXY: `http://${loopback}:1`,
  NO_PROXY: "",
  no_proxy: "",
};

/**
 * Returns the spec of a pod that runs copies of a deployed pod's services on other claims. They resolve no name but their
 * own, dial no address, and listen only on loopback.
 * @param commandOf returns the entrypoint and arguments that replace those of a service's container
 */
export function isolatedPodSpec(
  deployed: V1PodSpec,
  services: readonly PlannedService[],
  commandOf: (service: PlannedService) => Pick<V1Container, "command" | "args">,
): V1PodSpec {
  // A priority would let the copy preempt a member.
  const { affinity: _affinity, priorityClassName: _priority, ...spec } = deployed;
  const isolate = ({ readinessProbe: _ready, startupProbe: _started, ...container }: V1Container) => {
    const service = services.find((one) => one.container === container.name);
    return { ...container, ...(service && commandOf(service)), env: isolatedEnv(container.env ?? []) };
  };
  return {
    ...spec,
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 1,
    dnsPolicy: "None",
    dnsConfig: { nameservers: [loopback] },
    hostAliases: [{ ip: loopback, hostnames: services.map(({ name }) => name.toLowerCase()) }],
    initContainers: (spec.initContainers ?? []).map(isolate),
    containers: spec.containers.map(isolate),
    volumes: (spec.volumes ?? []).map(({ persistentVolumeClaim: claim, ...volume }) => ({
      ...volume,
      ...(claim && { persistentVolumeClaim: { claimName: claim.claimName + copySuffix } }),
    })),
  };
}

/** Leaves out the records, which describe the deployed pod and its volumes. */
function isolatedEnv(env: readonly V1EnvVar[]): V1EnvVar[] {
  return [
    ...env
      .filter(({ name, valueFrom }) => !valueFrom?.configMapKeyRef && !Object.hasOwn(withoutRoute, name))
      .map((one) => (one.value ? { ...one, value: one.value.replace(/^0\.0\.0\.0(?=:|$)/, loopback) } : one)),
    ...Object.entries(withoutRoute).map(([name, value]) => ({ name, value })),
  ];
}

/** Runs a service as planned. */
export const plannedCommand = ({ command }: PlannedService): Pick<V1Container, "args"> => ({
  args: command.map(escapeDollars),
});
