import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { settingsWith, stackWith } from "../../../test/support/topology/rules/stack.js";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import { loadStack } from "../../config/load.js";
import { checkStack } from "../rules/check.js";
import { containerSpecV1 } from "./container-spec.js";
import { podOf } from "./kubernetes/pods.js";
import { claimSpec, podSpec } from "./kubernetes/workloads.js";
import { hasCluster, type Plan } from "./model/plan.js";
import { planNetwork } from "./plan.js";

type Changes = Readonly<Record<string, unknown>>;

const peer0 = "fabric.organizations.Org1.peers.peer0";
const mycc = "fabric.channels.mychannel.chaincodes.mycc";
const peerName = "peer0.org1.example.com";

const planWith = (changes: Changes) => planNetwork(settingsWith(changes), { stack: "prod" });

function serviceIn({ services }: Plan, name: string) {
  const found = services.find((service) => service.name === name);
  if (!found) throw new Error(`no service ${name}`);
  return found;
}

function findingsWith(changes: Changes) {
  const stack = stackWith({ "fabric.organizations.Org1.stateDatabase": "couchdb", ...changes });
  const { findings } = checkStack(loadStack(stack, { stack: "prod", directory: "/" }));
  return findings.filter(({ rule, severity }) => severity === "error" || rule.startsWith("override"));
}

