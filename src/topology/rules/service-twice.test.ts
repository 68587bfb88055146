import { expect, test } from "vitest";
import { planNetwork } from "../plan.js";
import { serviceTwice } from "./service-twice.js";
import { pathsOf, settingsWith } from "./testing/stack.js";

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
