import { expect, test } from "vitest";
import { raftRules } from "../../fabric/health/quorums/raft.js";
import { networkMetrics } from "./metrics.js";
import { announcing } from "./signals.js";
import type { ExporterReport, MonitoredCertificate } from "./types.js";

const names = ["a", "b", "c"];
const nowMs = 1e12;
const network = {
  exporters: names.map((name) => ({
    server: name,
    host: name,
    port: 1,
    services: [{ service: name, role: "orderer", server: name, organization: "" }],
  })),
  quorums: [{ name: "orderers", kind: "etcdraft", members: names.map((name) => ({ name })) }],
  channels: [],
  certificates: "",
  trust: "",
};
const silent = { serves: false, heights: {} };
const kinds = new Map([["etcdraft", { rules: raftRules, silent }]]);

/** Renders the metrics while `up` are connected consenters, and the first of them leads if they are a majority. */
function metricsOf(
  up: string,
  signals: Readonly<Record<string, ExporterReport["signals"]>> = {},
  ledger = "one",
  certificates: readonly MonitoredCertificate[] = [],
) {
  const reports = names.map((name) => {
    const view = {
      leads: up[0] === name && up.length > 1,
      hasSeenLeader: true,
      active: up.length > 1 ? up.length : 0,
      size: 3,
    };
    const member = up.includes(name)
      ? { serves: true, heights: { [ledger]: 5 }, consents: { [ledger]: view } }
      : silent;
    return [
      name,
      { services: { [name]: { passes: up.includes(name), member } }, signals: signals[name] ?? {} },
    ] as const;
  });
  return networkMetrics(network, {
    reports: new Map(reports),
    own: "a",
    kinds,
    certificates,
    trust: {},
    disagreements: [],
    startedMs: 0,
    nowMs,
  });
}

const signal = (work: "maintenance" | "outage", name: string, inMs = 1000) =>
  announcing(work, [name], nowMs + inMs);

test.each([
  { given: "all are up", up: "abc", signals: {}, values: [1, 0, 0] },
  { given: "one is down", up: "ab", signals: {}, values: [0, 1, 0] },
  { given: "all are down", up: "", signals: {}, values: [-2, 3, 0] },
  { given: "one is being updated", up: "ab", signals: { c: signal("maintenance", "c") }, values: [0, 0, 0] },
  {
    given: "its announcement has expired",
    up: "ab",
    signals: { c: signal("maintenance", "c", -1) },
    values: [0, 1, 0],
  },
  {
    given: "its announcement lasts a day",
    up: "ab",
    signals: { c: signal("maintenance", "c", 864e5) },
    values: [0, 1, 0],
  },
  {
    given: "another server announces it",
    up: "ab",
    signals: { a: signal("maintenance", "c") },
    values: [0, 1, 0],
  },
  {
    given: "a rolling update has lost the quorum",
    up: "a",
    signals: { b: signal("maintenance", "b"), c: signal("maintenance", "c") },
    values: [-1, 0, 0],
  },
  {
    given: "two were stopped on purpose",
    up: "a",
    signals: { b: signal("outage", "b"), c: signal("outage", "c") },
    values: [-1, 0, 1],
  },
  {
    given: "one was stopped and another failed",
    up: "a",
    signals: { b: signal("outage", "b") },
    values: [-1, 1, 0],
  },
])("if $given, tolerance, unplanned faults and planned outage are $values", ({ up, signals, values }) => {
  const found = [
    ...metricsOf(up, signals).matchAll(/^consortium_quorum_(?!unknown)\w+\{quorum="orderers"\} (.*)/gm),
  ];
  expect(found.map(([, value]) => Number(value))).toEqual(values);
});