describe("resources", () => {
  test("by default, every service has a CPU reservation and no CPU limit", () => {
    const { services } = planWith({});
    expect(services.filter(({ limits }) => limits.cpuLimit !== undefined || !limits.cpuWeight)).toEqual([]);
    expect(serviceIn(planWith({}), peerName).limits).toMatchObject({ cpus: 3, cpuWeight: 3072 });
  });

  test("a service's name takes precedence over its entry, and its entry over its role", () => {
    const plan = planWith({
      overrides: {
        peer: { cpus: 4, cpuLimit: 12, memory: "8GiB", env: { A: "role", B: "role", C: "role" } },
        [peerName]: { cpus: 6, env: { C: "name" } },
      },
      [peer0]: { server: "p1", cpus: 5, memory: "16GiB", env: { B: "entry", C: "entry" } },
    });
    expect(serviceIn(plan, peerName)).toMatchObject({
      limits: { cpus: 6, cpuWeight: 6144, cpuLimit: 12, memoryMiB: 16_384 },
      env: { A: "role", B: "entry", C: "name" },
    });
    expect(serviceIn(plan, "bar.org5.example.com").limits).toMatchObject({ cpus: 4, memoryMiB: 8192 });
    expect(plan.quorums.flatMap(({ members }) => members)).toContainEqual(serviceIn(plan, peerName));
  });

  test("a CPU limit below the tier's reservation lowers the reservation", () => {
    const { limits } = serviceIn(planWith({ "overrides.peer.cpuLimit": 0.5 }), peerName);
    expect(limits).toMatchObject({ cpus: 0.5, cpuWeight: 512, cpuLimit: 0.5 });
  });

  test("a JVM's heap follows its memory limit", () => {
    const plan = planWith({
      overrides: { kafka: { memory: "12GiB" }, zookeeper2: { memory: "1GiB" } },
      "fabric.ordering.kafka.kafka2.memory": "1000MiB",
    });
    const heapOf = (name: string) => serviceIn(plan, name).command.filter((word) => word.startsWith("-Xm"));
    expect(["kafka1", "kafka2", "zookeeper1", "zookeeper2"].map(heapOf)).toEqual([
      ["-Xms1024m", "-Xmx4096m"],
      ["-Xms83m", "-Xmx332m"],
      ["-Xms512m", "-Xmx1024m"],
      ["-Xms256m", "-Xmx512m"],
    ]);
  });

  test("an override of one service changes that container and no other", async () => {
    const before = planWith({});
    const override = fc.oneof(
      fc.record({ cpus: fc.integer({ min: 4, max: 64 }) }),
      fc.record({ cpuLimit: fc.integer({ min: 1, max: 64 }) }),
      fc.record({ memory: fc.integer({ min: 7, max: 64 }).map((size) => `${size}GiB`) }),
      fc.record({
        env: fc.record({ GOGC: fc.constantFrom("", "200", "[secret]") }, { noNullPrototype: true }),
      }),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...before.services.map(({ name }) => name)), override, (name, one) => {
        const changed = planWith({ overrides: { [name]: one } }).services.filter(
          (service) => containerSpecV1(service) !== containerSpecV1(serviceIn(before, service.name)),
        );
        expect(changed.map((service) => service.name)).toEqual([name]);
      }),
      { numRuns: 40 },
    );
  });

  test("a chaincode's CPUs do not change its package, so no new approval is needed", () => {
    const packageWith = (changes: Changes) =>
      planWith({ [`${mycc}.port`]: undefined, ...changes }).networks.fabric?.channels[0]?.chaincodes[0];
    expect(packageWith({ [`${mycc}.cpuLimit`]: 2, "overrides.chaincode.cpus": 1 })).toEqual(packageWith({}));
  });

  test.each(["1.0", "2.0"])("a chaincode's service has the same key in version %s", (version) => {
    const overrides = { "mycc-mychannel-bar.org5.example.com": { cpuLimit: 2 } };
    const { services } = planWith({ [`${mycc}.port`]: undefined, [`${mycc}.version`]: version, overrides });
    expect(services.filter(({ limits }) => limits.cpuLimit === 2).map(({ name }) => name)).toEqual([
      expect.stringMatching(/^mycc-\d+-mychannel-bar/),
    ]);
  });

  test("a pod requests the reservation, has a CPU limit only on request, and reads secrets from its Secret", () => {
    const plan = planWith({
      servers: undefined,
      cluster: { context: "bank", namespace: "ledger" },
      "fabric.organizations.Org1.stateDatabase": "couchdb",
      overrides: {
        couchdb: { cpus: 2, cpuLimit: 4, memory: "8GiB", disk: "1TiB", env: { KEY: "[secret]" } },
      },
    });
    if (!hasCluster(plan)) throw new Error("no cluster");
    const pod = podOf(plan, "peer0-org1-example-com");
    const spec = podSpec(plan, pod, { of: () => ({ image: "x", imagePullPolicy: "Never" }), login: false });
    expect(spec.containers[0]?.resources).toEqual({
      requests: { cpu: "1500m", memory: "6Gi" },
      limits: { memory: "6Gi" },
    });
    const couchdb = spec.initContainers?.at(-1);
    expect(couchdb?.resources).toEqual({
      requests: { cpu: "2", memory: "8Gi" },
      limits: { cpu: "4", memory: "8Gi" },
    });
    expect(couchdb?.env).toContainEqual({
      name: "KEY",
      valueFrom: { secretKeyRef: { name: "peer0-org1-example-com", key: "env.couchdb.KEY" } },
    });
    expect(claimSpec(plan, serviceIn(plan, `couchdb-${peerName}`)).resources.requests.storage).toBe("1Ti");
  });

  test("overrides of vendor services and chain nodes apply, and add to the server's requirements", async () => {
    const overrides = {
      "alpha-wefe-flow": { cpus: 5, memory: "30GiB", env: { TZ: "UTC" } },
      "fisco-node": { memory: "8GiB" },
    };
    const { plan, findings } = await planOf(wefeStack({}, { overrides }));
    expect(findings).toEqual([]);
    expect(serviceIn(plan, "alpha-wefe-flow")).toMatchObject({
      limits: { cpuWeight: 640, memoryMiB: 30_720 },
      env: { TZ: "UTC" },
    });
    expect(plan.servers.find(({ name }) => name === "m1")?.needs).toMatchObject({
      cpus: 10.5,
      memoryMiB: 43_008,
    });
    expect(serviceIn(plan, "node0").limits).toMatchObject({ memoryMiB: 8192, cpuWeight: 256 });
  });
});

