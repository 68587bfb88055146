/** Evaluates the exporters' reports with the quorum rules of `status`, and renders the result for Prometheus. */

import { availabilityOf, type ChannelObservation, nodesCutOff } from "../../health/availability/evaluate.js";
import { newestExport } from "../../health/exports.js";
import { isBroken, isUnconfirmed, isUp } from "../../health/quorum/health.js";
import { unmetQuorumConditions } from "../../health/quorum/in-sync.js";
import type { Health, Heights, MemberProbeResult, Quorum, QuorumRules } from "../../health/quorum/rules.js";
import type { Fault } from "../model/channel.js";
import { maintainSteps, maintenanceMs, signalName } from "./signals.js";
import type { EnforcedTrust, TrustByLedger } from "./trust.js";
import { compareTrust } from "./trust.js";
import type { ExporterReport, MonitoredCertificate, MonitoredNetwork, ServiceLabels } from "./types.js";
import type { Disagreement } from "./validations.js";

/** The metrics of the evaluating exporter, with their help texts. Each has the prefix `consortium_`. */
const help = {
  server_up: "Whether the server's exporter responds",
  server_maintenance: "Whether a command has announced that the server may be down",
  disk_read_only: "Whether a data disk accepts no writes",
  service_up: "Whether the service responds, and takes part in its quorum",
  service_disk_failing: "Whether a write to the disk of the quorum member fails or hangs",
  service_cut_off: "Set if the node does not reach the ordering service of the channel, although that works",
  service_unreached: "Set if the node does not reach the other node, although that runs",
  service_maintenance: "Whether a command has announced that it stops the service",
  ledger_height: "Block height",
  channel_unavailable: "Whether applications cannot commit in the channel or chain",
  channel_unknown: "Whether that depends on services whose exporters do not report",
  quorum_tolerance: "How many more members may fail; negative if the quorum is lost or unknown",
  quorum_unknown: "Whether the quorum depends on members whose exporters do not report",
  quorum_unplanned_faults: "Members that are down or out of sync without an announcement",
  quorum_planned_outage: "Whether a command has stopped the quorum on purpose",
  ledger_revocations_missing: "Revoked certificates that the node's ledger accepts",
  ledger_validation_differs: "Set if the node and the other one have validated a transaction differently",
  ledger_trust_returned: "CAs and members that the stack has removed, and that the node's ledger has",
  certificate_expiry_timestamp_seconds: "When the certificate expires",
  certificate_warning_timestamp_seconds: "When the certificate should have been renewed",
  export_expiry_timestamp_seconds: "When the certificate of the identity's newest export expires",
  export_warning_timestamp_seconds: "When the identity should have been exported again",
  backup_timestamp_seconds: "The start of the latest backup; if there is none, of the exporter",
  maintain_timestamp_seconds:
    "The end of the latest run of maintain; if there is none, the start of the exporter",
  maintain_attention: "Whether this step of the latest run of maintain needs a person",
} as const;

type Sample = readonly [
  metric: keyof typeof help,
  labels: Readonly<Record<string, string>>,
  value: number | boolean,
];

/** The input of one evaluation. */
export interface Readings {
  /** The recent reports, by server. */
  readonly reports: ReadonlyMap<string, ExporterReport>;
  /** The server that evaluates them. Only its signals can concern another server. */
  readonly own: string;
  /** The rules of each quorum type, and the result for a member that does not respond. */
  readonly kinds: ReadonlyMap<string, { readonly rules: QuorumRules; readonly silent: object }>;
  readonly certificates: readonly MonitoredCertificate[];
  readonly trust: TrustByLedger<EnforcedTrust>;
  /** The {@link highestIn} the reports of a minute ago. */
  readonly heights?: Heights | undefined;
  readonly disagreements: readonly Disagreement[];
  readonly startedMs: number;
  readonly nowMs: number;
}

/** The clock of the machine that wrote a signal may be ahead by this much. */
const skewMs = 300_000;

/** The most ledgers of one member, and disks of one server, that are exported, so that one server cannot exceed Prometheus's sample limit. */
const maxLedgers = 1000;
const maxDisks = 100;

/** Reports are untrusted, and `Number` throws for some objects. */
const numberIn = (value: unknown) => (typeof value === "number" ? value : Number.NaN);

/** Returns the greatest reported height of each channel. */
export function highestIn({ exporters, channels }: MonitoredNetwork, reports: Readings["reports"]): Heights {
  const all = exporters.flatMap(({ server, services }) =>
    services.map(({ service }) => reports.get(server)?.services[service]?.member?.heights),
  );
  return Object.fromEntries(
    channels.map(({ name }) => [name, Math.max(0, ...all.map((heights) => numberIn(heights?.[name]) || 0))]),
  );
}

