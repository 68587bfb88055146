import type { FleetServer } from "../hosts/fleet.js";
import { impatient } from "../hosts/round.js";
import { rootShell } from "../hosts/shell.js";
import { messageOf } from "../hosts/ssh/errors.js";
import { dial } from "../hosts/ssh/index.js";
import { parseProbe, probeScript } from "../steps/drift/probe.js";
import type { ActualServer, Desired } from "../topology/drift/types.js";

/** A failed query and its cause. */
export interface NotAsked {
  readonly what: string;
  readonly reason: string;
}

/** The observed state of the servers, and the servers that could not be queried. */
export interface SeenFleet {
  readonly seen: Readonly<Record<string, ActualServer>>;
  readonly notAsked: readonly NotAsked[];
}

/** Inspects all servers in parallel, with one script each. An unreachable server does not affect the others. */
export async function seeServers(desired: Desired, servers: readonly FleetServer[]): Promise<SeenFleet> {
  const seen: Record<string, ActualServer> = {};
  const notAsked: NotAsked[] = [];
  await Promise.all(
    servers.map(async (server) => {
      try {
        seen[server.name] = await seeServer(desired, server);
      } catch (error) {
        notAsked.push({ what: `server ${server.name}`, reason: reasonOf(error) });
      }
    }),
  );
  return { seen, notAsked };
}

async function seeServer(desired: Desired, { name, ssh }: FleetServer): Promise<ActualServer> {
  const link = await dial(ssh, impatient);
  try {
    const { code, stdout, stderr } = await link.exec(rootShell(ssh.user), {
      stdin: probeScript(desired, name),
    });
    if (code !== 0) throw new Error(`exit status ${code}: ${stderr.trim().split("\n").slice(-3).join("; ")}`);
    return parseProbe(stdout);
  } finally {
    await link.close();
  }
}

/** Returns the first line of an error message. */
export function reasonOf(error: unknown): string {
  const [first = ""] = messageOf(error).split("\n");
  return first;
}
