import { describe, expect, test } from "vitest";
import { bigServer, pathsOf, settingsWith } from "../../../test/support/topology/rules/stack.js";
import type { FabricStack } from "../fabric/rules/stack.js";
import { planNetwork } from "../plan/plan.js";
import { nameTwice, networkMissing, serviceTwice } from "./names.js";

describe("name twice", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "servers.K1": bigServer("198.51.100.99") }, paths: ["servers.K1"] },
    {
      change: { "fabric.ordering.kafka.Kafka1": { server: "k1", id: 9 } },
      paths: ["fabric.ordering.kafka.Kafka1"],
    },
    {
      change: { "fabric.ordering.kafka.zookeeper1": { server: "k1", id: 9 } },
      paths: ["fabric.ordering.kafka.zookeeper1"],
    },
    { change: { "fabric.ordering.orderers.Orderer0": "o1" }, paths: ["fabric.ordering.orderers.Orderer0"] },
    {
      change: { "fabric.organizations.ORG1": { domain: "other.example.com", peers: { peer0: "p1" } } },
      paths: ["fabric.organizations.ORG1"],
    },
    {
      change: { "fabric.ordering.organization.name": "org1" },
      paths: ["fabric.organizations.Org1"],
    },
    {
      change: { "fabric.organizations.Org5.peers.BAR": "p1" },
      paths: ["fabric.organizations.Org5.peers.BAR"],
    },
    { change: { "fabric.organizations.Org1.peers.bar": "p1" }, paths: [] },
    {
      change: { "fabric.organizations.Org1.users": ["admin"] },
      paths: ["fabric.organizations.Org1.users[0]"],
    },
    {
      change: { "fabric.organizations.Org1.users": ["User1", "User1"] },
      paths: ["fabric.organizations.Org1.users[1]"],
    },
  ])("names must be unique, ignoring case: %j", ({ change, paths }) => {
    expect(pathsOf(nameTwice, settingsWith(change) as FabricStack)).toEqual(paths);
  });
});

describe("service twice", () => {
  const policy = "OR('Org1MSP.peer')";
  const channel = (chaincode: string, port: number) => ({
    organizations: ["Org1"],
    chaincodes: { [chaincode]: { image: "mycc", version: "1.0", policy, port } },
  });

  test.each([
    { change: {}, paths: [] },
    {
      change: { "fabric.channels": { "a-b": channel("mycc", 9999), b: channel("mycc-a", 9998) } },
      paths: ["fabric"],
    },
    { change: { "fabric.channels": { ab: channel("mycc", 9999), b: channel("mycc-a", 9998) } }, paths: [] },
    {
      change: {
        "fabric.ordering.kafka.registry": { server: "k1", id: 9 },
        "images.registry": { server: "o1" },
      },
      paths: ["fabric"],
    },
    {
      change: {
        "fabric.organizations.Org1.stateDatabase": "couchdb",
        "fabric.organizations.Org1.peers.couchdb-peer0": "p1",
      },
      paths: ["fabric"],
    },
  ])("service names must be unique: %j", ({ change, paths }) => {
    expect(pathsOf(serviceTwice, planNetwork(settingsWith(change), { stack: "test" }))).toEqual(paths);
  });

  test("the finding has the path of the network that defines the service", () => {
    const fisco = {
      version: "2.9.1",
      acceptNoFaultTolerance: true,
      agencies: { bank: { nodes: { registry: "k1" } } },
    };
    const settings = settingsWith({ fisco, "images.registry": { server: "o1" } });
    expect(pathsOf(serviceTwice, planNetwork(settings, { stack: "test" }))).toEqual(["fisco"]);
  });
});

describe("network missing", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { fabric: undefined }, paths: ["config"] },
  ])("a stack must define a network: %j", ({ change, paths }) => {
    expect(pathsOf(networkMissing, settingsWith(change))).toEqual(paths);
  });
});
