import { shortReason } from "../../hosts/exchange.js";
import { isPod, kubectlOf } from "../../hosts/pod.js";
import type { Located, Reach } from "../../hosts/reach.js";
import { commandLine, describeTarget } from "../../hosts/ssh/index.js";
import { objectName } from "../../topology/placement/kubernetes.js";
import type { Unmet } from "../../topology/quorum/rules.js";

/** A container whose logs a message may show. */
export interface Watched extends Located {
  readonly name: string;
}

/** The largest number of members whose logs one message shows. More members usually fail for the same reason. */
const shownLogs = 3;

/** A failed wait, for the message about it. */
export interface Failure {
  /** The condition that does not hold. */
  readonly title: string;
  /** Why the wait ended. */
  readonly reason: string;
  readonly unmet: readonly Unmet[];
  /** Containers whose logs may be shown. */
  readonly watched: readonly Watched[];
  /** What to do after the cause is fixed. Default {@link upAgain}. */
  readonly again?: string;
}

/** How to continue after a failed gate of `pulumi up`. */
const upAgain = "run pulumi up again; it goes on here";

/**
 * Text of a failed gate: what it waited for, what is missing on which server, the last log lines and the next command.
 */
export async function failureText(
  { title, reason, unmet, watched, again = upAgain }: Failure,
  reach: Reach,
): Promise<string> {
  // Loaded only now: a gate that passes does not need the kinds of networks.
  const { meaningOf } = await import("../../topology/networks.js");
  const concerned = watched.filter(({ name }) => unmet.some(({ member }) => member === name));
  const logs = await Promise.all(
    concerned.slice(0, shownLogs).map(async ({ name, container, server }) => {
      const [lines, check] = await reach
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

/** The command a person types to see the whole log. */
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

/** Where a person types what, to remove a container with one of its volumes. */
export function removalCommand({ server, container }: Located, volume: string): string {
  if (!isPod(server)) return `on ${server.name}: docker rm -f ${container} && docker volume rm ${volume}`;
  return `here: ${commandLine([...kubectlOf(server.cluster), "delete", `statefulset/${server.name}`, `pvc/${objectName(volume)}`])}`;
}
