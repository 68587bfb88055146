import { beforeAll, describe, expect, test } from "vitest";
import type { StackInput } from "../../src/config/schema.js";
import type { ReferenceStack } from "../support/topology/stack.js";
import { isComponent, isSecret, type Registration, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

let all: Registration[] = [];
beforeAll(async () => {
  all = await runProgram("test", withTls(referencedStack()));
}, 120_000);

function withTls(stack: ReferenceStack): StackInput {
  const { fabric } = stack;
  return { ...stack, accept: [], fabric: { ...fabric, ordering: { ...fabric.ordering, tls: true } } };
}

const named = (name: string): Registration => {
  const [found] = all.filter((one) => one.name === name && !isComponent(one));
  if (!found) throw new Error(`no resource ${name}`);
  return found;
};
const keysIn = (value: unknown) =>
  [...new Set(JSON.stringify(value).match(/KEY of messaging-[a-z0-9.-]+/g) ?? [])].sort();

describe("a ZooKeeper or Kafka key", () => {
  test.each([
    { container: "test-zookeeper1", keys: ["KEY of messaging-zookeeper-zookeeper1-key"] },
    {
      container: "test-kafka2",
      keys: ["KEY of messaging-kafka-kafka2-key", "KEY of messaging-zookeeper-kafka2-key"],
    },
    { container: "test-orderer0.example.com", keys: ["KEY of messaging-kafka-orderer0.example.com-key"] },
    { container: "test-peer0.org1.example.com", keys: [] },
  ])("reaches $container only if it belongs to that container", ({ container, keys }) => {
    expect(keysIn(named(container).inputs)).toEqual(keys);
  });

  test("is passed as a file with mode 0600, never as an environment variable or argument", () => {
    for (const { inputs } of all.filter(({ type }) => type === "docker:index/container:Container")) {
      const { uploads: _files, ...rest } = inputs;
      expect(keysIn(rest)).toEqual([]);
    }
    const uploads = named("test-kafka1").inputs.uploads as { value?: unknown };
    const files = (isSecret(uploads) ? uploads.value : uploads) as { file: string; permissions: string }[];
    expect(
      files.filter((file) => keysIn(file).length > 0).map(({ file, permissions }) => [file, permissions]),
    ).toEqual([
      ["/etc/kafka/tls/broker.pem", "0600"],
      ["/etc/kafka/tls/zookeeper-client.pem", "0600"],
    ]);
  });

  test("is followed by its certificate in the file that a JVM reads", () => {
    expect(JSON.stringify(named("test-zookeeper3").inputs)).toContain(
      "KEY of messaging-zookeeper-zookeeper3-keyCERTIFICATE of messaging-zookeeper-zookeeper3-cert",
    );
  });

  test("reaches no container and no step if it belongs to a CA", () => {
    const outside = all.filter(({ type }) => !type.startsWith("tls:")).map(({ inputs }) => inputs);
    expect(keysIn(outside)).not.toEqual([]);
    expect(keysIn(outside).filter((key) => key.includes("-ca-key"))).toEqual([]);
  });
});

describe("a gate", () => {
  test.each([
    { gate: "zookeeper-ready", keys: ["KEY of messaging-zookeeper-operator-key"] },
    { gate: "zookeeper2-in-sync", keys: ["KEY of messaging-zookeeper-operator-key"] },
    { gate: "kafka-healthy", keys: ["KEY of messaging-kafka-operator-key"] },
    { gate: "orderers-healthy", keys: [] },
    { gate: "peers-Org1-ready", keys: [] },
  ])("named $gate receives the keys $keys only in its secrets, marked as secret", ({ gate, keys }) => {
    const { secrets, ...rest } = named(gate).inputs;
    expect(keysIn(rest)).toEqual([]);
    expect(keysIn(secrets ?? "")).toEqual(keys);
    if (keys.length > 0) expect(isSecret(secrets)).toBe(true);
  });

  test("has a non-secret spec that marks the port as requiring client certificates", () => {
    const { quorum } = named("kafka-healthy").inputs.spec as {
      quorum: { members: { authority?: string }[] };
    };
    expect(quorum.members.map(({ authority }) => authority)).toEqual(["kafka", "kafka", "kafka", "kafka"]);
  });
});

test("a client-only certificate is not valid for server authentication", () => {
  const uses = (name: string) => named(name).inputs.allowedUses;
  expect(uses("messaging-kafka-orderer0.example.com-cert")).toEqual(["digital_signature", "client_auth"]);
  expect(uses("messaging-zookeeper-kafka1-cert")).toEqual(["digital_signature", "client_auth"]);
  expect(uses("messaging-kafka-kafka1-cert")).toEqual([
    "digital_signature",
    "key_encipherment",
    "server_auth",
    "client_auth",
  ]);
});
