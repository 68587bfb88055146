import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { hostName } from "./host-name.js";

test.each([
  { change: {}, paths: [] },
  { change: { "fabric.ordering.kafka.1": { server: "k1", id: 9 } }, paths: ["ordering.kafka.1"] },
  {
    change: { "fabric.ordering.zookeeper.localhost": { server: "zk1", id: 9 } },
    paths: ["ordering.zookeeper.localhost"],
  },
  { change: { "fabric.organizations.Org1.domain": "docker.internal" }, paths: ["organizations.Org1.domain"] },
  { change: { "fabric.organizations.Org1.domain": "0x7f.1" }, paths: [] },
  {
    change: { "fabric.organizations.Org1.domain": "0x7f.1", "fabric.organizations.Org1.peers.10": "p1" },
    paths: ["organizations.Org1.peers.10"],
  },
  { change: { "fabric.organizations.Org1.peers.1": "p1" }, paths: [] },
])("a dialled name must resolve to its service: %j", ({ change, paths }) => {
  expect(pathsOf(hostName, fabricWith(change))).toEqual(paths);
});
