import { z } from "zod";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { openRecordStore } from "../../actions/records/open.js";
import { recordLocationOf, type SharedEvent } from "../../actions/records/record-store.js";
import { eventFile, type OperationEvent, readEvents } from "../../operations/event-file.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines, listText } from "../../operations/text/lines.js";
import { type Paint, plain, table } from "../../operations/text/table.js";
import { ConnectionPool, failFast, type ServerOutput } from "../../runtime/connection-pool.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { byName } from "../../topology/plan/names.js";
import type { CliCommand } from "../command.js";
import { sinceOption } from "../output/since.js";

const details = (audited: readonly string[]) => `
Shows the shared audit log on the servers or in the Kubernetes namespace, which covers all operators and pulumi up:

  export     a private key was exported
  signature  a transaction, a channel update or a file for another owner was signed
  override   a check was overridden with --accept or CONSORTIUM_ACCEPT
  lease      a command started to change quorums

Entries of the kind command, and all results, come from .consortium/events.jsonl next to your stack file. The following
commands are audited:
${audited.map((name) => `\n  ${name}`).join("")}

Secrets are never recorded. For exec, the program name is recorded but its arguments are not. To see Pulumi's own
operations, run pulumi stack history.

Examples:
  npx consortium audit --stack prod
  npx consortium audit --stack prod --since 24h
  npx consortium audit --stack prod --json | jq 'select(.command == "service exec")'
  npx consortium audit --stack prod --local

Exit status:
  0  success
  2  the audit log could not be read, or a server could not be queried`;

/** Parsed command-line options. */
interface EventsOptions {
  readonly since?: Date;
  readonly local?: true;
}

export const audit: CliCommand<EventsOptions> = {
  name: "audit",
  summary: "Show the audit log",
  description: "Show the audit log: which commands changed the stack, who ran them and when.",
  details,
  needs: "stack",
  configure: (command) =>
    command.addOption(sinceOption()).option("--local", "read only the log next to the stack file"),
  json: "print one JSON object per event",
  async run({ stackRef, options, paint }) {
    const { events: all, unreadable } = await readEvents(stackRef);
    if (unreadable > 0) logProgress(`${eventFile(stackRef)}: skipped ${unreadable} malformed lines`);
    const { lines, errors } = options.local ? { lines: [], errors: [] } : await readShared(stackRef);
    const shown = mergedEvents(
      lines,
      all.filter(({ stack }) => stack === stackRef.label),
    ).filter(({ time }) => options.since === undefined || new Date(time) >= options.since);
    const failed = errors.length > 0 && {
      notice: joinLines(listText("the log may be incomplete", errors)),
      status: 2,
    };
    if (options.json) return { text: shown.map((one) => `${JSON.stringify(one)}\n`).join(""), ...failed };
    if (shown.length > 0) return { text: eventsText(shown, paint), ...failed };
    return failed || { notice: `no events for stack ${stackRef.label}\n` };
  },
};

function readShared(stackRef: StackRef): Promise<ServerOutput> {
  return ConnectionPool.during(
    async (connections) =>
      openRecordStore(recordLocationOf(await openStack(stackRef).deployed()), connections).readEvents(),
    failFast,
  ).catch((error: unknown) => ({ lines: [], errors: [messageOf(error)] }));
}

/** An entry of either log. Only the local one has results. */
interface ListedEvent extends Omit<SharedEvent, "kind">, Partial<Pick<OperationEvent, "result" | "seconds">> {
  readonly kind: SharedEvent["kind"] | "lease" | "command";
  /** The servers, or the namespace, that have the entry. */
  readonly servers: readonly string[];
}

/** Formats events as a table, oldest first. */
export function eventsText(shown: readonly ListedEvent[], paint: Paint = plain): string {
  // A server chooses these texts, and the table pads every row to the widest cell.
  const cut = (text: string, most = 80) => (text.length > most ? `${text.slice(0, most)}…` : text);
  const rows = shown.map(({ result = "-", ...event }) => [
    cut(event.time).replace(/\.\d+Z$/, "Z"),
    cut(`${event.user}@${event.host}`),
    event.kind,
    cut(event.command),
    event.servers.join(",") || "-",
    ["done", "-"].includes(result) ? result : ({ text: cut(result), style: "warn" } as const),
    cut(
      Object.entries(event.arguments)
        .map(([name, value]) => `${name}=${value}`)
        .join(" "),
      1000,
    ),
  ]);
  return joinLines(
    table([["TIME", "USER", "KIND", "COMMAND", "RECORDED ON", "RESULT", "ARGUMENTS"], ...rows], { paint }),
  );
}

/** A line of a server's log. A lease has only `quorums`: those with members on that server. */
const serverEntry = z.object({
  time: z.string(),
  user: z.string(),
  host: z.string(),
  command: z.string(),
  kind: z.enum(["export", "signature", "override", "lease"]).default("lease"),
  arguments: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]))
    .default({}),
  quorums: z.string().optional(),
});

/**
 * Merges equal entries of the servers and the local log, oldest first. Skips malformed lines. An entry that a server has
 * altered is a separate event, so it hides no other.
 */
export function mergedEvents(lines: ServerOutput["lines"], local: readonly OperationEvent[]): ListedEvent[] {
  const keyOf = (one: Omit<SharedEvent, "kind">) =>
    JSON.stringify([one.time, one.user, one.host, one.command, one.arguments]);
  const own = new Map(local.map((one) => [keyOf(one), one]));
  const onlyLocal = new Set(local);
  const merged = new Map<string, ListedEvent>();
  for (const { server, line } of lines) {
    const { data } = serverEntry.safeParse(parseJsonFields(line));
    if (!data) continue;
    const { quorums = "", ...event } = data;
    const key = `${event.kind} ${keyOf(event)}`;
    const known = merged.get(key);
    const same = own.get(keyOf(event));
    if (same) onlyLocal.delete(same);
    const leased = [known?.arguments.quorums ?? [], quorums.split(" ")].flat().map(String);
    merged.set(key, {
      ...event,
      ...(event.kind === "lease" && { arguments: { quorums: sorted(leased) } }),
      ...same,
      servers: sorted([...(known?.servers ?? []), server]),
    });
  }
  const commands = [...onlyLocal].map((one): ListedEvent => ({ ...one, kind: "command", servers: [] }));
  return [...commands, ...merged.values()].sort((a, b) => byName(a.time, b.time));
}

function sorted(names: readonly string[]): string[] {
  return [...new Set(names)].sort(byName);
}