/** Returns the network's metrics in Prometheus's text format. */
export function networkMetrics(
  { exporters, quorums, channels }: MonitoredNetwork,
  readings: Readings,
): string {
  const { reports, kinds, certificates, nowMs } = readings;
  // A server can report only its own services.
  const services = new Map(
    exporters.flatMap(({ server, services: own }) =>
      own.map((labels) => [labels.service, { labels, report: reports.get(server) }] as const),
    ),
  );
  const isActive = (report: ExporterReport | undefined, signal: string) => {
    const until = numberIn(report?.signals[signal]);
    return until > nowMs && until <= nowMs + maintenanceMs + skewMs;
  };
  const isAnnounced = (work: "maintenance" | "outage", name: string) =>
    isActive(services.get(name)?.report, signalName[work](name));
  const mayBeDown = (server = "") => isActive(reports.get(readings.own), signalName.server(server));
  const isPlanned = (name: string) =>
    isAnnounced("maintenance", name) || mayBeDown(services.get(name)?.labels.server);
  const samples = exporters.flatMap(({ server }): Sample[] => [
    ["server_up", { server }, reports.has(server)],
    ["server_maintenance", { server }, mayBeDown(server)],
  ]);
  for (const [server, { readOnly = {} }] of reports)
    for (const [disk, value] of Object.entries(readOnly).slice(0, maxDisks))
      samples.push(["disk_read_only", { server, disk: disk.slice(0, 200) }, value === true]);
  const broken = new Set<string>();
  const observed: ChannelObservation["quorums"][number][] = [];

  const evaluate = (quorum: MonitoredNetwork["quorums"][number]) => {
    const kind = kinds.get(quorum.kind);
    if (!kind) return;
    const resultOf = (name: string): MemberProbeResult => {
      const member = services.get(name)?.report?.services[name]?.member;
      return {
        ...kind.silent,
        ...member,
        container: { status: member ? "running" : "unknown", restarts: 0 },
      };
    };
    const health = {
      rules: kind.rules,
      members: Object.fromEntries(quorum.members.map(({ name }) => [name, resultOf(name)])),
    };
    observed.push({ name: quorum.name, quorum, health });
    const names = quorum.members.map(({ name }) => name);
    const down = names.filter((name) => isBroken(quorum, name, health));
    for (const name of down) broken.add(name);
    for (const [name, { writeFailure }] of Object.entries(health.members))
      samples.push(["service_disk_failing", { ...services.get(name)?.labels }, writeFailure !== undefined]);
    for (const [name, ledger, height] of heightsIn(quorum, health))
      samples.push(["ledger_height", { ...services.get(name)?.labels, ledger }, height]);
    const tolerance = kind.rules.tolerance?.(quorum, health);
    if (!tolerance) return;
    const labels = { quorum: quorum.name };
    const faulty = new Set([...down, ...unmetQuorumConditions(quorum, health).map(({ member }) => member)]);
    const stopped = quorum.members.filter((one) => !isUp(one, health));
    const isOutage = stopped.length > 0 && stopped.every(({ name }) => isAnnounced("outage", name));
    samples.push(
      ["quorum_tolerance", labels, Number.isInteger(tolerance.failures) ? tolerance.failures : -1],
      ["quorum_unknown", labels, isUnconfirmed(quorum, health)],
      ["quorum_unplanned_faults", labels, [...faulty].filter((name) => !isPlanned(name)).length],
      ["quorum_planned_outage", labels, isOutage],
    );
  };
  for (const quorum of quorums)
    try {
      evaluate(quorum);
    } catch {
      // A malformed report must neither hide a lost quorum nor cost the other quorums' metrics.
      samples.push(
        ["quorum_tolerance", { quorum: quorum.name }, -1],
        ["quorum_unknown", { quorum: quorum.name }, 1],
      );
    }

  samples.push(
    ...channelSamples(channels, services, isPlanned, { quorums: observed, heights: readings.heights }),
  );

  for (const [name, { labels, report }] of services)
    if (report?.services[name])
      samples.push(
        ["service_up", labels, report.services[name].passes === true && !broken.has(name)],
        ["service_maintenance", labels, isPlanned(name)],
      );
  for (const [name, { labels, report }] of services)
    samples.push(...trustSamples(labels, readings.trust, report?.services[name]?.trust));
  samples.push(...exportSamples(readings));
  for (const pair of readings.disagreements) samples.push(["ledger_validation_differs", pair, true]);
  samples.push(...certificates.flatMap(certificateSamples), ...scheduleSamples(readings));
  return exposition(samples);
}

