/** Tests every alerting rule with Debian's promtool, and the exporter's port with real TLS. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { request } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { ensureCurrentPackage } from "../../dev/lab/current-packages.js";
import { startExporter } from "../../src/actions/exporter/exporter.js";
import { run } from "../../src/runtime/process.js";
import { alarms } from "../../src/topology/health/status/evaluate.js";
import { type AlertSubject, alertRules, ruleGroupsOf } from "../../src/topology/plan/monitoring/alerts.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

const folder = mkdtempSync(join(tmpdir(), "consortium-monitoring-test-"));
afterAll(() => rmSync(folder, { recursive: true }));

let unpacked: Promise<string> | undefined;
async function promtool(...args: string[]): Promise<void> {
  unpacked ??= ensureCurrentPackage("promtool", () => {});
  await run([join(await unpacked, "usr/bin/promtool"), ...args], { cwd: folder });
}

describe("the alerting rules", { timeout: 300_000 }, () => {
  const { networks, thresholds } = fabricPlanOf(referenceStack(), "prod");
  const subject: AlertSubject = {
    stack: "prod",
    tier: "production",
    backup: { maxAgeMs: 3_600_000 },
    networks,
    thresholds,
    runbookUrl: "",
  };
  const disk = (used: string) => ({
    node_filesystem_size_bytes: "100x130",
    node_filesystem_free_bytes: used,
    node_filesystem_avail_bytes: used,
  });
  const inodes = (all: string, free: string) => ({
    node_filesystem_files: all,
    node_filesystem_files_free: free,
  });
  const heights = (other: string) => ({
    'consortium_ledger_height{ledger="l",service="a"}': "100+10x130",
    'consortium_ledger_height{ledger="l",service="b"}': other,
  });
  const expiring = (expiry: number, warning: number, kind = "certificate") => ({
    [`consortium_${kind}_expiry_timestamp_seconds`]: `${expiry}x130`,
    [`consortium_${kind}_warning_timestamp_seconds`]: `${warning}x130`,
  });
  const planned = { 'consortium_service_maintenance{service="b"}': "1x130" };
  const down = { 'consortium_service_up{service="b"}': "0x130" };
  const missingRevocation = { 'consortium_ledger_revocations_missing{ledger="l",service="b"}': "1x130" };
  const lost = { consortium_quorum_tolerance: "-1x130" };
  const scraped = { 'up{service="b"}': "1x130" };

  /** Each series has a sample every minute. `fires` lists the alerts at `minute`, by default 10, except the watchdog. */
  const cases: { series: Record<string, string>; minute?: number; fires: string[]; namespace?: string }[] = [
    {
      series: { consortium_quorum_tolerance: "1x130", ...disk("60x130"), ...heights("95+10x130") },
      fires: [],
    },
    { series: { consortium_channel_unavailable: "0x130", consortium_channel_unknown: "0x130" }, fires: [] },
    { series: { ...disk("60x130"), ...inodes("1000x130", "2x130") }, fires: ["disk-full critical"] },
    { series: { ...disk("1x130"), ...inodes("1000x130", "900x130") }, fires: ["disk-full critical"] },
    { series: { ...disk("60x130"), ...inodes("0x130", "0x130") }, fires: [] },
    { series: { consortium_channel_unknown: "1x130" }, fires: ["channel-unknown critical"] },
    {
      series: {
        ...planned,
        consortium_quorum_planned_outage: "1x130",
        consortium_channel_unavailable: "1x130",
      },
      fires: ["channel-unavailable critical"],
    },
    { series: { ...lost, consortium_quorum_unknown: "1x130" }, fires: ["quorum-unknown critical"] },
    { series: { ...lost, consortium_quorum_unknown: "0x130" }, fires: ["quorum-lost critical"] },
    {
      series: { ...lost, ...planned, consortium_quorum_planned_outage: "0x130" },
      fires: ["quorum-lost critical"],
    },
    { series: { ...lost, consortium_quorum_planned_outage: "1x130" }, fires: [] },
    {
      series: { ...lost, 'consortium_quorum_planned_outage{instance="peer0"}': "1x130" },
      fires: ["quorum-lost critical"],
    },
    {
      series: { consortium_quorum_tolerance: "0x130", consortium_quorum_unplanned_faults: "1x130" },
      fires: ["no-fault-tolerance warning"],
    },
    {
      series: { consortium_quorum_tolerance: "0x130", consortium_quorum_unplanned_faults: "0x130" },
      fires: [],
    },
    { series: { consortium_server_up: "0x130" }, fires: ["unreachable critical"] },
    { series: { consortium_server_up: "0x130", consortium_server_maintenance: "1x130" }, fires: [] },
    { series: { consortium_server_up: "1 stale" }, fires: ["monitoring-down critical"] },
    { series: down, fires: ["unhealthy warning"] },
    { series: { ...down, ...planned }, fires: [] },
    { series: heights("100x130"), fires: ["ledger-behind warning"] },
    { series: { ...heights("100x130"), ...planned }, fires: [] },
    { series: missingRevocation, fires: ["revocation-not-in-force critical"] },
    // That node has yet to reach the block with the CRL.
    { series: { ...missingRevocation, ...heights("100x130") }, fires: ["ledger-behind warning"] },
    {
      series: { 'consortium_ledger_trust_returned{ledger="l",service="b"}': "1x130" },
      fires: ["trust-returned warning"],
    },
    { series: { consortium_disk_read_only: "1x130" }, fires: ["disk-read-only critical"] },
    {
      series: { ...down, 'consortium_service_disk_failing{service="b"}': "1x130" },
      fires: ["disk-failing critical"],
    },
    { series: { consortium_ledger_validation_differs: "1x130" }, fires: ["ledger-fork critical"] },
    {
      series: { 'consortium_service_cut_off{service="b"}': "1x130" },
      fires: ["orderer-unreachable warning"],
    },
    { series: { 'consortium_service_unreached{service="b"}': "1x130" }, fires: ["peer-unreachable warning"] },
    { series: disk("4x130"), fires: ["disk-full critical"] },
    { series: disk("10x130"), fires: ["disk-full warning"] },
    { series: disk("49-0.1x130"), minute: 70, fires: ["disk-full warning"] },
    { series: disk("49x130"), minute: 70, fires: [] },
    {
      series: { kubelet_volume_stats_used_bytes: "96x130", kubelet_volume_stats_available_bytes: "4x130" },
      namespace: "ledger",
      fires: ["disk-full critical"],
    },
    {
      series: { node_memory_MemAvailable_bytes: "15x130", node_memory_MemTotal_bytes: "100x130" },
      fires: ["node-memory warning"],
    },
    {
      series: { node_memory_MemAvailable_bytes: "5x130", node_memory_MemTotal_bytes: "100x130" },
      fires: ["node-memory warning", "node-memory critical"],
    },
    { series: { 'node_cpu_seconds_total{mode="idle"}': "0+3x130" }, minute: 40, fires: ["node-cpu warning"] },
    { series: { 'node_cpu_seconds_total{mode="idle"}': "0+30x130" }, minute: 40, fires: [] },
    { series: expiring(9000, 8000), fires: [] },
    { series: expiring(9000, 300), fires: ["certificate-expiry warning"] },
    { series: expiring(300, 0), fires: ["certificate-expiry critical"] },
    { series: expiring(9000, 8000, "export"), fires: [] },
    {
      series: { ...expiring(9000, 8000), ...expiring(700, 500, "export") },
      fires: ["export-expiry warning"],
    },
    { series: expiring(300, 0, "export"), fires: ["export-expiry critical"] },
    { series: { consortium_backup_timestamp_seconds: "0x130" }, minute: 59, fires: [] },
    {
      series: { consortium_backup_timestamp_seconds: "0x130" },
      minute: 62,
      fires: ["backup-overdue warning"],
    },
    { series: { 'consortium_maintain_attention{step="backup"}': "0x20" }, fires: [] },
    {
      series: { 'consortium_maintain_attention{step="backup"}': "1x20" },
      fires: ["maintain-failed warning"],
    },
    { series: { consortium_maintain_timestamp_seconds: "-170000x20" }, fires: [] },
    { series: { consortium_maintain_timestamp_seconds: "-180000x20" }, fires: ["maintain-overdue warning"] },
    {
      series: { ...scraped, 'chaincode_launch_failures{service="b"}': "_x9 1x10" },
      fires: ["chaincode-failures warning"],
    },
    {
      series: { ...scraped, 'chaincode_execute_timeouts{service="b"}': "1+1x20" },
      fires: ["chaincode-failures warning"],
    },
    { series: { ...scraped, 'chaincode_launch_failures{service="b"}': "3x20" }, fires: [] },
    {
      series: { 'up{service="b"}': "_x9 1x10", 'chaincode_launch_failures{service="b"}': "_x9 3x10" },
      fires: [],
    },
  ];

  test("each has a case in which it fires, and an entry in the runbook", () => {
    const rules = alertRules(subject).filter(({ alarm }) => alarm !== "watchdog");
    expect(new Set(cases.flatMap(({ fires }) => fires))).toEqual(
      new Set(rules.map(({ alarm, severity }) => `${alarm} ${severity}`)),
    );
    expect(rules.filter(({ alarm }) => !(alarm in alarms))).toEqual([]);
  });

  test("that are critical ignore the maintenance that an update announces", () => {
    const silenced = alertRules(subject).filter(({ expr }) =>
      /service_maintenance|unplanned_faults/.test(expr),
    );
    expect(new Set(silenced.map(({ severity }) => severity))).toEqual(new Set(["warning"]));
  });

  test("pass promtool's linter", async () => {
    writeFileSync(join(folder, "rules.yml"), JSON.stringify(ruleGroupsOf(subject)));
    await promtool("check", "rules", "--lint-fatal", "rules.yml");
  });

  const withLabels = (name: string, labels: string) =>
    name.includes("{") ? name.replace("{", `{${labels},`) : `${name}{${labels}}`;

  test.each(cases)("$series fires $fires", async ({ series, minute = 10, fires, namespace }) => {
    const own = namespace ? `stack="prod",namespace="${namespace}"` : 'stack="prod"';
    const inputs = Object.entries({ consortium_server_up: "1x130", ...series }).map(([name, values]) => ({
      series: withLabels(name, name.includes("instance=") ? own : `${own},instance="network"`),
      values,
    }));
    const expected = [...fires, "watchdog none"].map((one) => one.split(" "));
    const check = {
      expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})',
      eval_time: `${minute}m`,
      exp_samples: expected.map(([name, severity]) => ({
        labels: `{alertname="${name}",severity="${severity}"}`,
        value: 1,
      })),
    };
    const tests = [{ interval: "1m", input_series: inputs, promql_expr_test: [check] }];
    writeFileSync(join(folder, "rules.yml"), JSON.stringify(ruleGroupsOf({ ...subject, namespace })));
    writeFileSync(
      join(folder, "test.yml"),
      JSON.stringify({ rule_files: ["rules.yml"], evaluation_interval: "30s", tests }),
    );
    await promtool("test", "rules", "test.yml");
  });
});