test("a server cannot add a sample through the name of a ledger", () => {
  expect(metricsOf("abc", {}, 'x"} 1\nconsortium_server_up{server="z')).not.toMatch(
    /^consortium_server_up\{server="z/m,
  );
});

test.each([
  {
    given: "a size that is no number",
    consents: { one: { leads: true, hasSeenLeader: true, active: 3, size: "x" } },
  },
  {
    given: "a cluster of its own",
    consents: { one: { leads: true, hasSeenLeader: true, active: 1, size: 1 } },
  },
  { given: "a malformed view", consents: { one: null } },
])("the last orderer cannot hide the lost quorum with $given", ({ consents }) => {
  const member = { serves: true, heights: {}, consents };
  const reports = new Map([["a", { services: { a: { passes: true, member } }, signals: {} }]]);
  expect(
    networkMetrics(network, {
      reports,
      own: "a",
      kinds,
      certificates: [],
      trust: {},
      disagreements: [],
      startedMs: 0,
      nowMs,
    }),
  ).toMatch(/^consortium_quorum_tolerance\{quorum="orderers"\} -1$/m);
});

const object = { toString: 1 };
const leaderless = { serves: true, heights: {}, consents: { one: { leads: false, active: 0, size: 3 } } };

test.each([
  {
    given: "an object as a signal",
    signals: { "monitoring.backup": object, "monitoring.maintenance.a": object },
    expected: /^consortium_backup_timestamp_seconds\{\} 5$/m,
  },
  {
    given: "a backup that no other server knows",
    signals: { "monitoring.backup": nowMs },
    expected: /^consortium_backup_timestamp_seconds\{\} 5$/m,
  },
  {
    given: "a step of maintain that needs a person",
    signals: { "monitoring.maintain": nowMs, "monitoring.maintain.renewal": nowMs },
    expected: /^consortium_maintain_attention\{step="renewal"\} 1$/m,
  },
  { given: "an object as a height", heights: { two: object }, expected: /^consortium_ledger_height.* NaN$/m },
  {
    given: "an outage of a member that is up",
    signals: signal("outage", "a"),
    expected: /^consortium_quorum_planned_outage\{quorum="orderers"\} 0$/m,
  },
  {
    given: "60,000 ledgers",
    heights: Object.fromEntries(Array.from({ length: 60_000 }, (_, index) => [`l${index}`, 1])),
    expected: /ledger="l999"\} 1\n#/,
  },
])("a server that reports $given hides no alert", ({ signals = {}, heights = {}, expected }) => {
  const report = (name: string, own: object, member: object) =>
    [name, { services: { [name]: { passes: true, member } }, signals: own } as ExporterReport] as const;
  const reports = new Map([
    report("a", signals, { ...leaderless, heights }),
    ...["b", "c"].map((name) => report(name, { "monitoring.backup": 5000 }, leaderless)),
  ]);
  // As for peers, every reported ledger counts.
  const kinds = new Map([["etcdraft", { rules: { ...raftRules, receivesBlocks: () => true }, silent }]]);
  expect(
    networkMetrics(network, {
      reports,
      own: "a",
      kinds,
      certificates: [],
      trust: {},
      disagreements: [],
      startedMs: 0,
      nowMs,
    }),
  ).toMatch(expected);
});

test("a quorum is unknown if its exporters do not report, but not if they report its members as down", () => {
  const readings = {
    reports: new Map(),
    own: "a",
    kinds,
    certificates: [],
    trust: {},
    disagreements: [],
    startedMs: 0,
    nowMs,
  };
  expect(networkMetrics(network, readings)).toContain('consortium_quorum_unknown{quorum="orderers"} 1');
  expect(metricsOf("")).toContain('consortium_quorum_unknown{quorum="orderers"} 0');
});

const exported = (seconds: unknown, key = "a") => ({
  [`monitoring.export.Ann_org1.io.${key.repeat(16)}`]: (typeof seconds === "number"
    ? seconds * 1000
    : seconds) as number,
});

test.each([
  { given: "no export", signals: {}, seconds: [] },
  { given: "an export before the renewal", signals: { a: exported(600) }, seconds: [600, 450] },
  {
    given: "a server that has missed the newest",
    signals: { a: exported(600), b: exported(900) },
    seconds: [900, 750],
  },
  {
    given: "a time after the issued certificate's",
    signals: { a: exported(600), b: exported(999) },
    seconds: [600, 450],
  },
  { given: "a malformed time", signals: { a: exported(600), b: exported({}) }, seconds: [600, 450] },
  { given: "only a revoked key", signals: { a: exported(600, "b") }, seconds: [] },
])("with $given, an export expires and warns at $seconds", ({ signals, seconds }) => {
  const exportable = {
    certificate: "Ann@org1.io",
    command: "sdk",
    revokedKeys: [`sha256:${"b".repeat(64)}`],
  };
  const certificate = { name: "Ann@org1.io", expiresMs: 900_000, warnsMs: 750_000, exportable };
  const samples = metricsOf("abc", signals, "one", [certificate]).matchAll(/^consortium_export_.* (\d+)$/gm);
  expect([...samples].map(([, value]) => Number(value))).toEqual(seconds);
});

test.each([
  { announcer: "a", values: [1, 0] },
  { announcer: "b", values: [0, 1] },
])(
  "if $announcer announces that c is off, its maintenance and the unplanned faults are $values",
  ({ announcer, values }) => {
    const member = { serves: true, heights: {} };
    const reports = new Map(
      ["a", "b"].map((name) => {
        const signals = name === announcer ? { "monitoring.server.c": nowMs + 1000 } : {};
        return [name, { services: { [name]: { passes: true, member } }, signals }];
      }),
    );
    const readings = { certificates: [], trust: {}, disagreements: [], startedMs: 0, nowMs };
    const found = networkMetrics(network, { ...readings, reports, own: "a", kinds }).matchAll(
      /^consortium_(?:server_maintenance\{server="c"|quorum_unplanned_faults\{.*)\} (.*)/gm,
    );
    expect([...found].map(([, value]) => Number(value))).toEqual(values);
  },
);

test.each([
  { signals: {}, isReported: true },
  { signals: { "monitoring.server.b": nowMs + 1000 }, isReported: false },
])(
  "with the signals $signals, a node that does not reach b is reported: $isReported",
  ({ signals, isReported }) => {
    const reports = new Map<string, ExporterReport>([
      ["a", { services: { a: { passes: true, unreached: ["b"] } }, signals }],
      ["b", { services: { b: { passes: true } }, signals: {} }],
    ]);
    const readings = { certificates: [], trust: {}, disagreements: [], startedMs: 0, nowMs };
    const text = networkMetrics(network, { ...readings, reports, own: "a", kinds });
    expect(text.includes('consortium_service_unreached{service="a",other="b"} 1')).toBe(isReported);
  },
);
