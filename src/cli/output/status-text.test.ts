import { expect, test } from "vitest";
import type { StatusReport } from "../../topology/health/status/report.js";
import { exitStatusOf } from "../commands/status.js";
import { statusText } from "./status-text.js";

const report: StatusReport = {
  stack: "dev",
  healthy: false,
  services: [
    {
      service: "zookeeper1",
      role: "zookeeper",
      server: "h1",
      state: "running",
      level: "good",
      message: "leader",
      restarts: 0,
      upSeconds: 7500,
      image: "fabric-zookeeper 0123456789ab",
    },
    {
      service: "kafka1",
      role: "kafka",
      server: "h2",
      state: "exited",
      level: "bad",
      message: "exited, exit status 137",
      restarts: 1,
      image: "fabric-kafka 0123456789ab",
    },
  ],
  zookeeper: { leader: "zookeeper1", followers: ["zookeeper2"] },
  kafka: {
    controller: "kafka2",
    brokers: 3,
    planned: 4,
    partitions: 2,
    minInSync: 2,
    underReplicated: ["mychannel-0"],
    belowMinInSync: [],
  },
  channels: [],
  quorums: [],
  heights: {
    mychannel: { "orderer0.example.com": 9, "peer0.org1.example.com": 8 },
    system: { "orderer0.example.com": 2 },
  },
  certificates: [
    { name: "bar.org5.example.com tls", notAfter: "2026-05-01T00:00:00.000Z", daysLeft: 334, level: "good" },
    { name: "ca.org1.example.com", notAfter: "2035-05-01T00:00:00.000Z", daysLeft: 3621, level: "good" },
  ],
  disks: [{ server: "h1", path: "/", sizeKiB: 41_943_040, freeKiB: 716_800, usedPercent: 98, level: "bad" }],
  findings: [
    { level: "bad", subject: "kafka1 on h2", message: "exited, exit status 137" },
    { level: "warn", subject: "x on h1", message: "is not in its plan" },
  ],
  alarms: {},
  skippedChecks: ["what only h9 could tell"],
};

test("the report is formatted as text", () => {
  expect(
    statusText(report),
  ).toBe(`SERVICE     SERVER  STATE    HEALTH                   UP     RESTARTS  IMAGE
zookeeper1  h1      running  leader                   2h 5m  0         fabric-zookeeper 0123456789ab
kafka1      h2      exited   exited, exit status 137  -      1         fabric-kafka 0123456789ab

ZooKeeper: leader zookeeper1, followers zookeeper2
Kafka: 3 of 4 brokers, controller kafka2; 2 partitions, 1 under-replicated, 0 below 2 in sync
Certificates: 2, the first to expire is bar.org5.example.com tls, in 334 days (2026-05-01)

HEIGHT                  mychannel  system
orderer0.example.com    9          2
peer0.org1.example.com  8          -

DISK  MOUNT  SIZE    FREE     USED
h1    /      40 GiB  700 MiB  98 %

unhealthy  kafka1 on h2  exited, exit status 137
warning    x on h1       is not in its plan

not shown: what only h9 could tell

dev is unhealthy: 1 finding, 1 warning
`);
});

test("a long message widens only its own row", () => {
  const message = "waits for a manual step, ".repeat(8).trim();
  const services = report.services.map((one) => (one.service === "kafka1" ? { ...one, message } : one));
  expect(statusText({ ...report, services }).split("\n", 3)).toEqual([
    "SERVICE     SERVER  STATE    HEALTH  UP     RESTARTS  IMAGE",
    "zookeeper1  h1      running  leader  2h 5m  0         fabric-zookeeper 0123456789ab",
    `kafka1      h2      exited   ${message}  -      1         fabric-kafka 0123456789ab`,
  ]);
});

test("a healthy report for selected services omits the empty sections", () => {
  const [service] = report.services;
  if (!service) throw new Error("no service");
  const { zookeeper, kafka, ...rest } = report;
  const valid = {
    ...rest,
    healthy: true,
    services: [service],
    channels: [],
    quorums: [],
    heights: {},
    certificates: [],
    disks: [],
    findings: [],
    alarms: {},
    skippedChecks: [],
  };
  expect(statusText(valid)).toBe(`SERVICE     SERVER  STATE    HEALTH  UP     RESTARTS  IMAGE
zookeeper1  h1      running  leader  2h 5m  0         fabric-zookeeper 0123456789ab

dev is healthy: 1 service
`);
});

test("the report of a hibernated network shows the time, the user and the wake command", () => {
  const hibernated: StatusReport = {
    stack: "dev",
    healthy: false,
    hibernated: { since: "2026-01-02T03:04:05.000Z", by: "anna@desk" },
    services: [
      {
        service: "kafka1",
        role: "kafka",
        server: "h2",
        state: "exited",
        level: "good",
        message: "hibernated",
        restarts: 0,
        image: "fabric-kafka 0123456789ab",
      },
    ],
    channels: [],
    quorums: [],
    heights: {},
    certificates: [],
    disks: [],
    findings: [],
    alarms: {},
    skippedChecks: [],
  };
  expect(statusText(hibernated)).toBe(`SERVICE  SERVER  STATE   HEALTH      UP  RESTARTS  IMAGE
kafka1   h2      exited  hibernated  -   0         fabric-kafka 0123456789ab

dev is hibernated since 2026-01-02T03:04:05.000Z by anna@desk; wake it with: npx consortium network wake --stack dev
`);
  const worse = {
    ...hibernated,
    findings: [{ level: "bad" as const, subject: "h9", message: "does not answer" }],
  };
  expect(statusText(worse)).toContain(
    "dev is hibernated since 2026-01-02T03:04:05.000Z by anna@desk, and unhealthy: 1 finding; wake it with",
  );
  expect([hibernated, worse, { ...hibernated, healthy: true }].map(exitStatusOf)).toEqual([3, 1, 0]);
});

test.each([
  { state: "running", advice: "(process 7 of ann@desk) is running. Wait until it has ended" },
  { state: "killed", advice: "(process 7 of ann@desk) was killed\nNext: npx consortium recover update" },
  { state: "unknown", advice: "\nOnly if it was killed, run npx consortium recover update --stack dev" },
] as const)("the advice for an update that is $state", ({ state, advice }) => {
  const update = { state, holder: "process 7 of ann@desk" };
  const text = statusText({ ...report, next: ["npx consortium recover update"], update });
  expect(text).toContain(advice);
  expect(text.includes("Next:")).toBe(state === "killed");
});
