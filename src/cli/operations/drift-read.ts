import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { dial } from "../../runtime/ssh/index.js";
import { parseProbe, probeScript } from "../../steps/drift/probe.js";
import type { ActualServer, Desired } from "../../topology/drift/types.js";

/** A failed query and its cause. */
export interface FailedQuery {
  readonly what: string;
  readonly reason: string;
}

/** The observed state of the servers, and the servers that could not be queried. */
export interface ObservedFleet {
  readonly seen: Readonly<Record<string, ActualServer>>;
  readonly notAsked: readonly FailedQuery[];
}

/** Inspects all servers in parallel, with one script each. An unreachable server does not affect the others. */
export async function observeServers(desired: Desired, servers: readonly SshHost[]): Promise<ObservedFleet> {
  const observed: Record<string, ActualServer> = {};
  const notAsked: FailedQuery[] = [];
  await Promise.all(
    servers.map(async (server) => {
      try {
        observed[server.name] = await observeServer(desired, server);
      } catch (error) {
        notAsked.push({ what: `server ${server.name}`, reason: reasonOf(error) });
      }
    }),
  );
  return { seen: observed, notAsked };
}

async function observeServer(desired: Desired, { name, ssh }: SshHost): Promise<ActualServer> {
  const connection = await dial(ssh, interactiveDialPolicy);
  try {
    const { code, stdout, stderr } = await connection.exec(rootShell(ssh.user), {
      stdin: probeScript(desired, name),
    });
    if (code !== 0) throw new Error(`exit status ${code}: ${stderr.trim().split("\n").slice(-3).join("; ")}`);
    return parseProbe(stdout);
  } finally {
    await connection.close();
  }
}

/** Returns the first line of an error message. */
export function reasonOf(error: unknown): string {
  const [first = ""] = messageOf(error).split("\n");
  return first;
}
