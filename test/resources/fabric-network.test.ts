import { homedir } from "node:os";
import { beforeAll, describe, expect, test } from "vitest";
import { isComponent, maskSecrets, type Registration, runProgram } from "./program.js";
import { couchdbStack } from "./stack.js";

const container = "docker:index/container:Container";
const peers = ["bar.org5.example.com", "foo27.org5.example.com", "peer0.org1.example.com"];
const volume = "docker:index/volume:Volume";
const localCommand = "command:local:Command";

let all: Registration[] = [];
beforeAll(async () => {
  // The stack includes a CouchDB, so that its secrets include a password.
  all = await runProgram("test", couchdbStack());
}, 120_000);

function ofType(type: string): Registration[] {
  return all.filter((registration) => registration.type === type);
}

function named(name: string): Registration {
  const found = all.filter((registration) => registration.name === name && !isComponent(registration));
  if (found.length !== 1) throw new Error(`${found.length} resources named ${name}`);
  return found[0] as Registration;
}

describe("a container", () => {
  test("is created through the Docker provider of its own server", () => {
    expect(Object.fromEntries(ofType(container).map(({ name, provider }) => [name, provider]))).toEqual({
      "test-bar.org5.example.com": "p3-docker",
      "test-couchdb-bar.org5.example.com": "p3-docker",
      "test-couchdb-foo27.org5.example.com": "p2-docker",
      "test-couchdb-peer0.org1.example.com": "p1-docker",
      "test-foo27.org5.example.com": "p2-docker",
      "test-kafka1": "k1-docker",
      "test-kafka2": "k2-docker",
      "test-kafka3": "k3-docker",
      "test-kafka4": "k4-docker",
      "test-mycc-mychannel-bar.org5.example.com": "p3-docker",
      "test-mycc-mychannel-foo27.org5.example.com": "p2-docker",
      "test-mycc-mychannel-peer0.org1.example.com": "p1-docker",
      "test-orderer0.example.com": "o1-docker",
      "test-orderer1.example.com": "o2-docker",
      "test-orderer2.example.com": "o3-docker",
      "test-peer0.org1.example.com": "p1-docker",
      "test-zookeeper1": "zk1-docker",
      "test-zookeeper2": "zk2-docker",
      "test-zookeeper3": "zk3-docker",
    });
  });

  test("is deleted before its replacement is created, and is replaced if Docker cannot update a field in place", () => {
    for (const { name, deleteBeforeReplace, replaceOnChanges } of ofType(container))
      expect([name, deleteBeforeReplace, replaceOnChanges]).toEqual([
        name,
        true,
        ["healthcheck", "tmpfs", "init", "cpuPeriod", "cpuQuota"],
      ]);
  });

  // Before Pulumi replaces a container, it deletes the container's dependents. Dependencies between quorum members
  // would therefore stop the whole quorum at once. A peer, however, must stop before its state database.
  test("uses no output of another container, except that a peer uses its state database's id", () => {
    const taken = Object.fromEntries(peers.map((peer) => [`test-${peer}`, [`test-couchdb-${peer}`]]));
    const names = ofType(container).map(({ name }) => name);
    const from = (part: (one: Registration) => (other: string) => boolean) =>
      Object.fromEntries(
        ofType(container)
          .map((one) => [one.name, names.filter(part(one))] as const)
          .filter(([, others]) => others.length > 0),
      );
    expect(
      from(
        ({ inputs }) =>
          (other) =>
            JSON.stringify(inputs).includes(`${other}-id`),
      ),
    ).toEqual(taken);
    expect(
      from(
        ({ dependsOn }) =>
          (other) =>
            dependsOn.includes(other),
      ),
    ).toEqual(taken);
  });

  test("of a state database is replaced together with its peer, and starts before the peer", () => {
    const gates = (name: string) => named(name).dependsOn.filter((other) => /-(ready|in-sync)$/.test(other));
    const database = "couchdb-peer0.org1.example.com";
    expect(gates(`test-${database}`)).toEqual(["peers-Org1-ready"]);
    expect(gates("test-peer0.org1.example.com")).toEqual([`${database}-ready`, "peers-Org1-ready"]);
    expect(named(`test-${database}`).beforeCreate).toEqual([
      "current-state",
      `${database}-may-be-made`,
      "summary",
    ]);
  });

  test.each([
    { phase: "kafka-ready", after: "zookeeper-healthy" },
    { phase: "orderers-ready", after: "kafka-healthy" },
  ])("$phase waits for $after", ({ phase, after }) => {
    expect(named(phase).dependsOn).toContain(after);
  });

  test("of a chaincode is committed before the channel gets the stack file's batch timeout", () => {
    expect(named("mychannel-smoke").beforeCreate).toEqual(["current-state", "mychannel-set-up-end"]);
    expect(named("mychannel-smoke").dependsOn).toContain("mychannel-mycc-commit");
  });

  test("of a new network's peer does not wait for the orderers", () => {
    expect(named("peers-Org5-ready").dependsOn).not.toContain("orderers-healthy");
  });

  test.each([
    { member: "test-zookeeper1", gates: ["zookeeper-ready"] },
    { member: "test-zookeeper2", gates: ["zookeeper-ready", "zookeeper1-in-sync"] },
    { member: "test-kafka1", gates: ["kafka-ready"] },
    { member: "test-kafka4", gates: ["kafka-ready", "kafka3-in-sync"] },
    { member: "test-orderer0.example.com", gates: ["orderers-ready"] },
    { member: "test-orderer2.example.com", gates: ["orderer1.example.com-in-sync", "orderers-ready"] },
    {
      member: "test-bar.org5.example.com",
      gates: ["couchdb-bar.org5.example.com-ready", "peers-Org5-ready"],
    },
    {
      member: "test-foo27.org5.example.com",
      gates: ["bar.org5.example.com-in-sync", "couchdb-foo27.org5.example.com-ready", "peers-Org5-ready"],
    },
  ])("$member waits for $gates", ({ member, gates }) => {
    expect(named(member).dependsOn.filter((name) => /-(ready|in-sync)$/.test(name))).toEqual(gates);
  });
});

