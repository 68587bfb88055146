import * as pulumi from "@pulumi/pulumi";
import { isPod } from "../../runtime/pod.js";
import type { Status } from "../../state/status.js";
import { dataOwnerOf } from "../../topology/plan/backup.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { runCheck } from "../action.js";
import type { PreparedServer, ServiceOptions } from "../deployment-target.js";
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
 * Returns hooks that check that the volumes of a server's services still hold their data, before the first container is
 * created there. Without the check, the engine would recreate a lost volume and the service would start with no data. A run
 * that creates no container skips the check.
 * @param name unique in the program, because all hooks share one registry.
 */
export function dataGuard(
  name: string,
  { forActions: server }: PreparedServer,
  services: readonly PlannedService[],
  { network, previous }: { readonly network: NetworkIdentity; readonly previous: Status },
): Pick<ServiceOptions, "hooks" | "volumeHooks"> {
  const data = guardedData(services, network);
  // A pod's init container checks its volumes.
  if (!data || isPod(server)) return {};
  const owners = Object.fromEntries(
    services.flatMap((service) => service.volumes.map(({ name }) => [name, dataOwnerOf(service)])),
  );
  const used = { ...data, volumes: data.volumes.filter((volume) => previous.usedVolumes.has(volume)) };
  const check = () => runCheck({ action: "data-loss-check", spec: { server, data, owners } });
  // A restore creates all missing volumes, but fills only its own, so this hook must record the loss instead of failing.
  const mark = () => runCheck({ action: "mark-lost-volumes", spec: { server, data: used } });
  return {
    hooks: beforeFirstCreation(name, check),
    ...(used.volumes.length > 0 && { volumeHooks: beforeFirstCreation(`${name}-volumes`, mark) }),
  };
}

function beforeFirstCreation(name: string, run: () => Promise<void>): pulumi.ResourceHookBinding {
  let requested: Promise<void> | undefined;
  const hook = new pulumi.ResourceHook(name, () => {
    requested ??= run();
    return requested;
  });
  return { beforeCreate: [hook] };
}
