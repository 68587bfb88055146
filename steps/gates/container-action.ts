import { endPod, livePod, scale } from "../../hosts/kubernetes/pods.js";
import type { Links } from "../../hosts/links.js";
import { type HostOrPod, isPod, type Pod } from "../../hosts/pod.js";
import { dockerOf, outputOf } from "../../hosts/shell.js";
import { commandLine } from "../../hosts/ssh/index.js";
import type { PlannedService } from "../../topology/model/service.js";
import { requireLease } from "./lease.js";

/** A container lifecycle action. */
export type Action = "start" | "stop" | "restart";

/** The part of a service that an action needs. */
export type Acted = Pick<PlannedService, "name" | "container" | "stopSeconds">;

/** Seconds that Docker may take in addition to the service's own stop time. */
const dockerSeconds = 60;

/** Returns the Docker command for an action, with the service's stop timeout where it applies. */
export function actionCommand(action: Action, { container, stopSeconds }: Acted, user: string): string {
  const time = action === "start" ? [] : ["-t", String(stopSeconds)];
  return `${dockerOf(user)} ${commandLine([action, ...time, container])}`;
}

/** Starts, stops or restarts a service's container. @throws Error when Docker or the cluster rejects the request */
export async function actOn(
  action: Action,
  service: Acted,
  server: HostOrPod,
  links: Pick<Links, "to">,
): Promise<void> {
  if (action !== "start") requireLease();
  if (isPod(server)) return actOnPod(action, server);
  const link = await links.to(server);
  const result = await link.exec(actionCommand(action, service, server.ssh.user), {
    timeoutSeconds: service.stopSeconds + dockerSeconds,
  });
  outputOf(server.name, `${action} of ${service.name}`, result);
}

/** The containers of a pod start and stop together. */
async function actOnPod(action: Action, pod: Pod): Promise<void> {
  if (action === "stop") await scale(pod, 0);
  const ending = action === "start" ? undefined : await livePod(pod);
  if (ending) await endPod(pod, ending);
  if (action !== "stop") await scale(pod, 1);
}
