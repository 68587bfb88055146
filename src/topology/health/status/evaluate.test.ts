import { describe, expect, test } from "vitest";
import {
  container,
  findings,
  healthyObservation,
  healthyServers,
  observedServer,
  plan,
  quorum,
  withServer,
} from "../../../../test/support/topology/observations.js";
import { brokers, ensemble } from "../../../../test/support/topology/quorums.js";
import { referenceStack, settingsOf } from "../../../../test/support/topology/stack.js";
import { type PeerResponse, peerRules } from "../../fabric/health/quorums/ledgers.js";
import { planNetwork } from "../../plan/plan.js";
import type { Health, Heights } from "../quorum/rules.js";
import { statusOf } from "./evaluate.js";
import type { Observation, ObservedQuorum } from "./observed.js";

test("a network without problems is healthy", () => {
  const report = statusOf(plan, plan.services, healthyObservation());
  expect(report.healthy).toBe(true);
  expect(report.findings).toEqual([]);
  expect(report.services).toHaveLength(16);
  expect(report.services[0]).toEqual({
    service: "zookeeper1",
    role: "zookeeper",
    server: "zk1",
    state: "running",
    level: "good",
    message: "running",
    restarts: 0,
    upSeconds: 4000,
    image: "fabric-zookeeper 0123456789ab",
  });
});

describe("servers", () => {
  test("an unreachable server is reported once, and its services have the state `unknown`", () => {
    const { k1, ...servers } = healthyServers();
    const given = { servers, unreachable: { k1: "10.0.0.14: cannot be reached" } };
    expect(findings(given)).toEqual(["unknown k1: 10.0.0.14: cannot be reached"]);
    const report = statusOf(plan, plan.services, healthyObservation(given));
    expect(report.healthy).toBe(false);
    expect(report.services.find(({ service }) => service === "kafka1")).toMatchObject({
      state: "unknown",
      level: "unknown",
      message: "its server could not be queried",
    });
    expect(report.skippedChecks).toEqual(["data from k1 (the query failed)"]);
  });

  test("a slow server is not reported as unreachable", () => {
    const { k1, ...servers } = healthyServers();
    const given = { servers, unreachable: { k1: "did not finish within 60 s" }, slow: ["k1"] };
    const report = statusOf(plan, plan.services, healthyObservation(given));
    expect(report.findings.map(({ alarm }) => alarm)).toEqual(["server-slow"]);
    expect(report.services.find(({ service }) => service === "kafka1")?.message).toBe(
      "its server is too slow to inspect",
    );
  });

  test("a disk without inodes is full", () => {
    const disk = {
      path: "/data",
      sizeKiB: 4096,
      freeKiB: 3072,
      usedPercent: 25,
      inodesPercent: 100,
      volumes: [],
    };
    expect(findings({ servers: withServer("k1", { disks: [disk] }) })).toEqual([
      "bad k1: /data has used 100 % of its inodes: delete files or expand the disk",
    ]);
  });

  test("a full disk is reported even if Docker does not respond on that server", () => {
    const servers = withServer("k1", {
      containers: [],
      engineProblem: "no answer within 20 s",
      disks: [{ path: "/var/lib/docker", sizeKiB: 4_194_304, freeKiB: 1024, usedPercent: 100, volumes: [] }],
    });
    expect(findings({ servers })).toEqual([
      "bad k1: Docker does not respond: no answer within 20 s",
      "bad k1: /var/lib/docker is 100 % full, 1 MiB free: free up space or expand the disk",
    ]);
  });
});

