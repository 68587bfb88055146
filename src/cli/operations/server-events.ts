import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { openRecordStore } from "../../steps/records/open.js";
import { recordLocationOf } from "../../steps/records/record-store.js";
import type { Plan } from "../../topology/model/plan.js";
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

/** Reads the event logs of all servers in parallel, or that of the namespace. @throws ClusterError */
export async function readServerEvents(plan: Plan): Promise<ServerEvents> {
  const { lines, errors } = await ConnectionPool.during(
    (connections) => openRecordStore(recordLocationOf(plan), connections).readEvents(),
    failFast,
  );
  return { events: mergedEvents(lines), errors };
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
