import type { HostOrPod } from "../../hosts/pod.js";
import type { Reach } from "../../hosts/reach.js";
import type { PlannedService, ReadyCheck } from "../../topology/model/service.js";
import { askedOf } from "../networks.js";
import { lookAtService } from "./look-at-service.js";
import { deadlineSeconds } from "./member.js";
import { untilServing } from "./until-serving.js";
import type { Look } from "./wait.js";

/** Waits until a service outside a quorum is ready. @throws Error with the unmet conditions */
export async function waitUntilServing(
  service: PlannedService,
  server: HostOrPod,
  again: string,
  reach: Reach,
): Promise<void> {
  const { name, container } = service;
  const checks = checksOf(service);
  await untilServing(
    { name, container, server, checks, deadlineSeconds, says: ["is serving", "is not serving"], again },
    reach,
  );
}

/** Probes once, with the same checks as `pulumi up`. @throws SshError for a wrong host key or a rejected login */
export function lookAtSingle(service: PlannedService, server: HostOrPod, reach: Reach): Promise<Look> {
  const { name, container } = service;
  return lookAtService({ name, container, server, checks: checksOf(service) }, reach);
}

/** Returns a service's checks. A service without its own checks must listen on its planned ports. */
function checksOf(service: PlannedService): readonly ReadyCheck[] {
  return askedOf(service) ?? service.ports.map(({ address, port }) => ({ kind: "tcp", host: address, port }));
}

/** Describes the readiness conditions of a service outside a quorum. */
export function servesWhen(service: PlannedService): string {
  const { healthcheck } = service;
  const judged = healthcheck !== undefined && healthcheck.test[0] !== "NONE";
  const all = [...(judged ? ["its health check passes"] : []), ...checksOf(service).map(holds)];
  return all.length === 0 ? "its container is running" : all.join(", ");
}

function holds(check: ReadyCheck): string {
  switch (check.kind) {
    case "tcp":
      return `port ${check.port} accepts connections`;
    case "inside":
      return `its container reaches port ${check.port} of its server`;
    case "listens":
      return `its process listens on port ${check.port}`;
    case "http":
      return `${check.path} responds on port ${check.port}`;
    case "command":
      return `${check.command.join(" ")} responds`;
  }
}
