import type { HostOrPod } from "../../runtime/pod.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { PlannedService, ReadyCheck } from "../../topology/plan/model/service.js";
import { readyChecksOf } from "../networks.js";
import { deadlineSeconds } from "./member.js";
import { waitForService } from "./probe-service.js";

/** Waits until a service outside a quorum is ready. @throws Error with the unmet conditions */
export async function waitUntilServing(
  service: PlannedService,
  server: HostOrPod,
  again: string,
  runtime: Runtime,
): Promise<void> {
  const checks = checksOf(service);
  const { name, container } = service;
  await waitForService(
    { name, container, server, checks, deadlineSeconds, state: "serving", again },
    runtime,
  );
}

/** Returns a service's checks. A service without its own checks must listen on its planned ports. */
export function checksOf(service: PlannedService): readonly ReadyCheck[] {
  return (
    readyChecksOf(service) ?? service.ports.map(({ address, port }) => ({ kind: "tcp", host: address, port }))
  );
}

/** Describes the readiness conditions of a service outside a quorum. */
export function describeReadiness(service: PlannedService): string {
  const { healthcheck } = service;
  const evaluated = healthcheck !== undefined && healthcheck.test[0] !== "NONE";
  const all = [...(evaluated ? ["its health check passes"] : []), ...checksOf(service).map(describeCheck)];
  return all.length === 0 ? "its container is running" : all.join(", ");
}

function describeCheck(check: ReadyCheck): string {
  switch (check.kind) {
    case "tcp":
      return `port ${check.port} accepts connections`;
    case "inside":
      return `its container reaches port ${check.port} of its server`;
    case "listens":
      return `its process listens on port ${check.port}`;
    case "manual-step":
      return `its process listens on port ${check.port} or waits for a manual step`;
    case "http":
      return `${check.path} responds on port ${check.port}`;
    case "command":
      return `${check.command.join(" ")} responds`;
    case "caught-up":
      return "it has caught up with the ledger";
  }
}
