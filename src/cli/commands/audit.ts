import { withAuditLog } from "../../actions/records/audit.js";
import { type ListedEvent, mergedEvents } from "../../actions/records/audit-entries.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import { eventFile, readEvents } from "../../operations/event-file.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines, listText } from "../../operations/text/lines.js";
import { type Paint, plain, table } from "../../operations/text/table.js";
import type { ServerOutput } from "../../runtime/connection-pool.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { CliCommand } from "../command.js";
import { sinceOption } from "../output/since.js";

const details = (audited: readonly string[]) => `
Shows the shared audit log on the servers or in the Kubernetes namespace, which covers all operators and pulumi up:

  update     pulumi up started to change the network, with its Git commit and the summary that plan prints
  issued     a certificate was issued, with its serial number
  revoked    a certificate was revoked, with its serial number
  export     a private key was exported
  signature  a transaction, a channel update or a file for another owner was signed
  override   a check was overridden with --accept or CONSORTIUM_ACCEPT
  lease      a command started to change quorums

Entries of the kind command, and all results, come from .consortium/events.jsonl next to your stack file. A backup
holds both logs, and a restore adds their entries to the shared one. The following commands are audited:
${audited.map((name) => `\n  ${name}`).join("")}

Secrets are never recorded. For exec, the program name is recorded but its arguments are not. To see Pulumi's own
operations, run pulumi stack history.

Examples:
  npx consortium audit --stack prod
  npx consortium audit --stack prod --since 24h
  npx consortium audit --stack prod --json | jq 'select(.kind == "issued") | .arguments'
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

async function readShared(stackRef: StackRef): Promise<ServerOutput> {
  try {
    const location = recordLocationOf(await openStack(stackRef).deployed());
    return await withAuditLog(location, (log) => log.readEvents());
  } catch (error) {
    return { lines: [], errors: [messageOf(error)] };
  }
}

const valueText = (value: ListedEvent["arguments"][string]) =>
  Array.isArray(value) && value.some((one) => one.includes(" ")) ? value.join(" | ") : String(value);

/** Formats events as a table, oldest first. */
export function eventsText(shown: readonly ListedEvent[], paint: Paint = plain): string {
  // A server chooses these texts, and the table pads every row to the widest cell.
  const cut = (text: string, most = 80) => (text.length > most ? `${text.slice(0, most)}…` : text);
  const rows = shown.map(({ result = "-", ...event }) => [
    cut(event.time).replace(/\.\d+Z$/, "Z"),
    cut(`${event.user}@${event.host}`),
    event.kind,
    cut(event.command),
    `${event.servers.join(",") || "-"}${event.restored ? " (restored)" : ""}`,
    ["done", "-"].includes(result) ? result : ({ text: cut(result), style: "warn" } as const),
    cut(
      Object.entries(event.arguments)
        .map(([name, value]) => `${name}=${valueText(value)}`)
        .join(" "),
      1000,
    ),
  ]);
  return joinLines(
    table([["TIME", "USER", "KIND", "COMMAND", "RECORDED ON", "RESULT", "ARGUMENTS"], ...rows], { paint }),
  );
}
