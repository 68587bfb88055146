/** What an update needs of the components, which it never imports. */

import type * as pulumi from "@pulumi/pulumi";
import type { Plan } from "../topology/plan/model/plan.js";
import { hasExporter } from "../topology/plan/monitoring/roles.js";
import type { EnforcedTrust, TrustByLedger } from "../topology/plan/monitoring/trust.js";
import type { PackageSecrets } from "../topology/plan/package-secrets.js";
import type { DeploymentTarget, DeploymentTargetArgs, StateParent } from "./deployment-target.js";
import type { DeployedNetworks, NetworkComponent, NetworkComponents } from "./network-type.js";
import type { Material } from "./service/material.js";
import type { CheckedStack } from "./stack.js";
import { certificatesOf, type MonitoringOutputs } from "./stack-outputs.js";

// Only Fabric has revocations.
export { newRevocations, publishAtStart as publishRevocations } from "./fabric/revocations.js";

/** The components of a plan. */
export interface Topology {
  /** The network types, in creation order. */
  readonly networkTypes: readonly NetworkComponents[];
  createTarget(args: DeploymentTargetArgs, parent: StateParent): DeploymentTarget;
  createMonitoring(args: MonitoringArgs, opts: pulumi.ComponentResourceOptions): MonitoringOutputs;
}

export interface MonitoringArgs {
  readonly plan: Plan;
  readonly target: DeploymentTarget;
  /** The networks' material, which has the client certificates of the probes. */
  readonly material: Material;
  /** The networks' certificates: expiry by name, ISO 8601. */
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;
  readonly trust: TrustByLedger<EnforcedTrust>;
  /** The user's `alertmanager.yml`. Secret. */
  readonly alertmanagerConfig: string | undefined;
  /** The networks. Monitoring changes after them, so it never expects a node that does not run yet. */
  readonly after: readonly pulumi.Resource[];
}

type CreatedNetwork = NetworkComponents & { readonly network: NetworkComponent };

/** Creates the component of each network, with its keys and its genesis record. */
export function createKeys(
  stack: CheckedStack,
  { networkTypes }: Topology,
  parent: pulumi.Resource | undefined,
): CreatedNetwork[] {
  return networkTypes.flatMap((type) => {
    const network = type.create(stack.plan, parent, stack);
    return network ? [{ ...type, network }] : [];
  });
}

/** Returns the parent of the resources that all networks share. */
export function stateParentOf(
  networks: readonly CreatedNetwork[],
  parent: pulumi.Resource | undefined,
): StateParent {
  const holder = networks.find(({ ownsSharedResources }) => ownsSharedResources);
  return holder
    ? { name: holder.key, parent: holder.network, before: { parent } }
    : { name: "network", ...(parent && { parent }) };
}

/** Creates the services of each network. A network may use the outputs of an earlier one. */
export function deployNetworks(
  networks: readonly CreatedNetwork[],
  target: DeploymentTarget,
  secrets: PackageSecrets,
): DeployedNetworks {
  const deployed = new Map();
  for (const { key, network } of networks) deployed.set(key, network.deployTo(target, { secrets, deployed }));
  return deployed;
}

/** Creates the monitoring, if the stack has an exporter. */
export function monitor(
  { plan, alertmanagerConfig }: CheckedStack,
  topology: Topology,
  { deployed, ...args }: Pick<MonitoringArgs, "target" | "after"> & { readonly deployed: DeployedNetworks },
  opts: pulumi.ComponentResourceOptions,
): MonitoringOutputs | undefined {
  if (!hasExporter(plan)) return undefined;
  const all = [...deployed.values()];
  const trust = Object.assign({}, ...all.map((one) => one.trust));
  const material = new Map(all.flatMap(({ shared }) => [...(shared?.material ?? [])]));
  const certificates = certificatesOf(deployed);
  return topology.createMonitoring(
    { ...args, plan, alertmanagerConfig, trust, material, certificates },
    opts,
  );
}