/** @param services the report of each service's server, by service */
function channelSamples(
  channels: MonitoredNetwork["channels"],
  services: ReadonlyMap<string, { readonly report: ExporterReport | undefined }>,
  isPlanned: (service: string) => boolean,
  { quorums, heights }: Pick<ChannelObservation, "quorums" | "heights">,
): Sample[] {
  const faults = new Map<string, Fault>();
  for (const [name, { report }] of services)
    if (report?.services[name]?.passes !== true)
      faults.set(name, { state: report?.services[name] ? "down" : "unknown", reason: "does not respond" });
  const cutOff = new Map(
    [...services].map(([name, { report }]) => [name, [report?.services[name]?.cutOff ?? []].flat()]),
  );
  const running = [...services.keys()].filter((name) => !faults.has(name));
  const unreached = new Map(
    running.map((name) => {
      const reported = [services.get(name)?.report?.services[name]?.unreached].flat();
      return [name, running.filter((other) => reported.includes(other))];
    }),
  );
  const apart = [...unreached].flatMap(([service, others]) =>
    // The last report of a server that has been switched off still says that its nodes run.
    others
      .filter((other) => !isPlanned(other))
      .map((other): Sample => ["service_unreached", { service, other }, true]),
  );
  const ofChannels = channels.flatMap((channel): Sample[] => {
    let state = "unknown";
    let isolated: readonly string[] = [];
    try {
      state = availabilityOf(channel, { quorums, faults, cutOff, unreached, heights }).state;
      isolated = nodesCutOff(channel, { quorums, cutOff }).filter((name) => !faults.has(name));
    } catch {
      // A malformed report leaves the state unknown.
    }
    const labels = { channel: channel.name, title: channel.title };
    return [
      ["channel_unavailable", labels, state === "unavailable"],
      ["channel_unknown", labels, state === "unknown"],
      ...isolated.map((service): Sample => ["service_cut_off", { service, channel: channel.name }, true]),
    ];
  });
  return [...ofChannels, ...apart];
}

function exportSamples({ certificates, reports }: Readings): Sample[] {
  const signals = [...reports.values()].map((report) => report.signals);
  return certificates.flatMap(({ name: certificate, expiresMs, warnsMs, exportable }): Sample[] => {
    const newest = exportable && newestExport(exportable, expiresMs, signals);
    if (!newest) return [];
    const labels = { certificate, command: exportable.command };
    return [
      ["export_expiry_timestamp_seconds", labels, newest.expiresMs / 1000],
      ["export_warning_timestamp_seconds", labels, (newest.expiresMs - (expiresMs - warnsMs)) / 1000],
    ];
  });
}

function certificateSamples({ name: certificate, expiresMs, warnsMs }: MonitoredCertificate): Sample[] {
  return [
    ["certificate_expiry_timestamp_seconds", { certificate }, expiresMs / 1000],
    ["certificate_warning_timestamp_seconds", { certificate }, warnsMs / 1000],
  ];
}

function scheduleSamples({ reports, startedMs, nowMs }: Readings): Sample[] {
  const timesOf = (signal: string) =>
    [...reports.values()]
      .map(({ signals }) => numberIn(signals[signal]))
      .filter((time) => time <= nowMs + skewMs)
      .sort((a, b) => a - b);
  // The lower median, so that one server cannot claim a backup or a run.
  const secondsOf = (times: readonly number[]) => (times[(times.length - 1) >> 1] ?? startedMs) / 1000;
  const runs = timesOf(signalName.maintain);
  // A server that was off still has the result of an earlier run.
  const isOfLatestRun = (time: number) => time === runs.at(-1);
  return [
    ["backup_timestamp_seconds", {}, secondsOf(timesOf(signalName.backup))],
    ["maintain_timestamp_seconds", {}, secondsOf(runs)],
    ...maintainSteps.map(
      (step): Sample => [
        "maintain_attention",
        { step },
        timesOf(signalName.attention(step)).some(isOfLatestRun),
      ],
    ),
  ];
}

function trustSamples(labels: ServiceLabels, enforced: Readings["trust"], reported: unknown): Sample[] {
  return Object.entries(enforced).flatMap(([ledger, trust]): Sample[] => {
    if (!Object.hasOwn(Object(reported), ledger)) return [];
    const { missingRevocations, returned } = compareTrust(trust, Object(Object(reported)[ledger]));
    return [
      ["ledger_revocations_missing", { ...labels, ledger }, missingRevocations],
      ["ledger_trust_returned", { ...labels, ledger, remedy: trust.remedy }, returned],
    ];
  });
}

function heightsIn(quorum: Quorum, health: Health) {
  return quorum.members
    .filter((member) => isUp(member, health))
    .flatMap((member) =>
      Object.entries(health.members[member.name]?.heights ?? {})
        .slice(0, maxLedgers)
        .filter(([ledger]) => health.rules.receivesBlocks?.(member, ledger, quorum, health) ?? true)
        .map(([ledger, height]) => [member.name, ledger, numberIn(height)] as const),
    );
}

function exposition(samples: readonly Sample[]): string {
  const escaped = (text: string) => text.replace(/["\\\n]/g, (found) => `\\${found === "\n" ? "n" : found}`);
  return Object.entries(help)
    .flatMap(([metric, text]) => [
      `# HELP consortium_${metric} ${text}\n# TYPE consortium_${metric} gauge\n`,
      ...samples
        .filter(([name]) => name === metric)
        .map(([, labels, value]) => {
          const pairs = Object.entries(labels).map(([key, one]) => `${key}="${escaped(one)}"`);
          return `consortium_${metric}{${pairs.join(",")}} ${Number(value)}\n`;
        }),
    ])
    .join("");
}
