import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { deletePodAndWait, livePod, scale } from "../../runtime/kubernetes/pods.js";
import { type HostOrPod, isPod, type Pod } from "../../runtime/pod.js";
import { dockerOf, outputOf } from "../../runtime/shell.js";
import { commandLine } from "../../runtime/ssh/index.js";
import type { PlannedService } from "../../topology/model/service.js";
import { requireLease } from "./lease.js";

/** A container lifecycle action. */
export type Action = "start" | "stop" | "restart";

/** The part of a service that an action needs. */
export type ActionTarget = Pick<PlannedService, "name" | "container" | "stopSeconds">;

/** Seconds that Docker may take in addition to the service's own stop time. */
const dockerSeconds = 60;

/** Returns the Docker command for an action, with the service's stop timeout where it applies. */
export function actionCommand(
  action: Action,
  { container, stopSeconds }: ActionTarget,
  user: string,
): string {
  const time = action === "start" ? [] : ["-t", String(stopSeconds)];
  return `${dockerOf(user)} ${commandLine([action, ...time, container])}`;
}

/** Starts, stops or restarts a service's container. @throws Error when Docker or the cluster rejects the request */
export async function runContainerAction(
  action: Action,
  service: ActionTarget,
  server: HostOrPod,
  connections: Pick<ConnectionPool, "to">,
): Promise<void> {
  if (action !== "start") requireLease();
  if (isPod(server)) return runPodAction(action, server);
  const connection = await connections.to(server);
  const result = await connection.exec(actionCommand(action, service, server.ssh.user), {
    timeoutSeconds: service.stopSeconds + dockerSeconds,
  });
  outputOf(server.name, `${action} of ${service.name}`, result);
}

/** The containers of a pod start and stop together. */
async function runPodAction(action: Action, pod: Pod): Promise<void> {
  if (action === "stop") await scale(pod, 0);
  const ending = action === "start" ? undefined : await livePod(pod);
  if (ending) await deletePodAndWait(pod, ending);
  if (action !== "stop") await scale(pod, 1);
}
