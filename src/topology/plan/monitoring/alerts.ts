/** The alerting rules and the dashboard of a stack. */

import { actionFor } from "../../health/status/alarms.js";
import { alarms, networkStatusRules } from "../../health/status/evaluate.js";
import type { Plan } from "../model/plan.js";
import { maintainMaxAgeMs } from "./signals.js";
import type { AlertRule, Panel } from "./types.js";

/** What the rules and panels depend on. */
export interface AlertSubject extends Pick<Plan, "stack" | "tier" | "backup" | "networks" | "thresholds"> {
  readonly runbookUrl: string;
  /** Set on a cluster, whose kubelets report the volumes, and whose own rules cover its nodes. */
  readonly namespace?: string | undefined;
}

/** Returns the subject of a plan's rules. */
export function alertSubjectOf({
  stack,
  tier,
  backup,
  networks,
  cluster,
  monitoring,
  thresholds,
}: Plan): AlertSubject {
  const runbookUrl = monitoring?.runbookUrl ?? "";
  return {
    stack,
    tier,
    ...(backup && { backup }),
    networks,
    thresholds,
    runbookUrl,
    namespace: cluster?.target.namespace,
  };
}

/** Returns the PromQL expressions that rules and panels share. */
function expressionsOf({ stack, namespace }: AlertSubject) {
  const own = `{stack="${stack}"}`;
  // Any server could put metrics of these names into what its nodes serve, but cannot set the target's labels.
  const health = `{stack="${stack}",instance="network"}`;
  const volumes = `{namespace="${namespace}"}`;
  const [used, free] = namespace
    ? [`kubelet_volume_stats_used_bytes${volumes}`, `kubelet_volume_stats_available_bytes${volumes}`]
    : [
        `(node_filesystem_size_bytes${own} - node_filesystem_free_bytes${own})`,
        `node_filesystem_avail_bytes${own}`,
      ];
  const [freeInodes, allInodes] = namespace
    ? [`kubelet_volume_stats_inodes_free${volumes}`, `kubelet_volume_stats_inodes${volumes}`]
    : [`node_filesystem_files_free${own}`, `node_filesystem_files${own}`];
  // As in `df`, blocks that are reserved for root count neither as used nor as free.
  const space = `${used} / (${used} + ${free})`;
  // A file system that allocates inodes on demand reports none.
  const inodes = `1 - ${freeInodes} / (${allInodes} > 0)`;
  return {
    own,
    health,
    free,
    disk: `(${inodes} > ${space} or ${space})`,
    diskName: namespace ? ["persistentvolumeclaim"] : ["server", "mountpoint"],
    memory: `1 - node_memory_MemAvailable_bytes${own} / node_memory_MemTotal_bytes${own}`,
    cpu: `1 - avg by (stack, server) (rate(node_cpu_seconds_total{stack="${stack}",mode="idle"}[5m]))`,
    unlessPlanned: `unless on (stack, service) consortium_service_maintenance${health} == 1`,
  };
}

