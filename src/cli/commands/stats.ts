import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { operationsOf } from "../../operations/target.js";
import type { StatsReport } from "../../operations/target-operations.js";
import { joinLines } from "../../operations/text/lines.js";
import { sizeText } from "../../operations/text/size.js";
import { type Cell, type Paint, plain, table } from "../../operations/text/table.js";
import type { CliCommand } from "../command.js";
import { reportUnanswered } from "../output/unreachable.js";

const details = `
For each service, shows CPU usage, memory usage, resource limits and total disk I/O since the container started.
For each server, shows load, memory usage and total network traffic since the server booted.

Network traffic is not available per service, because most services use host networking.
${selectionHelp}

Examples:
  npx consortium service stats --stack prod
  npx consortium service stats --stack prod 'role:peer' --json | jq '.services[] | {service, memoryBytes}'

Exit status:
  0  success
  2  a server could not be queried`;

export const stats: CliCommand = {
  name: "stats",
  summary: "Show resource usage",
  description: "Show the current CPU, memory, disk and network usage of services and servers.",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  json: "print the statistics as JSON, with sizes in bytes",
  async run({ stackRef, paint }, patterns: readonly string[]) {
    const plan = await openStack(stackRef).deployed();
    const report = await operationsOf(plan).measure(selectServices(plan, patterns));
    return { report, text: statsText(report, paint), ...reportUnanswered(report.unreachable) };
  },
};

/** Usage at or above this fraction of the memory or CPU limit is highlighted. */
const near = 0.9;

/** Formats the statistics as tables. */
function statsText({ services, servers }: StatsReport, paint: Paint = plain): string {
  const rows = services.map((one): Cell[] => [
    one.service,
    one.server,
    limited(`${one.cpuPercent.toFixed(1)} %`, one.cpuPercent / 100, one.cpusLimit),
    one.cpusLimit === 0 ? "-" : String(one.cpusLimit),
    limited(sizeText(one.memoryBytes), one.memoryBytes, one.memoryLimitBytes),
    one.memoryLimitBytes === 0 ? "-" : sizeText(one.memoryLimitBytes),
    `${sizeText(one.blockReadBytes)} / ${sizeText(one.blockWrittenBytes)}`,
    String(one.processes),
  ]);
  const hosts = servers.map((one) => [
    one.server,
    `${one.load.toFixed(2)} of ${one.cpuCount}`,
    `${sizeText(one.memoryBytes - one.memoryFreeBytes)} of ${sizeText(one.memoryBytes)}`,
    `${sizeText(one.networkInBytes)} / ${sizeText(one.networkOutBytes)}`,
  ]);
  const head = ["SERVICE", "SERVER", "CPU", "LIMIT", "MEMORY", "LIMIT", "DISK READ / WRITTEN", "PROCESSES"];
  return joinLines(
    table([head, ...rows], { paint }),
    hosts.length > 0 && ["", ...table([["SERVER", "LOAD", "MEMORY", "NETWORK IN / OUT"], ...hosts])],
  );
}

function limited(text: string, used: number, limit: number): Cell {
  return limit > 0 && used >= near * limit ? { text, style: "warn" } : text;
}
