import { isUnreachable } from "../../runtime/connection-pool.js";
import { httpGet, shortReason } from "../../runtime/exchange.js";
import { isPod } from "../../runtime/pod.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/index.js";
import type { CaughtUpCheck, ReadyCheck } from "../../topology/model/service.js";
import type { ServiceReadySpec } from "../specs.js";
import { type ProbeResult, timeoutForObstacles } from "./wait.js";
import { type Watched, waitOrExplain } from "./wait-or-explain.js";

/** Probes the readiness of a service outside a quorum. @throws SshError for a wrong host key or a rejected login */
export async function probeService(
  { name, container, server, checks }: Pick<ServiceReadySpec, "name" | "container" | "server" | "checks">,
  runtime: Runtime,
): Promise<ProbeResult> {
  const missing = (condition: string) => ({ member: name, condition });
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
        ...notReady(`its pod is not running: ${obstacle.says}`, observed),
        ...timeoutForObstacles([obstacle]),
      };
    if (status === "exited" && isPod(server)) {
      const remedy = `run npx consortium start ${name}, or npx consortium wake if the network is hibernated`;
      return { ...notReady(`it was stopped: ${remedy}`, observed), deadlineSeconds: 0 };
    }
    const memory = outOfMemory ? " (its memory limit was reached)" : "";
    if (status !== "running") return notReady(`its container is ${status}${memory}`, observed);
    const checked =
      health === undefined ||
      health === "healthy" ||
      (health === "starting" && (await service.checkPasses()));
    if (!checked) return notReady(`its health status is ${health}`, observed);
    const failed = await Promise.all(checks.map((check) => runReadyCheck(service, check)));
    return {
      unmet: failed.flatMap((why) => (why === undefined ? [] : [missing(`${why}${memory}`)])),
      restarts: observed,
    };
  } catch (error) {
    if (error instanceof SshError && error.failure === "host-key") throw error;
    return notReady(shortReason(error));
  }
}

/** Runs a check. Returns the reason for its failure, or undefined when it passes. */
async function runReadyCheck(service: ServiceHandle, check: ReadyCheck): Promise<string | undefined> {
  try {
    switch (check.kind) {
      case "inside": {
        const { code, stderr } = await service.dialInside(check.host, check.port);
        return code === 0
          ? undefined
          : `its container cannot reach ${check.host}:${check.port} (${lastLine(stderr)}); restart Docker on the server, or check the firewall rules for Docker's networks`;
      }
      case "listens":
        return (await service.listens(check.port))
          ? undefined
          : `its process is not listening on port ${check.port}`;
      case "tcp":
        (await service.dial(check.host, check.port)).destroy();
        return undefined;
      case "http": {
        const { host, port, path, matches } = check;
        const { status, body } = await httpGet(await service.dial(host, port), host, path);
        if (status !== 200) return `${path} returns ${status}`;
        return matches === undefined || new RegExp(matches).test(body)
          ? undefined
          : `${path} returns ${lastLine(body)}`;
      }
      case "command": {
        const { stdout, stderr } = await service.run(check.command);
        return new RegExp(check.matches, "m").test(stdout)
          ? undefined
          : `${check.command.join(" ")}: ${lastLine(stdout + stderr)}`;
      }
      case "caught-up":
        return await findLag(service, check);
    }
  } catch (error) {
    if (error instanceof SshError && error.failure === "host-key") throw error;
    if (check.kind === "caught-up") return `its log cannot be read: ${shortReason(error)}`;
    return `${"port" in check ? `port ${check.port}` : check.command.join(" ")}: ${shortReason(error)}`;
  }
}

/** Number of log lines to search for progress. An idle process may log several lines a second for months. */
const progressLines = 1000;

/** Describes how far a process is behind its ledger. Returns undefined if the check passes. */
async function findLag(
  service: ServiceHandle,
  { words, idle, syncing, silentSeconds }: CaughtUpCheck,
): Promise<string | undefined> {
  const log = await service.searchLog(words, { tail: progressLines });
  // Any idle line counts. Otherwise `status` would fail whenever a new block is being processed.
  if (new RegExp(idle).test(log)) return undefined;
  const [, height, newest] = [...log.matchAll(new RegExp(syncing, "g"))].at(-1) ?? [];
  if (height !== undefined) return `it is catching up with the ledger, at height ${height} of ${newest}`;
  const { startedAt } = await service.state();
  if (startedAt !== undefined && Date.now() - Date.parse(startedAt) >= silentSeconds * 1000) return undefined;
  return `its log shows no progress yet; this check is skipped if there is none ${silentSeconds} s after its start`;
}

function lastLine(text: string): string {
  return text.trim().split("\n").at(-1) || "no output";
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
  const probe = () => probeService(service, runtime);
  await waitOrExplain({ ...messages, deadlineSeconds, probe, watched: [service] }, runtime);
}
