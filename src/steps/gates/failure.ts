import { shortReason } from "../../runtime/exchange.js";
import { isPod, kubectlOf } from "../../runtime/pod.js";
import type { Runtime, ServiceLocation } from "../../runtime/runtime.js";
import { commandLine, describeTarget } from "../../runtime/ssh/index.js";
import { objectName } from "../../topology/placement/kubernetes.js";
import type { UnmetCondition } from "../../topology/quorum/rules.js";

/** A container whose logs a message may show. */
export interface Watched extends ServiceLocation {
  readonly name: string;
}

/** Maximum number of members whose logs one message shows. Further members usually fail for the same reason. */
const shownLogs = 3;

/** The details of a failed wait. */
export interface Failure {
  /** The condition that does not hold. */
  readonly title: string;
  /** The reason why the wait ended. */
  readonly reason: string;
  readonly unmet: readonly UnmetCondition[];
  /** Containers whose logs may be shown. */
  readonly watched: readonly Watched[];
  /** The action to take after the cause is fixed. Default: {@link upAgain}. */
  readonly again?: string;
}

/** The action to take after a failed gate of `pulumi up`. */
const upAgain = "run pulumi up again to resume";

/** Formats a failed gate: its goal, the unmet conditions by server, the last log lines and the next command. */
export async function failureText(
  { title, reason, unmet, watched, again = upAgain }: Failure,
  runtime: Runtime,
): Promise<string> {
  // Loaded lazily: a gate that passes does not need the network types.
  const { explainExitLog: meaningOf } = await import("../../topology/networks.js");
  const concerned = watched.filter(({ name }) => unmet.some(({ member }) => member === name));
  const logs = await Promise.all(
    concerned.slice(0, shownLogs).map(async ({ name, container, server }) => {
      const [lines, check] = await runtime
        .to({ container, server })
        .then((service) => Promise.all([service.lastLines(), service.failedCheck()]))
        .catch((error: unknown) => [`(cannot be read: ${shortReason(error)})`, undefined] as const);
      const meaning = meaningOf(lines);
      return [
        ...(meaning === undefined ? [] : [`  ${name}: ${meaning}`]),
        `last log lines of ${container} on ${server.name}:\n${indented(lines)}`,
        ...(check === undefined ? [] : [`its last health check failed:\n${indented(check)}`]),
      ].join("\n");
    }),
  );
  const [first] = concerned;
  return [
    `${title}: ${reason}`,
    ...unmet.map(({ member, condition }) => {
      const at = watched.find(({ name }) => name === member);
      return `  ${member}${at ? ` on ${at.server.name}` : ""}: ${condition}`;
    }),
    ...logs,
    ...(first ? [`Next: ${logCommand(first)}   then ${again}.`] : []),
  ].join("\n");
}

function indented(lines: string): string {
  return lines.replaceAll(/^/gm, "    ");
}

/** Returns the command that shows more of a container's log. */
export function logCommand({ server, container }: Watched): string {
  if (isPod(server))
    return commandLine([
      ...kubectlOf(server.cluster),
      "logs",
      "--tail",
      "200",
      `${server.workload.toLowerCase()}/${server.name}`,
      "-c",
      container,
    ]);
  const { ssh } = server;
  const jump = ssh.jump ? ["-J", describeTarget(ssh.jump)] : [];
  const login = [...jump, "-p", String(ssh.port), `${ssh.user}@${ssh.host}`];
  return commandLine(["ssh", ...login, "docker", "logs", "--tail", "200", container]);
}

/** Returns instructions for removing a container and one of its volumes. */
export function removalCommand({ server, container }: ServiceLocation, volume: string): string {
  if (!isPod(server)) return `on ${server.name}: docker rm -f ${container} && docker volume rm ${volume}`;
  return `run: ${commandLine([...kubectlOf(server.cluster), "delete", `statefulset/${server.name}`, `pvc/${objectName(volume)}`])}`;
}
