/** Parses and merges the entries of the audit logs. A server chooses what its log contains. */

import { z } from "zod";
import type { ServerOutput } from "../../runtime/connection-pool.js";
import { byName } from "../../topology/plan/names.js";
import { parseJsonFields } from "./lease-scripts.js";
import { type SharedEvent, sharedKinds } from "./record-store.js";

/** An entry of an operator's own log. */
interface LocalEvent extends Omit<SharedEvent, "kind"> {
  readonly result?: string | undefined;
  readonly seconds?: number | undefined;
}

/** An entry of any log. Only those of a local log have results. */
export interface ListedEvent extends LocalEvent {
  readonly kind: SharedEvent["kind"] | "lease" | "command";
  /** The servers, or the namespace, that have the entry. */
  readonly servers: readonly string[];
  /** Set if they have it only from a backup. */
  readonly restored?: true | undefined;
}

/** A line of a server's log. A lease has only `quorums`: those with members on that server. */
const serverEntry = z.object({
  time: z.string(),
  user: z.string(),
  host: z.string(),
  command: z.string(),
  kind: z.enum([...sharedKinds, "lease", "command"]).default("lease"),
  arguments: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]))
    .default({}),
  quorums: z.string().optional(),
  result: z.string().optional(),
  seconds: z.number().optional(),
  restored: z.literal(true).optional(),
});

const actOf = (one: LocalEvent) => JSON.stringify([one.time, one.user, one.host, one.command, one.arguments]);

/** Returns what the copies of one entry have in common. */
export function identityOf(event: Omit<ListedEvent, "servers">): string {
  const { kind, result } = event;
  const act = actOf(kind === "lease" ? { ...event, arguments: {} } : event);
  return `${kind} ${act} ${kind === "command" ? result : ""}`;
}

const sorted = (names: readonly string[]) => [...new Set(names)].filter(Boolean).sort(byName);

/**
 * Merges equal entries of the servers and the local log, oldest first. Skips malformed lines. An entry that a server has
 * altered is a separate event, so it hides no other.
 * @param lines `server` is empty for an entry that no server had
 */
export function mergedEvents(lines: ServerOutput["lines"], local: readonly LocalEvent[]): ListedEvent[] {
  const own = new Map(local.map((one) => [actOf(one), one]));
  const onlyLocal = new Set(local);
  const merged = new Map<string, ListedEvent>();
  for (const { server, line } of lines) {
    const { data } = serverEntry.safeParse(parseJsonFields(line));
    if (!data) continue;
    const { quorums = "", result, seconds, restored, ...shared } = data;
    const event = shared.kind === "command" ? { ...shared, result, seconds } : shared;
    const identity = identityOf(event);
    const known = merged.get(identity);
    const same = own.get(actOf(event));
    if (same) onlyLocal.delete(same);
    const leased = [known?.arguments.quorums ?? [], event.arguments.quorums ?? [], quorums.split(" ")];
    merged.set(identity, {
      ...event,
      ...(event.kind === "lease" && { arguments: { quorums: sorted(leased.flat().map(String)) } }),
      ...same,
      servers: sorted([...(known?.servers ?? []), server]),
      ...(restored && (!known || known.restored) && { restored }),
    });
  }
  const commands = [...onlyLocal].map((one): ListedEvent => ({ ...one, kind: "command", servers: [] }));
  return [...commands, ...merged.values()].sort((a, b) => byName(a.time, b.time));
}
