import { expect, test } from "vitest";
import { planNetwork } from "../plan.js";
import { portTwice } from "./port-twice.js";
import { pathsOf, settingsWith } from "./testing/stack.js";

const twoChaincodes = (mycc?: number, other?: number) => ({
  mycc: { image: "mycc", version: "1.0", policy: "OR('Org1MSP.peer')", port: mycc },
  other: { image: "other", version: "1.0", policy: "OR('Org1MSP.peer')", port: other },
});

test.each([
  { change: {}, paths: [] },
  { change: { "fabric.ordering.kafka.kafka2": { server: "k1", id: 2 } }, paths: [] },
  {
    change: {
      "fabric.ordering.kafka.kafka1": { server: "k1", id: 1, port: 9092 },
      "fabric.ordering.kafka.kafka2": { server: "k1", id: 2, port: 9092 },
    },
    paths: ["servers.k1"],
  },
  {
    change: {
      "fabric.ordering.kafka.kafka1": { server: "zk1", id: 1, port: 2181 },
      "fabric.ordering.zookeeper.zookeeper1": { server: "zk1", id: 1, port: 2181 },
    },
    paths: ["servers.zk1"],
  },
  { change: { "fabric.organizations.Org1.peers.peer1": "p1" }, paths: [] },
  { change: { "fabric.channels.mychannel.chaincodes": twoChaincodes() }, paths: [] },
  { change: { "fabric.channels.mychannel.chaincodes": twoChaincodes(9999, 9998) }, paths: [] },
  // Reported once, although it affects all three peers.
  { change: { "fabric.channels.mychannel.chaincodes": twoChaincodes(9999, 9999) }, paths: ["servers.p3"] },
  {
    change: {
      "fabric.ordering.kafka.kafka1": { server: "k1", id: 1, port: 9092 },
      "fabric.ordering.kafka.kafka2": { server: "k1", id: 2, port: 9092 },
      "fabric.ordering.kafka.kafka3": { server: "k2", id: 3, port: 9092 },
      "fabric.ordering.kafka.kafka4": { server: "k2", id: 4, port: 9092 },
    },
    paths: ["servers.k1", "servers.k2"],
  },
])("a port of a server belongs to one service: %j", ({ change, paths }) => {
  const plan = planNetwork(settingsWith(change), { stack: "test" });
  expect(pathsOf(portTwice, plan)).toEqual(paths);
});
