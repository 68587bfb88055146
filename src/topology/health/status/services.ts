import { textOf } from "../../../runtime/condition.js";
import type { ObservedContainer } from "../../../runtime/docker/container-state.js";
import { traitsOf } from "../../networks.js";
import { shortId } from "../../plan/images/catalogue.js";
import type { PlannedService } from "../../plan/model/service.js";
import { neverStarted } from "../never-started.js";
import { certificateFault, downMembers, isUnobserved } from "../quorum/health.js";
import type { CommonAlarm } from "./alarms.js";
import { hibernationOf, type Observation } from "./observed.js";
import type { ServiceStatus } from "./report.js";

/** A container that restarted within this many seconds may be in a crash loop. */
export const settledSeconds = 600;

/** Returns the status of one planned service. */
export function serviceStatus(service: PlannedService, observed: Observation): ServiceStatus {
  const { name, role, server } = service;
  const inspected = observed.servers[server];
  const container = inspected?.containers.find((one) => one.name === service.container);
  const unknown = inspected === undefined || inspected.engineProblem !== undefined;
  const silent = observed.slow?.includes(server)
    ? "its server is too slow to inspect"
    : "its server could not be queried";
  const hangs =
    container?.status === "paused" ||
    observed.hung?.includes(name) ||
    observed.quorums.some(({ health }) => health.members[name]?.hangs);
  const verdict: ServiceVerdict = unknown
    ? { level: "unknown" as const, message: inspected ? "Docker does not respond" : silent }
    : evaluateService(service, container, observed);
  const reason = verdict.level === "bad" ? observed.exitReasons?.[name] : undefined;
  return {
    service: name,
    role,
    server,
    state: unknown ? "unknown" : (container?.status ?? "absent"),
    ...verdict,
    ...(reason === undefined ? {} : { message: `${verdict.message}; it last exited because ${reason}` }),
    ...(verdict.alarm === "unhealthy" && hangs && { hangs }),
    ...(container ? { restarts: container.restarts } : {}),
    ...(container?.upSeconds === undefined ? {} : { upSeconds: container.upSeconds }),
    image: container ? `${shortImage(service.image)} ${shortId(container.image)}` : shortImage(service.image),
  };
}

type ServiceVerdict = Pick<ServiceStatus, "level" | "message"> & { readonly alarm?: CommonAlarm };

function evaluateService(
  service: PlannedService,
  container: ObservedContainer | undefined,
  observed: Observation,
): ServiceVerdict {
  if (!container) return { level: "bad", message: "its container is absent", alarm: "create-failed" };
  const isHibernated = hibernationOf(observed) !== undefined;
  if (isHibernated && !runs(container)) return { level: "good", message: "hibernated" };
  if (isHibernated)
    return {
      level: "bad",
      message: "is running although the network is hibernated; run npx consortium network wake",
    };
  if (container.obstacle)
    return { level: "bad", message: container.obstacle.message, alarm: container.obstacle.kind };
  if (container.status === "waiting")
    return { level: "bad", message: "its pod is starting or terminating", alarm: "unhealthy" };
  if (container.status === "paused")
    return { level: "bad", message: "its container is paused", alarm: "unhealthy" };
  if (container.status === "created" && container.startProblem === undefined)
    return { level: "bad", message: neverStarted(service.server, container.name), alarm: "create-failed" };
  if (container.status !== "running") {
    const why = container.outOfMemory ? " (its memory limit was reached)" : "";
    const problem = container.startProblem;
    const alarm =
      container.status === "restarting"
        ? "start-failed"
        : problem === undefined
          ? "stopped"
          : "create-failed";
    const next =
      problem === undefined
        ? ""
        : `; Docker cannot start the container: ${problem}; fix the cause, then run npx consortium service start`;
    return {
      level: "bad",
      message: `${container.status}, exit status ${container.exitCode ?? 0}${why}${next}`,
      alarm,
    };
  }
  const runner = observed.servers[service.server]?.node === undefined ? "Docker" : "the kubelet";
  const [replay] = observed.quorums.flatMap(({ health }) => health.members[service.name]?.replay ?? []);
  if (replay) return { level: "bad", message: textOf(replay), alarm: "replaying" };
  const [fault] = observed.quorums.flatMap(({ health }) => certificateFault(service.name, health) ?? []);
  if (fault) return { level: "bad", message: fault, alarm: "certificate-rejected" };
  const cannotWrite = observed.quorums.some(({ health }) => health.members[service.name]?.writeFailure);
  const waiting = observed.waiting?.[service.name];
  if (waiting) return { level: "warn", message: waiting };
  // Without a probe of its own, it is called through that node, whose alarm has the remedy.
  const isCalled = !traitsOf(service.role).asked && service.name in observed.unanswered;
  if (isCalled && service.belongsTo && isDown(service.belongsTo, observed))
    return { level: "warn", message: `cannot be checked while ${service.belongsTo} is not running` };
  const notReadyReason = notReadyReasonOf(service, observed);
  if (notReadyReason !== undefined)
    return observed.quorums.some(
      ({ health }) => service.name in health.members && isUnobserved(service, health),
    )
      ? { level: "unknown", message: notReadyReason }
      : { level: "bad", message: notReadyReason, alarm: cannotWrite ? "disk-failing" : "unhealthy" };
  if (container.health === "unhealthy")
    return { level: "bad", message: `${runner}'s health check fails`, alarm: "unhealthy" };
  // Docker may run its first health check long after the readiness check, so the readiness check takes precedence.
  if (container.health === "starting" && !service.ready?.length)
    return { level: "warn", message: "Docker's health check has not passed yet" };
  if (container.restarts > 0 && (container.upSeconds ?? 0) < settledSeconds)
    return {
      level: "warn",
      message: `${runner} restarted it ${container.upSeconds ?? 0} s ago`,
      alarm: "restarted",
    };
  return { level: "good", message: partOf(service, observed) };
}

const isDown = (member: string, { quorums }: Observation) =>
  quorums.some(({ health }) => ["exited", "absent"].includes(health.members[member]?.container.status ?? ""));

/** Checks whether the container is running, restarting or paused. */
function runs({ status }: ObservedContainer): boolean {
  return status === "running" || status === "restarting" || status === "paused";
}

/** Returns why a running service is not ready. */
function notReadyReasonOf({ name }: PlannedService, observed: Observation): string | undefined {
  const unmet = observed.quorums
    .flatMap(({ quorum, health }) => downMembers(quorum, health))
    .find(({ member }) => member === name);
  return unmet?.condition ?? observed.unanswered[name];
}

/** Returns the current role of a healthy service. */
function partOf({ name, role, ready = [] }: PlannedService, observed: Observation): string {
  const own = observed.quorums.find(({ quorum }) => quorum.members.some((member) => member.name === name));
  const member = own?.quorum.members.find((one) => one.name === name);
  if (own && member) return own.health.rules.part?.(member, own.quorum, own.health) ?? "serving";
  if (observed.answered?.includes(name)) return "ready";
  if (ready.length > 0 && ready.every(({ kind }) => kind === "listens")) return "listening";
  return traitsOf(role).asked || ready.length > 0 ? "ready" : "running";
}

/** Strips the registry and digest from a reference. A catalogue name is unchanged. */
function shortImage(image: string): string {
  return image.replace(/@sha256:.*$/, "").replace(/^.*\//, "");
}
