import { runOnEveryServer } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { readRecords } from "../../runtime/kubernetes/records.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import { asRoot } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/index.js";
import { eventsFile } from "../../steps/gates/lease-scripts.js";
import { byName } from "../../topology/names.js";

/** The start of a change to quorums, as recorded on their servers. */
export interface ServerEvent {
  /** Start time, ISO 8601 in UTC. */
  readonly time: string;
  readonly user: string;
  /** The machine on which the command ran. */
  readonly host: string;
  /** A command name, or `pulumi up`. */
  readonly verb: string;
  readonly quorums: readonly string[];
  /** The servers that recorded it. */
  readonly servers: readonly string[];
}

/** The events, and an error for each server that could not be queried. */
export interface ServerEvents {
  readonly events: readonly ServerEvent[];
  readonly errors: readonly string[];
}

/** Reads the event logs of all servers in parallel. */
export async function readServerEvents(stack: string, servers: readonly SshHost[]): Promise<ServerEvents> {
  const file = quote(eventsFile({ stack }));
  const responses = await runOnEveryServer(servers, ({ ssh }) =>
    asRoot(ssh.user, `if [ -f ${file} ]; then cat ${file}; fi`),
  );
  return { events: mergedEvents(responses.lines), errors: responses.errors };
}

/** Reads the event log of a namespace. @throws ClusterError */
export async function readClusterEvents(cluster: ClusterTarget): Promise<ServerEvents> {
  const lines = (await readRecords(cluster))?.events?.split("\n") ?? [];
  return { events: mergedEvents(lines.map((line) => ({ server: cluster.namespace, line }))), errors: [] };
}

/** Merges the entries of several servers into events, oldest first. Skips malformed lines. */
export function mergedEvents(
  lines: readonly { readonly server: string; readonly line: string }[],
): ServerEvent[] {
  const merged = new Map<string, ServerEvent>();
  for (const { server, line } of lines) {
    const event = parseServerEvent(line);
    if (!event) continue;
    const { quorums, ...about } = event;
    const key = JSON.stringify([about.time, about.user, about.host, about.verb]);
    const known = merged.get(key) ?? { ...about, quorums: [], servers: [] };
    merged.set(key, {
      ...known,
      quorums: sorted([...known.quorums, ...quorums.split(" ")]),
      servers: sorted([...known.servers, server]),
    });
  }
  return [...merged.values()].sort((a, b) => byName(a.time, b.time));
}

function parseServerEvent(
  line: string,
): (Omit<ServerEvent, "quorums" | "servers"> & { quorums: string }) | undefined {
  try {
    const { time, user, host, verb, quorums } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const texts = { time, user, host, verb, quorums };
    return Object.values(texts).every((value) => typeof value === "string")
      ? (texts as ReturnType<typeof parseServerEvent>)
      : undefined;
  } catch {
    return undefined;
  }
}

function sorted(names: readonly string[]): string[] {
  return [...new Set(names)].sort(byName);
}
