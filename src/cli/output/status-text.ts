import { counted } from "../../config/findings.js";
import type { StackReport } from "../../operations/inspect/unfinished.js";
import { sizeText } from "../../operations/text/size.js";
import { type Cell, type Paint, plain, table } from "../../operations/text/table.js";
import { formatDuration } from "../../runtime/progress.js";
import { sanitize } from "../../runtime/sanitize.js";
import { networkStatusRules } from "../../topology/health/status/evaluate.js";
import type { CertificateStatus, StatusReport } from "../../topology/health/status/report.js";
import { byName } from "../../topology/plan/names.js";

/** Formats the report as text: services, quorums, ledgers, disks, certificates, then findings. */
export function statusText(report: StackReport, paint: Paint = plain): string {
  const blocks = [
    services(report, paint),
    [...networkStatusRules.flatMap(({ lines }) => lines(report)), ...certificates(report.certificates)].map(
      sanitize,
    ),
    channels(report, paint),
    heights(report, paint),
    disks(report, paint),
    findings(report, paint),
    Object.entries(report.alarms).flatMap(([name, { cause, action }]) => [
      `alarm ${name}`,
      `  cause:  ${cause}`,
      `  action: ${action}`,
    ]),
    report.skippedChecks.map((what) => sanitize(`not shown: ${what}`)),
    advice(report).map(sanitize),
    [verdict(report, paint)],
  ];
  return `${blocks
    .filter((block) => block.length > 0)
    .map((block) => block.join("\n"))
    .join("\n\n")}\n`;
}

function advice({ stack, update, hibernated, next = [] }: StackReport): string[] {
  const command = hibernated ? [] : next.slice(0, 1).map((one) => `Next: ${one}`);
  if (!update) return command;
  const run = `An update or destroy${update.holder ? ` (${update.holder})` : ""}`;
  const lines = {
    running: [`${run} is running. Wait until it has ended, and run this command again`],
    killed: [`${run} was killed`, ...command],
    unknown: [
      `${run} has not ended, and this machine cannot tell whether it still runs. Check that where it was started.`,
      `Only if it was killed, run npx consortium recover update --stack ${stack}`,
    ],
  };
  return lines[update.state];
}

function services({ services: rows }: StatusReport, paint: Paint): string[] {
  const lines = rows.map(({ service, server, state, level, message, upSeconds, restarts, image }): Cell[] => [
    service,
    server,
    state,
    { text: message, style: level },
    upSeconds === undefined ? "-" : formatDuration(upSeconds),
    restarts === undefined ? "-" : String(restarts),
    image,
  ]);
  const header = ["SERVICE", "SERVER", "STATE", "HEALTH", "UP", "RESTARTS", "IMAGE"];
  return table([header, ...lines], { paint, widestCell: 64 });
}

function certificates([first, ...more]: readonly CertificateStatus[]): string[] {
  if (!first) return [];
  const when = first.daysLeft < 0 ? "which has expired" : `in ${first.daysLeft} days`;
  return [
    `Certificates: ${1 + more.length}, the first to expire is ${first.name}, ${when} (${first.notAfter.slice(0, 10)})`,
  ];
}

function channels({ channels: rows }: StatusReport, paint: Paint): string[] {
  const styles = { available: "good", unknown: "warn", unavailable: "bad" } as const;
  return table(
    rows.map(({ title, state }): Cell[] => [title, { text: state, style: styles[state] }]),
    { paint },
  );
}

function heights({ heights: byChannel }: StatusReport, paint: Paint): string[] {
  const channels = Object.keys(byChannel).sort(byName);
  if (channels.length === 0) return [];
  const ledgers = [...new Set(channels.flatMap((channel) => Object.keys(byChannel[channel] ?? {})))];
  const lines = ledgers.map((ledger) => [
    ledger,
    ...channels.map((channel) => String(byChannel[channel]?.[ledger] ?? "-")),
  ]);
  return table([["HEIGHT", ...channels], ...lines], { paint });
}

function disks({ disks: rows }: StatusReport, paint: Paint): string[] {
  if (rows.length === 0) return [];
  const lines = rows.map(
    ({ server, path, sizeKiB, freeKiB, usedPercent, inodesPercent = 0, level }): Cell[] => [
      server,
      path,
      sizeText(sizeKiB * 1024),
      sizeText(freeKiB * 1024),
      {
        text: inodesPercent > usedPercent ? `${inodesPercent} % of inodes` : `${usedPercent} %`,
        style: level,
      },
    ],
  );
  return table([["DISK", "MOUNT", "SIZE", "FREE", "USED"], ...lines], { paint });
}

function findings({ findings: rows }: StatusReport, paint: Paint): string[] {
  return table(
    rows.map(({ level, subject, message, alarm }): Cell[] => [
      { text: { bad: "unhealthy", unknown: "unknown", warn: "warning" }[level], style: level },
      subject,
      alarm === undefined ? message : `${message} [${alarm}]`,
    ]),
    { paint },
  );
}

function verdict(
  { stack, healthy, hibernated, services: rows, findings: all, skippedChecks }: StatusReport,
  paint: Paint,
): string {
  const bad = all.filter(({ level }) => level === "bad").length;
  const warnings = all.filter(({ level }) => level === "warn").length;
  const output = warnings === 0 ? "" : `, ${counted(warnings, "warning")}`;
  if (hibernated)
    return paint(
      bad > 0 ? "bad" : "warn",
      `${stack} is hibernated since ${sanitize(hibernated.since)} by ${sanitize(hibernated.by)}${bad > 0 ? `, and unhealthy: ${counted(bad, "finding")}` : ""}${output}; wake it with: npx consortium network wake --stack ${stack}`,
    );
  if (!healthy && bad === 0)
    return paint(
      "warn",
      `the health of ${stack} is unknown: ${counted(skippedChecks.length || all.length - warnings, "check")} skipped${output}`,
    );
  return healthy
    ? paint("good", `${stack} is healthy: ${counted(rows.length, "service")}${output}`)
    : paint("bad", `${stack} is unhealthy: ${counted(bad, "finding")}${output}`);
}