describe("data", () => {
  test("is retained when its resource is deleted, and is not protected with `data: delete`", () => {
    const volumes = ofType(volume);
    expect(volumes).toHaveLength(19);
    for (const { name, retainOnDelete, protect } of volumes)
      expect([name, retainOnDelete, protect]).toEqual([name, true, false]);
  });

  test("is deleted on destroy by the teardown resource, which is deleted last and depends on no server or key", () => {
    const { inputs, dependsOn } = named("fabric-teardown");
    expect(inputs).toMatchObject({ delete: `node -e "import('consortium/action')" teardown` });
    expect(inputs).not.toHaveProperty("create");
    expect(dependsOn).toEqual(["fabric-id", "revision-publish"]);
    expect(named("revision-publish").dependsOn).toEqual(["fabric-id", "revision", "status-format"]);
    expect(named("revision").dependsOn).toEqual(["fabric-id"]);
    const servers = all.filter(({ type }) => type === "consortium:server:Server");
    expect(servers.filter((one) => one.dependsOn.includes("fabric-teardown"))).toHaveLength(13);
    expect(JSON.parse(String(inputs.stdin)).spec).toMatchObject({
      stack: "test",
      network: "0011223344556677",
      data: "delete",
    });
    const below = new Set(
      all
        .filter((one) => one.dependsOn.includes("fabric-teardown") && !servers.includes(one))
        .map(({ name }) => name),
    );
    expect([...below].sort()).toEqual([
      "data-check",
      "destroy-check",
      "test-bar.org5.example.com-ledger",
      "test-chaincode-on-p1",
      "test-chaincode-on-p2",
      "test-chaincode-on-p3",
      ...peers.flatMap((peer) => [`test-couchdb-${peer}`, `test-couchdb-${peer}-data`]),
      "test-foo27.org5.example.com-ledger",
      "test-kafka1-data",
      "test-kafka2-data",
      "test-kafka3-data",
      "test-kafka4-data",
      "test-mycc-mychannel-bar.org5.example.com",
      "test-mycc-mychannel-foo27.org5.example.com",
      "test-mycc-mychannel-peer0.org1.example.com",
      "test-orderer0.example.com-ledger",
      "test-orderer1.example.com-ledger",
      "test-orderer2.example.com-ledger",
      "test-peer0.org1.example.com-ledger",
      "test-zookeeper1-data",
      "test-zookeeper1-datalog",
      "test-zookeeper2-data",
      "test-zookeeper2-datalog",
      "test-zookeeper3-data",
      "test-zookeeper3-datalog",
    ]);
  });
});