test("an exporter serves only metrics and its report, and only to a client certificate of its CA", async () => {
  const at = (name: string) => join(folder, name);
  const issue = (name: string, ...options: string[]) =>
    run([
      "openssl",
      "req",
      "-x509",
      "-newkey",
      "ed25519",
      "-nodes",
      "-subj",
      `/CN=${name}`,
      "-keyout",
      at(`${name}.key`),
      "-out",
      at(`${name}.crt`),
      ...options,
    ]);
  const signed = ["-CA", at("ca.crt"), "-CAkey", at("ca.key"), "-addext"];
  await issue("ca");
  await issue("server", ...signed, "extendedKeyUsage=serverAuth", "-addext", "subjectAltName=IP:127.0.0.1");
  await issue("client", ...signed, "extendedKeyUsage=clientAuth");
  await issue("unknown");

  const requested: string[] = [];
  const node = createServer(({ method, url }, response) => {
    requested.push(`${method} ${url}`);
    response.end("height 1\n");
  });
  await once(node.listen(0, "127.0.0.1"), "listening");
  const metrics = { host: "127.0.0.1", port: (node.address() as AddressInfo).port, path: "/metrics" };
  const exporter = await startExporter({
    server: "s1",
    listen: { host: "127.0.0.1", port: 0 },
    signals: at("none"),
    tls: { ca: at("ca.crt"), certificate: at("server.crt"), key: at("server.key") },
    services: [
      { name: "up", checks: [{ kind: "tcp", ...metrics }], metrics },
      { name: "down", checks: [{ kind: "tcp", host: "127.0.0.1", port: 1 }] },
    ],
  });
  onTestFinished(() => void [node, exporter].map((server) => server.close()));
  const call = (holder: string | undefined, path: string, method = "GET") =>
    new Promise<string>((resolve) => {
      const own = holder && {
        cert: readFileSync(at(`${holder}.crt`)),
        key: readFileSync(at(`${holder}.key`)),
      };
      const { port } = exporter.address() as AddressInfo;
      request({ host: "127.0.0.1", port, path, method, ca: readFileSync(at("ca.crt")), agent: false, ...own })
        .on("response", async (response) => resolve(`${response.statusCode} ${await text(response)}`))
        .on("error", () => resolve("refused"))
        .end();
    });

  expect(await call("client", "/metrics/up")).toBe("200 height 1\n");
  expect(await call("client", "/report")).toMatch(/"up":\{"passes":true,"cutOff":\[\],"unreached":\[\]\}/);
  expect(await call("client", "/report")).toMatch(/"down":\{"passes":false,"cutOff":\[\],"unreached":\[\]\}/);
  for (const holder of [undefined, "unknown", "server"])
    expect(await call(holder, "/metrics/up")).toBe("refused");
  for (const path of ["/logspec", "/metrics/up/../logspec", "/metrics/up?/logspec"])
    expect(await call("client", path)).toBe("404 not found\n");
  expect(await call("client", "/metrics/up", "PUT")).toBe("404 not found\n");
  expect(requested).toEqual(["GET /metrics"]);
});
