import { describe, expect, test } from "vitest";
import { planWith } from "../../../test/support/topology/rules/plan.js";
import { pathsOf, settingsWith } from "../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../plan/plan.js";
import { portExposure, portOwn, portTwice } from "./ports.js";

describe("port exposure", () => {
  /** Returns a plan with the named port rebound. */
  const moved = (service: string, name: string, to: { readonly address?: string; readonly port?: number }) =>
    planWith(service, ({ ports }) => ({
      ports: ports.map((port) => (port.name === name ? { ...port, ...to } : port)),
    }));

  test.each([
    { service: "kafka1", name: "client", to: {}, paths: [] },
    { service: "kafka1", name: "client", to: { address: "0.0.0.0" }, paths: ["servers.k1"] },
    { service: "kafka1", name: "client", to: { address: "127.0.0.1" }, paths: ["servers.k1"] },
    {
      service: "orderer0.example.com",
      name: "admin",
      to: { address: "198.51.100.18" },
      paths: ["servers.o1"],
    },
    { service: "orderer0.example.com", name: "operations", to: { address: "127.0.0.2" }, paths: [] },
    {
      service: "peer0.org1.example.com",
      name: "operations",
      to: { address: "0.0.0.0" },
      paths: ["servers.p1"],
    },
    { service: "peer0.org1.example.com", name: "grpc", to: { port: 65536 }, paths: ["servers.p1"] },
  ])("the rule reports $paths when port $name of $service binds to $to", ({ service, name, to, paths }) => {
    expect(pathsOf(portExposure, moved(service, name, to))).toEqual(paths);
  });

  test.each([
    { peers: 56, paths: [] },
    { peers: 57, paths: ["servers.p1"] },
  ])(
    "with $peers additional peers on one server, ports above 65535 are reported at $paths",
    ({ peers, paths }) => {
      // The 57th operations port would be 9443 + 56 * 1000 = 65443; the 58th 66443. peer0 is already on that server.
      const more = Object.fromEntries(Array.from({ length: peers }, (_, n) => [`extra${n}`, "p1"]));
      const settings = settingsWith({ "fabric.organizations.Org1.peers": { peer0: "p1", ...more } });
      expect(pathsOf(portExposure, planNetwork(settings, { stack: "test" }))).toEqual(paths);
    },
  );
});

describe("port own", () => {
  const peerAt = (port: number) => ({ "fabric.organizations.Org1.peers.peer0": { server: "p1", port } });

  test.each([
    { change: {}, paths: [] },
    { change: peerAt(22), paths: ["servers.p1"] },
    { change: peerAt(2376), paths: ["servers.p1"] },
    { change: { ...peerAt(2222), "servers.p1.ssh": { port: 2222 } }, paths: ["servers.p1"] },
    { change: { ...peerAt(2222), "servers.p1.ssh": { host: "203.0.113.7", port: 2222 } }, paths: [] },
  ])("services cannot use the SSH or Docker ports: %j", ({ change, paths }) => {
    const plan = planNetwork(settingsWith(change), { stack: "test" });
    expect(pathsOf(portOwn, plan)).toEqual(paths);
  });
});

describe("port twice", () => {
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
    // The conflict is reported once, although it affects all three peers.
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
});