describe("containers", () => {
  test.each([
    {
      as: { status: "exited", exitCode: 137, outOfMemory: true as const },
      message: "bad kafka1 on k1: exited, exit status 137 (its memory limit was reached)",
    },
    {
      as: { status: "exited", exitCode: 2, startProblem: "no space left on device" },
      message:
        "bad kafka1 on k1: exited, exit status 2; Docker cannot start the container: no space left on device; fix the cause, then run npx consortium service start",
    },
    { as: { status: "restarting", exitCode: 1 }, message: "bad kafka1 on k1: restarting, exit status 1" },
    { as: { health: "unhealthy" }, message: "bad kafka1 on k1: Docker's health check fails" },
    { as: { health: "starting" }, message: "warn kafka1 on k1: Docker's health check has not passed yet" },
    { as: { restarts: 3, upSeconds: 12 }, message: "warn kafka1 on k1: Docker restarted it 12 s ago" },
    { as: { restarts: 3, upSeconds: 600 }, message: undefined },
    { as: { health: "healthy" }, message: undefined },
  ])("a container with $as produces the finding $message", ({ as, message }) => {
    const servers = withServer("k1", { containers: [container("dev-kafka1", as)] });
    expect(findings({ servers })).toEqual(message === undefined ? [] : [message]);
  });

  test("an absent container is unhealthy", () => {
    expect(findings({ servers: withServer("k1", { containers: [] }) })).toEqual([
      "bad kafka1 on k1: its container is absent",
    ]);
  });

  test("a container that is not in the plan produces a warning, unless it belongs to an admin operation", () => {
    const servers = withServer("k1", {
      containers: [
        container("dev-kafka1"),
        container("dev-kafka9", { role: "kafka" }),
        container("dev-admin-Org1", { role: "admin" }),
      ],
    });
    expect(findings({ servers })).toEqual([
      "warn dev-kafka9 on k1: has the stack's label but is not in the plan; see npx consortium drift",
    ]);
  });
});

describe("ZooKeeper", () => {
  test("the report lists the leader and the followers", () => {
    const report = statusOf(
      plan,
      plan.services,
      healthyObservation({ quorums: [quorum("zookeeper", ensemble("FLF"))] }),
    );
    expect(report.zookeeper).toEqual({ leader: "2", followers: ["1", "3"] });
    expect(report.healthy).toBe(true);
  });

  test("an ensemble without a leader is unhealthy", () => {
    expect(findings({ quorums: [quorum("zookeeper", ensemble("FFF"))] })).toEqual([
      "bad zookeeper: 1: 0 leaders (1 follower, 2 follower, 3 follower)",
    ]);
  });
});

describe("Kafka", () => {
  test("the report lists the controller, the brokers and the replicas", () => {
    const health = brokers(4, "1234", "ch: 123/123", "sys: 234/234");
    const report = statusOf(
      plan,
      plan.services,
      healthyObservation({ quorums: [quorum("kafka", health, 2)] }),
    );
    expect(report.kafka).toEqual({
      controller: "1",
      brokers: 4,
      planned: 4,
      partitions: 2,
      minInSync: 2,
      underReplicated: [],
      belowMinInSync: [],
    });
  });

  test("one down broker leaves partitions under-replicated, and too many down brokers prevent writes", () => {
    expect(findings({ quorums: [quorum("kafka", brokers(4, "14", "ch: 124/14", "sys: 234/4"), 2)] })).toEqual(
      [
        "bad kafka: sys-0 has 1 in-sync replicas, and needs 2: the quorum is lost",
        "bad kafka: 2: its container is absent",
        "bad kafka: 3: its container is absent",
        "bad kafka: these partitions have fewer than 2 in-sync replicas and reject writes: sys-0",
        "bad kafka: these partitions are under-replicated: ch-0",
      ],
    );
  });
});

/** Returns healthy peers at the given heights. */
function peersAt(heights: Readonly<Record<string, Heights>>): Health<PeerResponse> {
  const response = (own: Heights): PeerResponse => ({
    container: { status: "running", restarts: 0 },
    serves: true,
    heights: own,
  });
  const members = Object.entries(heights).map(([name, own]) => [name, response(own)]);
  return { rules: peerRules, members: Object.fromEntries(members) };
}

