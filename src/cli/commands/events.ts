import { z } from "zod";
import { openRecordStore } from "../../actions/records/open.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import { eventFile, type OperationEvent, readEvents } from "../../operations/event-file.js";
import { loadDeployedPlan } from "../../operations/stack/stack-ref.js";
import { type Paint, plain, table } from "../../operations/text/table.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { logProgress } from "../../runtime/scope.js";
import { byName } from "../../topology/names.js";
import type { CliCommand } from "../command.js";
import { sinceOption } from "../output/since.js";

const details = (audited: readonly string[]) => `
The audit log is the file .consortium/events.jsonl next to the stack file. Each entry records the time, user, host,
stack, command, arguments and result. The following commands are audited:
${audited.map((name) => `\n  ${name}`).join("")}

Secrets are never recorded. For exec, the program name is recorded but its arguments are not. To see Pulumi's own
operations, run pulumi stack history.

With --servers, the command reads the audit log that is stored on the servers or in the Kubernetes namespace. Each
entry shows the user, the command and the affected quorums. The log includes pulumi up and commands that were run from
other workstations.

Examples:
  npx consortium events --stack prod
  npx consortium events --stack prod --since 24h
  npx consortium events --stack prod --json | jq 'select(.command == "exec")'
  npx consortium events --stack prod --servers

Exit status:
  0  success
  2  the audit log could not be read, or a server could not be queried`;

/** Parsed command-line options. */
interface EventsOptions {
  readonly since?: Date;
  readonly servers?: true;
}

export const events: CliCommand<EventsOptions> = {
  name: "events",
  summary: "Show the audit log",
  description: "Show the audit log: which commands changed the stack, who ran them and when.",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .addOption(sinceOption())
      .option("--servers", "read the audit log on the servers, which covers all operators"),
  json: "print one JSON object per event",
  async run({ stackRef, options, paint }) {
    const isRecent = ({ time }: { readonly time: string }) =>
      options.since === undefined || new Date(time) >= options.since;
    if (options.servers) {
      const location = recordLocationOf(await loadDeployedPlan(stackRef));
      const { lines, errors } = await ConnectionPool.during(
        (connections) => openRecordStore(location, connections).readEvents(),
        failFast,
      );
      const shown = mergedEvents(lines).filter(isRecent);
      const text = options.json ? linesOf(shown) : serverEventsText(shown);
      return errors.length > 0 ? { text, notice: `${errors.join("\n")}\n`, status: 2 } : { text };
    }
    const { events: all, unreadable } = await readEvents(stackRef);
    const shown = all.filter((event) => event.stack === stackRef.label && isRecent(event));
    if (unreadable > 0) logProgress(`${eventFile(stackRef)}: skipped ${unreadable} malformed lines`);
    if (options.json) return { text: linesOf(shown) };
    if (shown.length > 0) return { text: eventsText(shown, paint) };
    return { notice: `no events for stack ${stackRef.label} in ${eventFile(stackRef)}\n` };
  },
};

function linesOf(events: readonly object[]): string {
  return events.map((event) => `${JSON.stringify(event)}\n`).join("");
}

/** Formats server-side events as a table, oldest first. */
function serverEventsText(shown: readonly ServerEvent[]): string {
  const rows = shown.map(({ time, user, host, command, quorums, servers }) => [
    time.replace(/\.\d+Z$/, "Z"),
    `${user}@${host}`,
    command,
    quorums.join(" "),
    servers.join(" "),
  ]);
  return `${table([["TIME", "USER", "COMMAND", "QUORUMS", "RECORDED ON"], ...rows]).join("\n")}\n`;
}

/** Formats events as a table, oldest first. */
export function eventsText(shown: readonly OperationEvent[], paint: Paint = plain): string {
  const rows = shown.map((event) => [
    event.time.replace(/\.\d+Z$/, "Z"),
    `${event.user}@${event.host}`,
    event.command,
    Object.entries(event.arguments)
      .map(([name, value]) => `${name}=${Array.isArray(value) ? value.join(",") : String(value)}`)
      .join(" "),
    `${event.seconds} s`,
    event.result === "done" ? event.result : ({ text: event.result, style: "warn" } as const),
  ]);
  return `${table([["TIME", "USER", "COMMAND", "ARGUMENTS", "DURATION", "RESULT"], ...rows], { paint }).join("\n")}\n`;
}

/** A command that started to change quorums, as one of the quorums' servers recorded it. */
const serverEntry = z.object({
  /** Start time, ISO 8601 in UTC. */
  time: z.string(),
  user: z.string(),
  /** The machine on which the command ran. */
  host: z.string(),
  /** A command name, or `pulumi up`. */
  command: z.string(),
  quorums: z.string().transform((names) => names.split(" ")),
});

/** A command, with the servers that recorded it. */
type ServerEvent = z.infer<typeof serverEntry> & { readonly servers: readonly string[] };

/** Merges the entries of several servers into events, oldest first. Skips malformed lines. */
export function mergedEvents(
  lines: readonly { readonly server: string; readonly line: string }[],
): ServerEvent[] {
  const merged = new Map<string, ServerEvent>();
  for (const { server, line } of lines) {
    const event = parseServerEvent(line);
    if (!event) continue;
    const { quorums, ...about } = event;
    const key = JSON.stringify([about.time, about.user, about.host, about.command]);
    const known = merged.get(key) ?? { ...about, quorums: [], servers: [] };
    merged.set(key, {
      ...known,
      quorums: sorted([...known.quorums, ...quorums]),
      servers: sorted([...known.servers, server]),
    });
  }
  return [...merged.values()].sort((a, b) => byName(a.time, b.time));
}

function parseServerEvent(line: string): z.infer<typeof serverEntry> | undefined {
  try {
    return serverEntry.parse(JSON.parse(line));
  } catch {
    return undefined;
  }
}

function sorted(names: readonly string[]): string[] {
  return [...new Set(names)].sort(byName);
}
