import { describe, expect, test } from "vitest";
import { planWithoutFabric } from "../../../test/support/topology/bridged.js";
import { planWith } from "../../../test/support/topology/rules/plan.js";
import { pathsOf, settingsWith } from "../../../test/support/topology/rules/stack.js";
import { addressFamily, addressTwice, addressUsable, bridgeSubnet, hostEntries } from "./addresses.js";
import { runRules } from "./rule.js";

describe("address family", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "servers.k1.address": "fd00::21" }, paths: ["servers.k1.address"] },
    { change: { "servers.k1.ssh": { host: "fd00::21" } }, paths: [] },
  ])("server addresses must be IPv4: %j", ({ change, paths }) => {
    expect(pathsOf(addressFamily, settingsWith(change))).toEqual(paths);
  });
});

describe("address twice", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "servers.zk2.address": "198.51.100.11" }, paths: ["servers.zk2.address"] },
    {
      change: { "servers.zk2.address": "198.51.100.11", "servers.k1.address": "198.51.100.11" },
      paths: ["servers.zk2.address", "servers.k1.address"],
    },
  ])("each server has its own address: %j", ({ change, paths }) => {
    expect(pathsOf(addressTwice, settingsWith(change))).toEqual(paths);
  });
});

describe("address usable", () => {
  test.each([
    { address: "10.0.1.11", ok: true },
    { address: "192.168.1.1", ok: true },
    { address: "2001:db8::11", ok: true },
    { address: "fd00::11", ok: true },
    { address: "127.0.0.1", ok: false },
    { address: "0.0.0.0", ok: false },
    { address: "169.254.3.4", ok: false },
    { address: "224.0.0.1", ok: false },
    { address: "::1", ok: false },
    { address: "::", ok: false },
    { address: "fe80::1", ok: false },
    { address: "ff02::1", ok: false },
  ])("the address $address is classified as reachable=$ok", ({ address, ok }) => {
    const settings = settingsWith({ "servers.k1.address": address });
    expect(pathsOf(addressUsable, settings)).toEqual(ok ? [] : ["servers.k1.address"]);
  });
});

describe("bridge subnet", () => {
  const wefe = (subnet: string, server = "p1", name = "prod-wefe") => ({ server, name, subnet });

  // Server p1 has the address 10.0.0.21.
  test.each([
    { bridges: [wefe("172.30.0.0/16")], found: [] },
    { bridges: [wefe("10.0.1.0/24")], found: [] },
    { bridges: [wefe("10.0.0.0/24")], found: ["server p1 at 10.0.0.21"] },
    { bridges: [wefe("172.30.0.0/30")], found: ["172.30.0.0/30"] },
    { bridges: [wefe("172.30.0.0")], found: ["172.30.0.0"] },
    { bridges: [wefe("fd00::/64")], found: ["fd00::/64"] },
    {
      bridges: [wefe("172.30.0.0/16"), wefe("172.30.4.0/24", "p1", "other")],
      found: ["Docker network prod-wefe, 172.30.0.0/16"],
    },
    { bridges: [wefe("172.30.0.0/16"), wefe("172.30.0.0/16", "p2")], found: [] },
  ])("the Docker networks $bridges produce the findings $found", ({ bridges, found }) => {
    const complaints = runRules([bridgeSubnet], { ...planWithoutFabric(), bridges });
    expect(complaints.map((one) => one.found)).toEqual(found);
  });

  test("a stack without Docker networks has no findings", () => {
    const { bridges: _, ...plan } = planWithoutFabric();
    expect(runRules([bridgeSubnet], plan)).toEqual([]);
  });
});

describe("host entries", () => {
  /** Returns a plan with one host entry changed, or removed if `address` is undefined. */
  const entry = (service: string, name: string, address: string | undefined) =>
    planWith(service, ({ hosts }) => ({
      hosts: Object.fromEntries(
        Object.entries({ ...hosts, [name]: address ?? "" }).filter(([, value]) => value !== ""),
      ),
    }));

  test.each([
    {
      service: "zookeeper1",
      name: "zookeeper3",
      address: undefined,
      message: ["zookeeper1 cannot resolve zookeeper3: no host entry"],
    },
    {
      service: "kafka1",
      name: "kafka4",
      address: undefined,
      message: ["kafka1 cannot resolve kafka4: no host entry"],
    },
    {
      service: "kafka1",
      name: "zookeeper1",
      address: "10.9.9.9",
      message: ["kafka1 cannot resolve zookeeper1: 10.9.9.9"],
    },
    {
      service: "orderer0.example.com",
      name: "kafka2",
      address: undefined,
      message: ["orderer0.example.com cannot resolve kafka2: no host entry"],
    },
    { service: "orderer0.example.com", name: "kafka2", address: "198.51.100.15", message: [] },
    // The entry is not needed, but it is still wrong.
    {
      service: "zookeeper1",
      name: "kafka1",
      address: "10.9.9.9",
      message: ["zookeeper1 cannot resolve kafka1: 10.9.9.9"],
    },
  ])(
    "a host entry of $service that maps $name to $address produces the findings $message",
    ({ service, name, address, message }) => {
      const found = runRules([hostEntries], entry(service, name, address));
      expect(found.map((finding) => `${finding.message}: ${finding.found}`)).toEqual(message);
    },
  );
});