describe("ledgers", () => {
  const peers = (bar: Record<string, number>): ObservedQuorum => ({
    name: "peers-Org5",
    quorum: { members: [{ name: "foo27.org5.example.com" }, { name: "bar.org5.example.com" }] },
    health: peersAt({ "foo27.org5.example.com": { mychannel: 9 }, "bar.org5.example.com": bar }),
  });

  test.each([
    { bar: { mychannel: 8 }, message: [] },
    { bar: { mychannel: 7 }, message: ["bad bar.org5.example.com: channel mychannel: height 7 of 8"] },
    { bar: {}, message: ["bad bar.org5.example.com: has not joined channel mychannel; pulumi up joins it"] },
  ])(
    "with a target height of 8, a peer at heights $bar produces the findings $message",
    ({ bar, message }) => {
      expect(findings({ quorums: [peers(bar)], heights: { mychannel: 8 } })).toEqual(message);
    },
  );

  test("heights are grouped by channel and service", () => {
    const { heights } = statusOf(
      plan,
      plan.services,
      healthyObservation({ quorums: [peers({ mychannel: 9 })] }),
    );
    expect(heights).toEqual({ mychannel: { "foo27.org5.example.com": 9, "bar.org5.example.com": 9 } });
  });
});

test("an unresponsive CouchDB is unhealthy", () => {
  const input = referenceStack();
  const org1 = input.fabric?.organizations?.Org1;
  if (!org1) throw new Error("the reference stack has no Org1");
  const stack = {
    ...input,
    fabric: {
      ...input.fabric,
      organizations: { ...input.fabric?.organizations, Org1: { ...org1, stateDatabase: "couchdb" } },
    },
  } as typeof input;
  const withCouch = planNetwork(settingsOf(stack), { stack: "dev" });
  const services = withCouch.services.filter(({ role }) => role === "couchdb");
  const servers = { p1: observedServer({ containers: [container("dev-couchdb-peer0.org1.example.com")] }) };
  const unanswered = { "couchdb-peer0.org1.example.com": "/_up answers 404" };
  expect(statusOf(withCouch, services, healthyObservation({ servers, unanswered })).services).toMatchObject([
    { service: "couchdb-peer0.org1.example.com", level: "bad", message: "/_up answers 404" },
  ]);
});

test("a listening chaincode is healthy only if it responds to calls, not if that check was skipped", () => {
  const service = "mycc-mychannel-peer0.org1.example.com";
  const services = plan.services.filter(({ name }) => name === service);
  const evaluated = (rest: Partial<Observation>) => {
    const { healthy, services: rows, skippedChecks } = statusOf(plan, services, healthyObservation(rest));
    return { healthy, message: rows[0]?.message, skippedChecks };
  };
  const problem = "is not installed at peer0.org1.example.com";
  expect(evaluated({ answered: [service] })).toEqual({ healthy: true, message: "ready", skippedChecks: [] });
  expect(evaluated({ unanswered: { [service]: problem } })).toEqual({
    healthy: false,
    message: problem,
    skippedChecks: [],
  });
  const peer = "peer0.org1.example.com";
  const stopped = { container: { status: "exited", restarts: 0 } };
  const health = {
    rules: peerRules,
    members: { [peer]: { ...stopped, serves: false, heights: {} } },
  } as Health;
  const quorums = [{ name: "peers-Org1", quorum: { members: [{ name: peer }] }, health }];
  expect(evaluated({ unanswered: { [service]: problem }, quorums }).message).toBe(
    `cannot be checked while ${peer} is not running`,
  );
  expect(evaluated({ failedQueries: ["whether it answers"] })).toEqual({
    healthy: false,
    message: "listening",
    skippedChecks: ["whether it answers"],
  });
});

