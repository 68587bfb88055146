import * as pulumi from "@pulumi/pulumi";
import { asHost } from "../../src/runtime/pod.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { runCheck } from "../action.js";
import type { PreparedServer } from "../deployment-target.js";
import type { NetworkIdentity } from "../network-identity.js";

/** One server's data volumes, for services that are not quorum members. Their data has no replica to rebuild from. */
export interface GuardedData {
  readonly stack: string;
  readonly network: pulumi.Input<string>;
  readonly volumes: readonly string[];
}

/** Returns the services' data volumes, or undefined if they have none. */
export function guardedData(
  services: readonly PlannedService[],
  { stack, id }: NetworkIdentity,
): GuardedData | undefined {
  const volumes = services.flatMap((service) => service.volumes.map(({ name }) => name));
  return volumes.length === 0 ? undefined : { stack, network: id, volumes };
}

/**
 * Returns hooks that check that a server's data volumes still hold their data, before the first container is created
 * there. Without the check, the engine would recreate a lost volume and the service would start with no data. A run
 * that creates no container skips the check.
 * @param name unique in the program, because all hooks share one registry.
 */
export function dataGuard(
  name: string,
  server: PreparedServer,
  data: GuardedData,
): pulumi.ResourceHookBinding {
  let requested: Promise<void> | undefined;
  const query = new pulumi.ResourceHook(name, () => {
    requested ??= runCheck({ action: "data-loss-check", spec: { server: asHost(server.forActions), data } });
    return requested;
  });
  return { beforeCreate: [query] };
}