/** Returns a stack's alerting rules. */
export function alertRules(subject: AlertSubject): AlertRule[] {
  const { own, health, free, disk, diskName, memory, cpu, unlessPlanned } = expressionsOf(subject);
  const { thresholds } = subject;
  const rule = (
    alarm: string,
    severity: AlertRule["severity"],
    wait: string,
    summary: string,
    expr: string,
  ) => ({
    alarm,
    severity,
    for: wait,
    summary,
    expr,
  });
  const percent = "{{ $value | humanizePercentage }}";
  const diskText = diskName.map((label) => `{{ $labels.${label} }}`).join(" ");
  const tolerance = `consortium_quorum_tolerance${health}`;
  const height = `consortium_ledger_height${health}`;
  const unknown = `consortium_quorum_unknown${health} == 1`;
  const diskFailing = `consortium_service_disk_failing${health} == 1`;
  const expiry = `consortium_certificate_expiry_timestamp_seconds${health}`;
  const exported = `consortium_export_expiry_timestamp_seconds${health}`;
  const exportAgain = `npx consortium {{ $labels.command }} --stack ${subject.stack}`;
  const lagging = `(${height} < on (stack, ledger) group_left max by (stack, ledger) (${height} offset 1m))`;
  // A node that is catching up has yet to reach the block with the change.
  const distrusted = (metric: string, labels: string) =>
    `max by (${labels}) (consortium_ledger_${metric}${health} > 0 unless on (stack, service, ledger) ${lagging})`;
  return [
    rule(
      "revocation-not-in-force",
      "critical",
      "30s",
      "{{ $labels.ledger }} accepts {{ $value }} revoked certificates",
      distrusted("revocations_missing", "stack, ledger"),
    ),
    rule(
      "trust-returned",
      "warning",
      "1m",
      "{{ $labels.ledger }} has a CA or a member that the stack has removed; run {{ $labels.remedy }}",
      distrusted("trust_returned", "stack, ledger, remedy"),
    ),
    // A leader election takes up to 10 s with Raft's defaults. Planned work silences neither alert of a channel.
    rule(
      "channel-unavailable",
      "critical",
      "20s",
      "{{ $labels.title }} is unavailable",
      `consortium_channel_unavailable${health} == 1`,
    ),
    rule(
      "channel-unknown",
      "critical",
      "20s",
      "the availability of {{ $labels.title }} cannot be confirmed",
      `consortium_channel_unknown${health} == 1`,
    ),
    rule(
      "quorum-lost",
      "critical",
      "20s",
      "{{ $labels.quorum }} has no quorum",
      `${tolerance} < 0 unless on (stack, quorum) (consortium_quorum_planned_outage${health} == 1 or ${unknown})`,
    ),
    rule(
      "quorum-unknown",
      "critical",
      "20s",
      "the quorum of {{ $labels.quorum }} cannot be confirmed",
      unknown,
    ),
    rule(
      "no-fault-tolerance",
      "warning",
      "1m",
      "one more failure stops {{ $labels.quorum }}",
      `${tolerance} == 0 and on (stack, quorum) consortium_quorum_unplanned_faults${health} > 0`,
    ),
    rule(
      "unreachable",
      "critical",
      "1m",
      "server {{ $labels.server }} or its exporter does not respond",
      `consortium_server_up${health} == 0 unless on (stack, server) consortium_server_maintenance${health} == 1`,
    ),
    rule(
      "unhealthy",
      "warning",
      "1m",
      "{{ $labels.service }} on {{ $labels.server }} is down or not ready",
      `consortium_service_up${health} == 0 unless on (stack, service) ${diskFailing} ${unlessPlanned}`,
    ),
    // Under load the heights always differ, so a node is compared with the highest height of a minute ago.
    rule(
      "ledger-behind",
      "warning",
      "2m",
      "{{ $labels.service }} lags in {{ $labels.ledger }}, at height {{ $value }}",
      `${lagging} ${unlessPlanned}`,
    ),
    rule(
      "disk-full",
      "critical",
      "1m",
      `${diskText} is ${percent} full`,
      `${disk} >= ${thresholds.diskCritical / 100}`,
    ),
    rule(
      "disk-full",
      "warning",
      "5m",
      `${diskText} is ${percent} full`,
      `${disk} >= ${thresholds.diskWarning / 100} < ${thresholds.diskCritical / 100}`,
    ),
    // The first hours of a new disk give no trend.
    {
      labels: { basis: "trend" },
      ...rule(
        "disk-full",
        "warning",
        "1h",
        `${diskText} is ${percent} full, and will be full within a day`,
        `${disk} > 0.5 < ${thresholds.diskWarning / 100} and predict_linear(${free}[6h], 86400) < 0`,
      ),
    },
    ...(subject.namespace
      ? []
      : [
          rule(
            "disk-read-only",
            "critical",
            "20s",
            "the disk of {{ $labels.disk }} on {{ $labels.server }} is read-only",
            `consortium_disk_read_only${health} == 1`,
          ),
          rule(
            "disk-failing",
            "critical",
            "20s",
            "the disk of {{ $labels.service }} on {{ $labels.server }} accepts no writes",
            diskFailing,
          ),
          rule(
            "node-memory",
            "warning",
            "5m",
            `{{ $labels.server }} uses ${percent} of its memory`,
            `${memory} > ${thresholds.memoryWarning / 100}`,
          ),
          rule(
            "node-memory",
            "critical",
            "5m",
            `{{ $labels.server }} uses ${percent} of its memory`,
            `${memory} > ${thresholds.memoryCritical / 100}`,
          ),
          rule(
            "node-cpu",
            "warning",
            "30m",
            `{{ $labels.server }} uses ${percent} of its CPUs`,
            `${cpu} > ${thresholds.cpuWarning / 100}`,
          ),
        ]),
    rule(
      "certificate-expiry",
      "critical",
      "0s",
      "certificate {{ $labels.certificate }} has expired",
      `${expiry} <= time()`,
    ),
    rule(
      "certificate-expiry",
      "warning",
      "0s",
      "certificate {{ $labels.certificate }} expires in {{ $value | humanizeDuration }}",
      `${expiry} - time() > 0 and consortium_certificate_warning_timestamp_seconds${health} < time()`,
    ),
    rule(
      "export-expiry",
      "critical",
      "0s",
      `the exported certificate of {{ $labels.certificate }} has expired; run ${exportAgain}`,
      `${exported} <= time()`,
    ),
    rule(
      "export-expiry",
      "warning",
      "0s",
      `the exported certificate of {{ $labels.certificate }} expires in {{ $value | humanizeDuration }}; run ${exportAgain}`,
      `${exported} - time() > 0 and consortium_export_warning_timestamp_seconds${health} < time()`,
    ),
    ...(subject.backup
      ? [
          rule(
            "backup-overdue",
            "warning",
            "1m",
            "no backup was created for {{ $value | humanizeDuration }}",
            `time() - consortium_backup_timestamp_seconds${health} > ${subject.backup.maxAgeMs / 1000}`,
          ),
        ]
      : []),
    rule(
      "maintain-failed",
      "warning",
      "0s",
      "the step {{ $labels.step }} of maintain needs a person",
      `consortium_maintain_attention${health} == 1`,
    ),
    ...(subject.tier === "trial"
      ? []
      : [
          rule(
            "maintain-overdue",
            "warning",
            "1m",
            "maintain has not run for {{ $value | humanizeDuration }}",
            `time() - consortium_maintain_timestamp_seconds${health} > ${maintainMaxAgeMs / 1000}`,
          ),
        ]),
    ...networkStatusRules.flatMap(
      (kind) => kind.monitoring?.(subject.networks, { own, health, unlessPlanned })?.alerts ?? [],
    ),
    rule(
      "monitoring-down",
      "critical",
      "2m",
      "Prometheus receives no health metrics",
      `absent(consortium_server_up${health})`,
    ),
    rule("watchdog", "none", "0s", "alerting works", "vector(1)"),
  ];
}