describe("a file system with data", () => {
  test.each([
    { usedPercent: 84, message: [], healthy: true },
    {
      usedPercent: 85,
      message: ["warn k1: /data is 85 % full, 700 MiB free: free up space or expand the disk"],
      healthy: true,
    },
    {
      usedPercent: 94,
      message: ["warn k1: /data is 94 % full, 700 MiB free: free up space or expand the disk"],
      healthy: true,
    },
    {
      usedPercent: 95,
      message: ["bad k1: /data is 95 % full, 700 MiB free: free up space or expand the disk"],
      healthy: false,
    },
  ])(
    "a file system that is $usedPercent % full produces the findings $message",
    ({ usedPercent, message, healthy }) => {
      const disks = [
        { path: "/data", sizeKiB: 4_194_304, freeKiB: 716_800, usedPercent, volumes: ["dev-kafka1-data"] },
      ];
      const servers = withServer("k1", { disks });
      expect(findings({ servers })).toEqual(message);
      expect(statusOf(plan, plan.services, healthyObservation({ servers })).healthy).toBe(healthy);
    },
  );
});

describe("certificates", () => {
  const at = (notAfter: string) =>
    withServer("p1", {
      certificates: [
        { name: "peer0.org1.example.com tls", container: "dev-peer0.org1.example.com", notAfter },
      ],
    });

  test.each([
    { notAfter: "2025-07-01T00:00:00.000Z", message: [] },
    {
      notAfter: "2025-06-30T23:00:00.000Z",
      message: [
        "warn certificate peer0.org1.example.com tls: expires in 29 days, 2025-06-30T23:00:00.000Z; run pulumi up to renew the certificate with the same key",
      ],
    },
    {
      notAfter: "2025-05-31T00:00:00.000Z",
      message: [
        "bad certificate peer0.org1.example.com tls: expired 2025-05-31T00:00:00.000Z; run pulumi up to renew the certificate with the same key",
      ],
    },
  ])(
    "on 1 June, a certificate that is valid until $notAfter produces the findings $message",
    ({ notAfter, message }) => {
      expect(findings({ servers: at(notAfter) })).toEqual(message);
    },
  );

  test("certificates are read from their servers if present, otherwise from the outputs, and are sorted by expiry", () => {
    const { certificates } = statusOf(
      plan,
      plan.services,
      healthyObservation({
        servers: at("2025-08-01T00:00:00.000Z"),
        outputs: {
          certificates: {
            "Admin@org1.example.com": "2025-07-31T00:00:00.000Z",
            "peer0.org1.example.com tls": "2026-06-01T00:00:00.000Z",
          },
        },
      }),
    );
    expect(certificates).toEqual([
      { name: "Admin@org1.example.com", notAfter: "2025-07-31T00:00:00.000Z", daysLeft: 60, level: "good" },
      {
        name: "peer0.org1.example.com tls",
        notAfter: "2025-08-01T00:00:00.000Z",
        daysLeft: 61,
        level: "good",
      },
    ]);
  });
});

test("without the stack outputs, the report lists what was not checked", () => {
  const { outputs: _, ...rest } = healthyObservation();
  expect(statusOf(plan, plan.services, rest).skippedChecks).toEqual([
    "user and CA certificates that are stored only in the stack outputs, because the outputs could not be read",
  ]);
});

test.each([
  { status: "restarting", message: "restarting, exit status 1; it last exited because its disk is full" },
  { status: "running", message: "Docker restarted it 5 s ago" },
])("a known exit reason is shown only while the service is down: $status", ({ status, message }) => {
  const services = plan.services.filter(({ name }) => name === "kafka1");
  const containers = [container("dev-kafka1", { status, exitCode: 1, restarts: 3, upSeconds: 5 })];
  const observed = healthyObservation({
    servers: { k1: observedServer({ containers }) },
    exitReasons: { kafka1: "its disk is full" },
  });
  expect(statusOf(plan, services, observed).findings.map((one) => one.message)).toEqual([message]);
});
