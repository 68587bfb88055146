import { conditionOf, type Reason } from "../../runtime/condition.js";
import { httpGet, shortReason } from "../../runtime/exchange.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/errors.js";
import type { CaughtUpCheck, ManualStepCheck, ReadyCheck } from "../../topology/plan/model/service.js";

/** Runs a check. Returns the reason for its failure, or undefined when it passes. */
export async function runReadyCheck(service: ServiceHandle, check: ReadyCheck): Promise<Reason | undefined> {
  try {
    switch (check.kind) {
      case "inside": {
        const { code, stderr } = await service.dialInside(check.host, check.port);
        return code === 0
          ? undefined
          : `its container cannot reach ${check.host}:${check.port} (${lastLine(stderr)}); restart Docker on the server, or check the firewall rules for Docker's networks`;
      }
      case "manual-step":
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
): Promise<Reason | undefined> {
  const log = await service.searchLog(words, { tail: progressLines });
  // Any idle line counts. Otherwise `status` would fail whenever a new block is being processed.
  if (new RegExp(idle).test(log)) return undefined;
  const [, height, newest] = [...log.matchAll(new RegExp(syncing, "g"))].at(-1) ?? [];
  if (height !== undefined)
    return conditionOf("it is catching up with the ledger, at ", { at: Number(height), of: Number(newest) });
  if (await hasRunFor(service, silentSeconds)) return undefined;
  return `its log shows no progress yet; this check is skipped if there is none ${silentSeconds} s after its start`;
}

/** Checks whether a running service waits for a manual step. */
export async function isWaiting(
  service: ServiceHandle,
  { port, words, silentSeconds }: ManualStepCheck,
): Promise<boolean> {
  if (await service.listens(port)) return false;
  return (
    (await service.searchLog(words, { tail: progressLines })) !== "" || hasRunFor(service, silentSeconds)
  );
}

async function hasRunFor(service: ServiceHandle, seconds: number): Promise<boolean> {
  const { startedAt } = await service.state();
  return startedAt !== undefined && Date.now() - Date.parse(startedAt) >= seconds * 1000;
}

function lastLine(text: string): string {
  return text.trim().split("\n").at(-1) || "no output";
}