/** Returns the rule groups, as in a Prometheus rule file and in a PrometheusRule. */
export function ruleGroupsOf(subject: AlertSubject) {
  const { stack, runbookUrl } = subject;
  const rules = alertRules(subject).map(({ alarm, expr, severity, summary, ...rule }) => ({
    alert: alarm,
    expr,
    ...(rule.for === "0s" ? {} : { for: rule.for }),
    labels: { severity, stack, ...rule.labels },
    annotations: {
      summary: `${stack}: ${summary}`,
      description: `Cause: ${alarms[alarm]?.cause}. Action: ${actionFor(alarms[alarm] ?? { action: "" }, ["{{ $labels.service }}"], stack)}.`,
      runbook_url: `${runbookUrl}#${alarm}`,
    },
  }));
  return { groups: [{ name: `consortium-${stack}`, interval: "5s", rules }] };
}

/** Returns the panels of a stack's dashboard. */
function panelsOf(subject: AlertSubject): Panel[] {
  const { own, health, disk, diskName, memory, cpu, unlessPlanned } = expressionsOf(subject);
  const share = { unit: "percentunit", legend: "{{server}}" } as const;
  // Docker's interfaces would count the same traffic again.
  const devices = `{stack="${subject.stack}",device!~"lo|docker0|br-.*|veth.*"}`;
  const rates = (title: string, counters: Readonly<Record<string, string>>): Panel => ({
    title,
    expr: Object.entries(counters)
      .map(
        ([direction, metric]) =>
          `label_replace(rate(${metric}${devices}[5m]), "direction", "${direction}", "", "")`,
      )
      .join(" or "),
    legend: "{{server}} {{device}} {{direction}}",
    unit: "Bps",
  });
  return [
    {
      title: "Available channels",
      expr: `1 - consortium_channel_unavailable${health} - consortium_channel_unknown${health}`,
      legend: "{{channel}}",
    },
    {
      title: "Failures that each quorum tolerates",
      expr: `consortium_quorum_tolerance${health}`,
      legend: "{{quorum}}",
    },
    {
      title: "Services that are up",
      expr: `sum by (role) (consortium_service_up${health})`,
      legend: "{{role}}",
    },
    { title: "Block height", expr: `consortium_ledger_height${health}`, legend: "{{ledger}} {{service}}" },
    ...networkStatusRules.flatMap(
      (kind) => kind.monitoring?.(subject.networks, { own, health, unlessPlanned })?.panels ?? [],
    ),
    { ...share, title: "Disk usage", expr: disk, legend: diskName.map((label) => `{{${label}}}`).join(" ") },
    ...(subject.namespace
      ? []
      : [
          { ...share, title: "Memory usage", expr: memory },
          { ...share, title: "CPU usage", expr: cpu },
          rates("Disk throughput", {
            read: "node_disk_read_bytes_total",
            written: "node_disk_written_bytes_total",
          }),
          rates("Network throughput", {
            received: "node_network_receive_bytes_total",
            sent: "node_network_transmit_bytes_total",
          }),
        ]),
    {
      title: "Time until certificates expire",
      expr: `bottomk(5, consortium_certificate_expiry_timestamp_seconds${health}) - time()`,
      legend: "{{certificate}}",
      unit: "dtdurations",
    },
  ];
}

/** Returns a dashboard in Grafana's JSON model, with two panels in each row. */
export function grafanaDashboard(subject: AlertSubject) {
  const datasource = { type: "prometheus", uid: "${datasource}" };
  return {
    uid: `consortium-${subject.stack}`.slice(0, 40),
    title: `consortium: ${subject.stack}`,
    schemaVersion: 39,
    refresh: "30s",
    time: { from: "now-6h", to: "now" },
    templating: { list: [{ name: "datasource", type: "datasource", query: "prometheus" }] },
    panels: panelsOf(subject).map(({ title, expr, legend, unit = "none" }, index) => ({
      id: index + 1,
      type: "timeseries",
      title,
      datasource,
      gridPos: { x: 12 * (index % 2), y: 8 * Math.floor(index / 2), w: 12, h: 8 },
      fieldConfig: { defaults: { unit }, overrides: [] },
      targets: [{ refId: "A", datasource, expr, legendFormat: legend }],
    })),
  };
}
