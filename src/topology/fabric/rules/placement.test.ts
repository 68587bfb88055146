import { describe, expect, test } from "vitest";
import { pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { explicitPortRequired, sharedServer } from "./placement.js";
import type { FabricStack } from "./stack.js";

describe("explicit port", () => {
  const peers = "fabric.organizations.Org1.peers";

  test.each([
    { change: {}, paths: [] },
    {
      change: { [peers]: { peer0: "p1", peer1: "p2" } },
      paths: [`${peers}.peer1.port`, "fabric.organizations.Org5.peers.foo27.port"],
    },
    { change: { tier: "trial", [peers]: { peer0: "p1", peer1: "p1" } }, paths: [] },
    {
      change: { [peers]: { peer0: { server: "p1", port: 7051 }, peer1: { server: "p1", port: 8051 } } },
      paths: [],
    },
    {
      change: { [peers]: { peer0: { server: "p1", port: 7051 }, peer1: "p1" } },
      paths: [`${peers}.peer1.port`],
    },
    { change: { [peers]: { peer0: "k1" } }, paths: [] },
  ])("services that share a role and a server need explicit ports: %j", ({ change, paths }) => {
    expect(pathsOf(explicitPortRequired, settingsWith(change) as FabricStack)).toEqual(paths);
  });
});

describe("shared server", () => {
  test.each([
    { tier: "production", server: "k4", paths: [] },
    { tier: "production", server: "k1", paths: ["fabric.ordering.kafka.kafka4.server"] },
    { tier: "production", server: "zk1", paths: [] },
    { tier: "trial", server: "k1", paths: [] },
  ])("reports $paths when kafka4 runs on $server in tier $tier", ({ tier, server, paths }) => {
    const stack = settingsWith({ tier, "fabric.ordering.kafka.kafka4": { server, id: 4 } }) as FabricStack;
    expect(pathsOf(sharedServer, stack)).toEqual(paths);
  });
});