describe("rules", () => {
  test.each([
    { changes: { "overrides.peers.cpus": 2 }, found: "overrides.peers override-target" },
    { changes: { "overrides.peer0.cpus": 2 }, found: "overrides.peer0 override-target" },
    { changes: { "overrides.peer.cpuLimit": 65 }, found: "overrides.peer.cpuLimit override-cpus" },
    { changes: { "overrides.peer": { cpus: 3, cpuLimit: 2 } }, found: "overrides.peer.cpus override-cpus" },
    { changes: { "overrides.peer.cpus": 0.001 }, found: "overrides.peer.cpus out-of-range" },
    { changes: { "overrides.kafka.memory": "512MiB" }, found: "overrides.kafka.memory override-memory" },
    { changes: { "overrides.kafka1.cpus": 65 }, found: "servers.k1.cpus server-fits" },
    { changes: { "overrides.kafka1.memory": "256GiB" }, found: "servers.k1.memory server-fits" },
    { changes: { "overrides.kafka1.disk": "9TiB" }, found: "servers.k1.disk server-fits" },
    { changes: { [`${mycc}.env.CHAINCODE_ID`]: "x" }, found: `${mycc}.env.CHAINCODE_ID override-env` },
    {
      changes: { "overrides.kafka1.cpus": 1, "fabric.ordering.kafka.kafka1.server": "k9" },
      found: "fabric.ordering.kafka.kafka1.server unknown-server",
    },
  ])("$changes gives one finding: $found", ({ changes, found }) => {
    const findings = findingsWith(changes);
    expect(findings.map(({ path, rule }) => `${path} ${rule}`)).toEqual([found]);
    expect(JSON.stringify(findings)).not.toContain("hunter2");
  });

  test("a server that is too small for the tier is accepted with lower overrides", () => {
    const small = { "servers.k1.cpus": 1, "servers.k1.memory": "3GiB", "servers.k1.disk": "50GiB" };
    expect(findingsWith(small)).toHaveLength(3);
    expect(
      findingsWith({ ...small, "overrides.kafka1": { cpus: 1, memory: "2GiB", disk: "50GiB" } }),
    ).toEqual([]);
  });

  test.each([
    ["peer", "FABRIC_LOGGING_SPEC=debug", "`logLevel`"],
    ["peer", "CORE_PEER_PROFILE_ENABLED=true", "unauthenticated port"],
    ["kafka", "JAVA_TOOL_OPTIONS=-Dcom.sun.management.jmxremote.port=9999", "unauthenticated port"],
    ["orderer", "ORDERER_GENERAL_MAXRECVMSGSIZE=4096", "absoluteMaxBytes"],
    ["peer", "CORE_PEER_FILESYSTEMPATH=/tmp", "without its ledger"],
    ["peer", "CORE_LEDGER_STATE_STATEDATABASE=CouchDB", "`stateDatabase`"],
    ["peer", "CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD=[secret]", "`stateDatabase`"],
    ["peer", "CORE_PEER_TLS_CLIENTAUTHREQUIRED=true", "gates"],
    ["peer", "CORE_OPERATIONS_TLS_ENABLED=true", "gates"],
    ["peer", "CORE_PEER_GOSSIP_EXTERNALENDPOINT=a:1", "certificate"],
    ["peer", "CORE_LEDGER=x", "configuration file"],
    ["peer", "CORE_CHAINCODE_SYSTEM_QSCC=false", "system chaincodes"],
    ["peer", "PATH=/bin", "search path"],
    ["orderer", "ORDERER_CONSENSUS_WALDIR=/tmp", "without its ledger"],
    ["orderer", "ORDERER_GENERAL_BOOTSTRAPMETHOD=none", "bootstraps"],
    ["orderer", "ORDERER_KAFKA_TOPIC_REPLICATIONFACTOR=1", "fabric.ordering.replicas"],
    ["kafka", "KAFKA_LOG_RETENTION_MS=1", "kafkaProperties"],
    ["kafka", "KAFKA_HEAP_OPTS=-Xmx8g", "`memory`"],
    ["kafka", "JAVA_TOOL_OPTIONS=-Xmx8g", "`memory`"],
    ["zookeeper", "JAVA_TOOL_OPTIONS=-Dzookeeper.forceSync=no", "durability"],
    ["zookeeper", "JAVA_TOOL_OPTIONS=[secret]", "a plain value"],
    ["couchdb", "ERL_FLAGS=[secret]", "a plain value"],
    ["couchdb", "NODENAME=db", "node name"],
  ])("%s rejects %s, and the finding mentions %s", (role, variable, words) => {
    const [name = "", ...value] = variable.split("=");
    const findings = findingsWith({ [`overrides.${role}.env.${name}`]: value.join("=") });
    expect(findings.map(({ path }) => path)).toEqual([`overrides.${role}.env.${name}`]);
    expect(`${findings[0]?.message} ${findings[0]?.remedy}`).toContain(words);
  });

  test("every variable that the plan sets is reserved, except for the tuning and a chaincode's other names", () => {
    const { services } = planWith({});
    const overrides = Object.fromEntries(services.map(({ role, env }) => [role, { env }]));
    const refused = findingsWith({ overrides }).map(({ path }) => path);
    const accepted = Object.entries(overrides).flatMap(([role, { env }]) =>
      Object.keys(env).filter((name) => !refused.includes(`overrides.${role}.env.${name}`)),
    );
    expect(accepted).toEqual([
      "ORDERER_GENERAL_KEEPALIVE_SERVERMININTERVAL",
      ...["SHORTINTERVAL", "SHORTTOTAL", "LONGINTERVAL", "LONGTOTAL"].map(
        (end) => `ORDERER_KAFKA_RETRY_${end}`,
      ),
      "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE",
      "CORE_PEER_DELIVERYCLIENT_RECONNECTBACKOFFTHRESHOLD",
      "CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL",
      "CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL",
      "CORE_PEER_GOSSIP_RECONNECTINTERVAL",
      "CORE_PEER_GOSSIP_MAXCONNECTIONATTEMPTS",
      "CORE_PEER_KEEPALIVE_DELIVERYCLIENT_INTERVAL",
      "CORE_PEER_KEEPALIVE_DELIVERYCLIENT_TIMEOUT",
      ...["CORE_CHAINCODE_ADDRESS", "CHAINCODE_ADDRESS", "CHAINCODE_SERVER_PORT"],
      ...["CORE_CHAINCODE_ID", "CHAINCODE_CCID", "CHAINCODE_PKG_ID"],
      ...["CHAINCODE_EXEC_MODE", "CHAINCODE_TLS_DISABLED", "CORE_PEER_TLS_ENABLED"],
    ]);
  });

  test("tuning variables and Pulumi secrets are accepted", () => {
    const changes = {
      [peer0]: {
        server: "p1",
        env: { CORE_CHAINCODE_EXECUTETIMEOUT: "300s", FABRIC_LOGGING_FORMAT: "json" },
      },
      [`${mycc}.env`]: { API_TOKEN: "[secret]", JAVA_OPTS: "-Xmx64m" },
      overrides: {
        peer: {
          env: {
            CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE: "2000",
            CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT: "5m",
            GOGC: "200",
          },
        },
        orderer: { env: { ORDERER_GENERAL_CLUSTER_SENDBUFFERSIZE: "100" } },
        kafka: { env: { JAVA_TOOL_OPTIONS: "-Duser.timezone=UTC" } },
      },
    };
    expect(findingsWith(changes)).toEqual([]);
  });

  test("a vendor service keeps the credentials of its package", async () => {
    const overrides = { "alpha-mysql": { env: { MYSQL_ROOT_PASSWORD: "[secret]" } } };
    const { findings } = await planOf(wefeStack({}, { overrides }));
    expect(findings.map(({ path }) => path)).toEqual(["overrides.alpha-mysql.env.MYSQL_ROOT_PASSWORD"]);
  });
});
