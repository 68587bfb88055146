import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf, settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import type { KafkaStack } from "../../plan/ordering/kafka/context.js";
import type { FabricStack } from "../stack.js";
import {
  duplicateId,
  kafkaFindings,
  kafkaHeap,
  kafkaPlaintext,
  kafkaReplication,
  publicAddress,
  zookeeperQuorum,
  zookeeperSingle,
} from "./index.js";

test.each([
  { type: "kafka", found: ["kafka-plaintext"] },
  { type: "etcdraft", found: [] },
  { type: "BFT", found: [] },
])("the Kafka rules on $type ordering report $found", ({ type, found }) => {
  const tls = type === "kafka" ? false : undefined;
  const stack = settingsWith({ "fabric.ordering.type": type, "fabric.ordering.tls": tls }) as FabricStack;
  expect(kafkaFindings(stack).map(({ rule }) => rule)).toEqual(found);
});

describe("duplicate id", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.ordering.kafka.kafka4.id": 1 }, paths: ["kafka.kafka4.id"] },
    { change: { "fabric.ordering.zookeeper.zookeeper3.id": 2 }, paths: ["zookeeper.zookeeper3.id"] },
    {
      change: { "fabric.ordering.kafka.kafka3.id": 1, "fabric.ordering.kafka.kafka4.id": 1 },
      paths: ["kafka.kafka3.id", "kafka.kafka4.id"],
    },
  ])("the unique id rule evaluates %j", ({ change, paths }) => {
    expect(pathsOf(duplicateId, fabricWith(change).ordering)).toEqual(paths);
  });
});

describe("kafka heap", () => {
  test.each([
    { tier: "trial", absolute: "10MiB", warned: false },
    { tier: "trial", absolute: "31MiB", warned: false },
    { tier: "trial", absolute: "32MiB", warned: true },
    { tier: "economy", absolute: "49MiB", warned: false },
    { tier: "production", absolute: "49MiB", warned: false },
  ])(
    "the heap size rule evaluates blocks of $absolute in tier $tier (warning: $warned)",
    ({ tier, absolute, warned }) => {
      const stack = settingsWith({
        tier,
        "fabric.ordering.batch": { absoluteMaxBytes: absolute },
      }) as FabricStack;
      expect(pathsOf(kafkaHeap, stack)).toEqual(warned ? ["fabric.ordering.batch.absoluteMaxBytes"] : []);
    },
  );
});

describe("kafka plaintext", () => {
  test.each([
    { tier: "production", tls: undefined, warned: false },
    { tier: "economy", tls: undefined, warned: false },
    { tier: "trial", tls: undefined, warned: false },
    { tier: "production", tls: false, warned: true },
    { tier: "trial", tls: true, warned: false },
  ])("the plaintext rule evaluates tls=$tls in tier $tier (warning: $warned)", ({ warned, ...written }) => {
    const changes = {
      tier: written.tier,
      "fabric.ordering.tls": written.tls,
    };
    expect(pathsOf(kafkaPlaintext, settingsWith(changes) as KafkaStack)).toEqual(
      warned ? ["fabric.ordering.tls"] : [],
    );
  });
});

describe("kafka replication", () => {
  test.each([
    { brokers: 4, replicas: 3, minInSync: 2, ok: true },
    { brokers: 5, replicas: 4, minInSync: 2, ok: true },
    { brokers: 3, replicas: 3, minInSync: 2, ok: false },
    { brokers: 4, replicas: 3, minInSync: 1, ok: false },
    { brokers: 4, replicas: 3, minInSync: 3, ok: false },
    { brokers: 4, replicas: 4, minInSync: 2, ok: false },
    { brokers: 1, replicas: 1, minInSync: 1, ok: false },
    { brokers: 0, replicas: 3, minInSync: 2, ok: false },
  ])(
    "validates $brokers brokers with $replicas replicas and minInSync $minInSync (valid: $ok)",
    ({ brokers, replicas, minInSync, ok }) => {
      const kafka = Object.fromEntries(
        Array.from({ length: brokers }, (_, index) => [`b${index + 1}`, { server: "k1", id: index + 1 }]),
      );
      const { ordering } = fabricWith({
        "fabric.ordering.kafka": kafka,
        "fabric.ordering.replicas": replicas,
        "fabric.ordering.minInSync": minInSync,
      });
      expect(pathsOf(kafkaReplication, ordering)).toEqual(ok ? [] : ["kafka"]);
    },
  );
});

describe("public address", () => {
  test.each([
    { server: "k1", address: "10.1.2.3", warned: false },
    { server: "k1", address: "172.31.255.255", warned: false },
    { server: "k1", address: "172.32.0.1", warned: true },
    { server: "zk1", address: "192.168.7.1", warned: false },
    { server: "zk1", address: "100.64.0.1", warned: false },
    { server: "zk1", address: "8.8.8.8", warned: true },
    { server: "k1", address: "fd12::1", warned: false },
    { server: "k1", address: "2a00::1", warned: true },
    { server: "o1", address: "8.8.8.8", warned: false },
    { server: "p1", address: "8.8.8.8", warned: false },
  ])(
    "the public address rule evaluates $server at $address (warning: $warned)",
    ({ server, address, warned }) => {
      const stack = settingsWith({ [`servers.${server}.address`]: address }) as FabricStack;
      expect(pathsOf(publicAddress, stack)).toEqual(warned ? [`servers.${server}.address`] : []);
    },
  );
});

describe("zookeeper quorum", () => {
  test.each([
    { tier: "production", count: 0, error: true, warning: false },
    { tier: "production", count: 1, error: true, warning: false },
    { tier: "production", count: 2, error: true, warning: false },
    { tier: "production", count: 3, error: false, warning: false },
    { tier: "production", count: 4, error: true, warning: false },
    { tier: "production", count: 5, error: false, warning: false },
    { tier: "production", count: 7, error: false, warning: false },
    { tier: "production", count: 9, error: true, warning: false },
    { tier: "economy", count: 1, error: true, warning: false },
    { tier: "trial", count: 1, error: false, warning: true },
    { tier: "trial", count: 2, error: true, warning: false },
    { tier: "trial", count: 3, error: false, warning: false },
    { tier: "trial", count: 4, error: true, warning: false },
  ])(
    "validates $count ZooKeeper servers in tier $tier (error: $error, warning: $warning)",
    ({ tier, count, error, warning }) => {
      const zookeeper = Object.fromEntries(
        Array.from({ length: count }, (_, index) => [`z${index + 1}`, { server: "zk1", id: index + 1 }]),
      );
      const stack = settingsWith({ tier, "fabric.ordering.zookeeper": zookeeper }) as FabricStack;
      expect(pathsOf(zookeeperQuorum, stack)).toEqual(error ? ["fabric.ordering.zookeeper"] : []);
      expect(pathsOf(zookeeperSingle, stack)).toEqual(warning ? ["fabric.ordering.zookeeper"] : []);
    },
  );
});