describe("a key or password", () => {
  test("is always marked as secret when it is a resource input", () => {
    const observed = all.map(({ name, inputs }) => [
      name,
      JSON.stringify(maskSecrets(inputs)).match(/(KEY|PASSWORD) of/g),
    ]);
    expect(observed.filter(([, found]) => found)).toEqual([]);
    // The check above would pass trivially if there were no secrets.
    expect(JSON.stringify(all.map(({ inputs }) => inputs))).toMatch(/KEY of .*PASSWORD of /s);
  });

  test("reaches its own node's container and no other", () => {
    const keysOf = (name: string) =>
      [...new Set(JSON.stringify(named(name).inputs).match(/(KEY|PASSWORD) of [^"\\]+/g))].sort();
    const expected: Record<string, string[]> = {
      ...Object.fromEntries(
        peers.flatMap((peer) => {
          const password = `PASSWORD of couchdb-${peer}-password`;
          return [
            [`test-couchdb-${peer}`, [password]],
            [`test-${peer}`, [`KEY of ${peer}-identity-key`, `KEY of ${peer}-tls-key`, password]],
          ];
        }),
      ),
      ...Object.fromEntries(
        ["orderer0", "orderer1", "orderer2"].map((orderer) => [
          `test-${orderer}.example.com`,
          [`KEY of ${orderer}.example.com-identity-key`, `KEY of ${orderer}.example.com-tls-key`],
        ]),
      ),
    };
    for (const { name } of ofType(container))
      expect([name, keysOf(name)]).toEqual([name, expected[name] ?? []]);
  });

  test("reaches no container and no step if it belongs to a CA", () => {
    const text = JSON.stringify(
      all.filter(({ type }) => !type.startsWith("tls:")).map(({ inputs }) => inputs),
    );
    expect(text.match(/KEY of \w+-(tls)?ca-key/g)).toBeNull();
  });
});

test("a step's command is the same on every machine", () => {
  for (const { name, inputs } of ofType(localCommand)) {
    expect([name, inputs.create ?? inputs.delete]).toEqual([
      name,
      expect.stringMatching(/^node -e "import\('consortium\/action'\)" [a-z-]+$/),
    ]);
  }
  for (const { inputs } of all.filter(({ type }) => /^(command|consortium):/.test(type))) {
    expect(JSON.stringify(inputs)).not.toContain(process.cwd());
    expect(JSON.stringify(inputs)).not.toContain(`"${homedir()}/`);
  }
});

// A stack may start without a Fabric network, with all resources at the top level of its state, and add one later.
test("shared resources keep their state when a Fabric network is added to a stack", () => {
  const servers = ["k1", "k2", "k3", "k4", "o1", "o2", "o3", "p1", "p2", "p3", "zk1", "zk2", "zk3"];
  expect(
    Object.fromEntries(
      all
        .filter(({ aliases }) => aliases.some((alias) => alias.startsWith("::")))
        .map(({ name, aliases }) => [name, aliases]),
    ),
  ).toEqual({
    "data-check": ["::data-check"],
    "fabric-id": ["::network-id"],
    "fabric-teardown": ["::network-teardown"],
    images: ["::images"],
    preflight: ["::preflight"],
    ...Object.fromEntries(servers.map((name) => [name, [`::${name}`]])),
  });
});
