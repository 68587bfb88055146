import { isUnreachable } from "../../runtime/connection-pool.js";
import { httpGet, shortReason } from "../../runtime/exchange.js";
import { isPod } from "../../runtime/pod.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/index.js";
import type { ReadyCheck } from "../../topology/model/service.js";
import type { UnmetCondition } from "../../topology/quorum/rules.js";
import type { ServiceReadySpec } from "../specs.js";
import { type ProbeResult, timeoutForObstacles } from "./wait.js";

/** Probes the readiness of a service outside a quorum. @throws SshError for a wrong host key or a rejected login */
export async function probeService(
  { name, container, server, checks }: Pick<ServiceReadySpec, "name" | "container" | "server" | "checks">,
  runtime: Runtime,
): Promise<ProbeResult> {
  const missing = (condition: string): UnmetCondition => ({ member: name, condition });
  let service: ServiceHandle;
  try {
    service = await runtime.to({ container, server });
  } catch (error) {
    if (!isUnreachable(error)) throw error;
    return { unmet: [missing(`its server is unreachable (${shortReason(error)})`)], restarts: {} };
  }
  try {
    const { status, restarts, health, outOfMemory, obstacle } = await service.state();
    const observed = { [name]: restarts };
    if (obstacle)
      return {
        unmet: [missing(`its pod is not running: ${obstacle.says}`)],
        restarts: observed,
        ...timeoutForObstacles([obstacle]),
      };
    if (status === "exited" && isPod(server))
      return {
        unmet: [
          missing(
            `it was stopped: run ./consortium start ${name}, or ./consortium wake if the network is hibernated`,
          ),
        ],
        restarts: observed,
        deadlineSeconds: 0,
      };
    const memory = outOfMemory ? " (its memory limit was reached)" : "";
    if (status !== "running")
      return { unmet: [missing(`its container is ${status}${memory}`)], restarts: observed };
    const checked =
      health === undefined ||
      health === "healthy" ||
      (health === "starting" && (await service.checkPasses()));
    if (!checked) return { unmet: [missing(`its health status is ${health}`)], restarts: observed };
    const failed = await Promise.all(checks.map((check) => runReadyCheck(service, check)));
    return {
      unmet: failed.flatMap((why) => (why === undefined ? [] : [missing(`${why}${memory}`)])),
      restarts: observed,
    };
  } catch (error) {
    if (error instanceof SshError && error.failure === "host-key") throw error;
    return { unmet: [missing(shortReason(error))], restarts: {} };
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
    }
  } catch (error) {
    if (error instanceof SshError && error.failure === "host-key") throw error;
    return `${"port" in check ? `port ${check.port}` : check.command.join(" ")}: ${shortReason(error)}`;
  }
}

function lastLine(text: string): string {
  return text.trim().split("\n").at(-1) || "no output";
}
