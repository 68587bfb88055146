import { describe, expect, test } from "vitest";
import { planWith } from "../../../../test/support/topology/rules/plan.js";
import { fabricWith, pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../../plan/plan.js";
import { runRules } from "../../rules/rule.js";
import { hasFabric } from "../plan/types.js";
import {
  certificateName,
  duplicateDomain,
  duplicateMspId,
  hostName,
  nameLength,
  nameReserved,
} from "./names.js";

describe("name length", () => {
  /** A domain of the given length in two labels. */
  const domain = (length: number) => `${"a".repeat(length - 4)}.com`;

  test.each([
    { change: { "fabric.organizations.Org1.domain": domain(58) }, paths: [] },
    {
      change: { "fabric.organizations.Org1.domain": domain(59) },
      paths: ["organizations.Org1.domain", "organizations.Org1.peers.peer0", "organizations.Org1.users[0]"],
    },
    { change: { "fabric.ordering.organization.domain": domain(55) }, paths: [] },
    {
      change: { "fabric.ordering.organization.domain": domain(57) },
      paths: ["ordering.orderers.orderer0", "ordering.orderers.orderer1", "ordering.orderers.orderer2"],
    },
  ])("the name length rule evaluates %j", ({ change, paths }) => {
    expect(pathsOf(nameLength, fabricWith(change))).toEqual(paths);
  });
});

describe("name reserved", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.ordering.orderers.ca": "o1" }, paths: ["ordering.orderers.ca"] },
    { change: { "fabric.organizations.Org1.peers.TLSCA": "p1" }, paths: ["organizations.Org1.peers.TLSCA"] },
    { change: { "fabric.organizations.Org1.peers.ca1": "p1" }, paths: [] },
    {
      change: { "fabric.ordering.kafka.operator": { server: "k1", id: 9 } },
      paths: ["ordering.kafka.operator"],
    },
  ])("reserved names are refused: %j", ({ change, paths }) => {
    expect(pathsOf(nameReserved, fabricWith(change))).toEqual(paths);
  });
});

describe("host name", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.ordering.kafka.1": { server: "k1", id: 9 } }, paths: ["ordering.kafka.1"] },
    {
      change: { "fabric.ordering.zookeeper.localhost": { server: "zk1", id: 9 } },
      paths: ["ordering.zookeeper.localhost"],
    },
    {
      change: { "fabric.organizations.Org1.domain": "docker.internal" },
      paths: ["organizations.Org1.domain"],
    },
    { change: { "fabric.organizations.Org1.domain": "0x7f.1" }, paths: [] },
    {
      change: { "fabric.organizations.Org1.domain": "0x7f.1", "fabric.organizations.Org1.peers.10": "p1" },
      paths: ["organizations.Org1.peers.10"],
    },
    { change: { "fabric.organizations.Org1.peers.1": "p1" }, paths: [] },
  ])("a host name must resolve to its service: %j", ({ change, paths }) => {
    expect(pathsOf(hostName, fabricWith(change))).toEqual(paths);
  });
});

describe("certificate name", () => {
  test.each([
    { env: {}, found: [] },
    // p1 is 198.51.100.21, p2 198.51.100.22.
    { env: { CORE_PEER_GOSSIP_BOOTSTRAP: "198.51.100.21:7051 198.51.100.22:7051" }, found: [] },
    { env: { CORE_PEER_GOSSIP_BOOTSTRAP: "198.51.100.99:7051" }, found: ["198.51.100.99:7051"] },
    { env: { CORE_PEER_GOSSIP_EXTERNALENDPOINT: "peer0:7051" }, found: [] },
    { env: { CORE_PEER_GOSSIP_EXTERNALENDPOINT: "peer0.org1:7051" }, found: ["peer0.org1:7051"] },
    { env: { CORE_PEER_ADDRESS: "peer0.org1.example.com:7052" }, found: ["peer0.org1.example.com:7052"] },
  ])("peer endpoints %j are checked against the certificates' SANs", ({ env, found }) => {
    const plan = planWith("peer0.org1.example.com", (service) => ({ env: { ...service.env, ...env } }));
    expect(runRules([certificateName], plan).map((finding) => finding.found)).toEqual(found);
  });

  test("orderer endpoints and anchor peers must match the certificates' SANs", () => {
    const plan = planNetwork(settingsWith(), { stack: "test" });
    if (!hasFabric(plan)) throw new Error("the stack has no Fabric network");
    const anchors = [{ host: "peer9.org1.example.com", port: 7051 }];
    const wrong = {
      ...plan,
      networks: {
        fabric: {
          ...plan.networks.fabric,
          ordering: {
            ...plan.networks.fabric.ordering,
            endpoints: { orderer9: { host: "orderer9.example.com", port: 7050 } },
          },
          organizations: plan.networks.fabric.organizations.map((one) =>
            one.name === "Org1" ? { ...one, anchors } : one,
          ),
        },
      },
    };
    expect(runRules([certificateName], wrong).map(({ found }) => found)).toEqual([
      "orderer9.example.com:7050",
      "peer9.org1.example.com:7051",
    ]);
  });
});

describe("duplicate identity", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.organizations.Org5.mspId": "Org1MSP" }, paths: ["organizations.Org5.mspId"] },
    { change: { "fabric.organizations.Org1.mspId": "OrdererMSP" }, paths: ["organizations.Org1.mspId"] },
    { change: { "fabric.ordering.organization.mspId": "Org5MSP" }, paths: ["organizations.Org5.mspId"] },
  ])("MSP ids are unique: %j", ({ change, paths }) => {
    expect(pathsOf(duplicateMspId, fabricWith(change))).toEqual(paths);
  });

  test.each([
    { change: {}, paths: [] },
    {
      change: { "fabric.organizations.Org5.domain": "org1.example.com" },
      paths: ["organizations.Org5.domain"],
    },
    { change: { "fabric.organizations.Org1.domain": "example.com" }, paths: ["organizations.Org1.domain"] },
  ])("domains are unique: %j", ({ change, paths }) => {
    expect(pathsOf(duplicateDomain, fabricWith(change))).toEqual(paths);
  });
});
