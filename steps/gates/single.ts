import type { HostOrPod } from "../../hosts/pod.js";
import type { Reach } from "../../hosts/reach.js";
import type { PlannedService, ReadyCheck } from "../../topology/model/service.js";
import { askedOf } from "../networks.js";
import { lookAtService } from "./look-at-service.js";
import { deadlineSeconds } from "./member.js";
import { untilServing } from "./until-serving.js";
import type { Look } from "./wait.js";

/** Waits until a service that belongs to no quorum serves. @throws Error with what is missing */
export async function waitUntilServing(
  service: PlannedService,
  server: HostOrPod,
  again: string,
  reach: Reach,
): Promise<void> {
  const { name, container } = service;
  const checks = checksOf(service);
  await untilServing(
    { name, container, server, checks, deadlineSeconds, says: ["serves", "does not serve"], again },
    reach,
  );
}

/** Checks once, in the same way as `pulumi up`. @throws SshError for a wrong host key or a refused login */
export function lookAtSingle(service: PlannedService, server: HostOrPod, reach: Reach): Promise<Look> {
  const { name, container } = service;
  return lookAtService({ name, container, server, checks: checksOf(service) }, reach);
}

/** The checks of a service. A service without its own checks must listen on its planned ports. */
function checksOf(service: PlannedService): readonly ReadyCheck[] {
  return askedOf(service) ?? service.ports.map(({ address, port }) => ({ kind: "tcp", host: address, port }));
}

/** The conditions under which a service outside a quorum serves, as text for people. */
export function servesWhen(service: PlannedService): string {
  const { healthcheck } = service;
  const judged = healthcheck !== undefined && healthcheck.test[0] !== "NONE";
  const all = [...(judged ? ["its health check passes"] : []), ...checksOf(service).map(holds)];
  return all.length === 0 ? "its container runs" : all.join(", ");
}

function holds(check: ReadyCheck): string {
  switch (check.kind) {
    case "tcp":
      return `port ${check.port} accepts connections`;
    case "inside":
      return `its container reaches port ${check.port} of its server`;
    case "listens":
      return `its program listens at port ${check.port}`;
    case "http":
      return `${check.path} answers on port ${check.port}`;
    case "command":
      return `${check.command.join(" ")} answers`;
  }
}
