import { conditionOf, type Reason } from "../../runtime/condition.js";
import { isUnreachable } from "../../runtime/connection-pool.js";
import { shortReason } from "../../runtime/exchange.js";
import { isPod } from "../../runtime/pod.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { logWarning } from "../../runtime/scope.js";
import { SshError } from "../../runtime/ssh/index.js";
import type { ReadyCheck } from "../../topology/plan/model/service.js";
import type { ServiceReadySpec } from "../specs.js";
import { isWaiting, runReadyCheck } from "./ready-check.js";
import { type ProbeResult, timeoutForObstacles } from "./wait.js";
import { type Watched, waitOrExplain } from "./wait-or-explain.js";

/** Probes the readiness of a service outside a quorum. @throws SshError for a wrong host key or a rejected login */
export async function probeService(
  { name, container, server, checks }: Pick<ServiceReadySpec, "name" | "container" | "server" | "checks">,
  runtime: Runtime,
): Promise<ProbeResult & { readonly waiting?: string }> {
  const missing = (...reasons: Reason[]) => ({ member: name, ...conditionOf(...reasons) });
  const notReady = (condition: string, restarts = {}) => ({ unmet: [missing(condition)], restarts });
  let service: ServiceHandle;
  try {
    service = await runtime.to({ container, server });
  } catch (error) {
    if (!isUnreachable(error)) throw error;
    return notReady(`its server is unreachable (${shortReason(error)})`);
  }
  try {
    const { status, restarts, health, outOfMemory, obstacle } = await service.state();
    const observed = { [name]: restarts };
    if (obstacle)
      return {
        ...notReady(`its pod is not running: ${obstacle.message}`, observed),
        ...timeoutForObstacles([obstacle]),
      };
    if (status === "exited" && isPod(server)) {
      const remedy = `run npx consortium service start ${name}, or npx consortium network wake if the network is hibernated`;
      return { ...notReady(`it was stopped: ${remedy}`, observed), deadlineSeconds: 0 };
    }
    const memory = outOfMemory ? " (its memory limit was reached)" : "";
    if (status !== "running") return notReady(`its container is ${status}${memory}`, observed);
    const manual = checks.find((check) => check.kind === "manual-step");
    if (manual && (await isWaiting(service, manual)))
      return { unmet: [], restarts: observed, waiting: manual.message };
    const checked =
      health === undefined ||
      health === "healthy" ||
      (health === "starting" && (await service.checkPasses()));
    if (!checked) return notReady(`its health status is ${health}`, observed);
    const failed = await Promise.all(checks.map((check) => runReadyCheck(service, check)));
    return {
      unmet: failed.flatMap((why) => (why === undefined ? [] : [missing(why, memory)])),
      restarts: observed,
    };
  } catch (error) {
    if (error instanceof SshError && error.failure === "host-key") throw error;
    return notReady(shortReason(error));
  }
}

/** The parameters for waiting until a service outside a quorum is ready. */
export interface ServiceWait extends Watched {
  readonly checks: readonly ReadyCheck[];
  readonly deadlineSeconds: number;
  /** The word for the awaited state in messages. Default: `ready`. */
  readonly state?: "ready" | "serving";
  /** The action to take after the cause of a failure is fixed. Default: run `pulumi up` again. */
  readonly again?: string | undefined;
}

/** Waits until a service is ready. @throws Error with the unmet conditions and its last log lines */
export async function waitForService(service: ServiceWait, runtime: Runtime): Promise<void> {
  const { name, deadlineSeconds, state = "ready", again } = service;
  const messages = { title: `${name} is not ${state}`, goal: `${name} is ${state}`, again };
  let waiting: string | undefined;
  const probe = async () => {
    const result = await probeService(service, runtime);
    waiting = result.waiting;
    return result;
  };
  await waitOrExplain({ ...messages, deadlineSeconds, probe, watched: [service] }, runtime);
  if (waiting) logWarning(`${name} ${waiting}`);
}
