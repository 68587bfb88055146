import type { Topology } from "../src/program/networks.js";
import { hasCluster, type Plan } from "../src/topology/plan/model/plan.js";
import { DockerTarget } from "./docker/target.js";
import { fabricComponents } from "./fabric/network-type.js";
import { fiscoComponents } from "./fisco/network-type.js";
import { Monitoring } from "./monitoring/monitoring.js";
import { wefeComponents } from "./wefe/network-type.js";

/** The network types, in creation order. */
export const networkTypes: Topology["networkTypes"] = [fabricComponents, fiscoComponents, wefeComponents];

/** Returns the components of a plan. */
export async function topologyOf(plan: Plan): Promise<Topology> {
  return {
    networkTypes,
    createTarget: await loadTarget(plan),
    createMonitoring: (args, opts) => new Monitoring("monitoring", args, opts),
  };
}

/** The Kubernetes SDK takes 0.4 s to load, so only a cluster loads it. */
async function loadTarget(plan: Plan): Promise<Topology["createTarget"]> {
  if (!hasCluster(plan)) return (args, parent) => new DockerTarget(args, parent);
  const { KubernetesTarget } = await import("./kubernetes/target.js");
  return (args, parent) => new KubernetesTarget(plan, args, parent);
}
