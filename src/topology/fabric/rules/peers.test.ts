import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { anchorMissing, anchorUnknown, organizationPeers, stateDatabaseMixed } from "./peers.js";

describe("organization peers", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.organizations.Org1.peers": {} }, paths: ["organizations.Org1.peers"] },
    { change: { "fabric.organizations.Org1.peers": undefined }, paths: ["organizations.Org1.peers"] },
  ])("an organisation must have peers: %j", ({ change, paths }) => {
    expect(pathsOf(organizationPeers, fabricWith(change))).toEqual(paths);
  });
});

describe("anchors", () => {
  test.each([
    { anchors: ["bar"], paths: [] },
    { anchors: ["foo27", "bar"], paths: [] },
    { anchors: ["peer0"], paths: ["organizations.Org5.anchors[0]"] },
    { anchors: ["bar", "bar"], paths: ["organizations.Org5.anchors[1]"] },
    { anchors: ["toString"], paths: ["organizations.Org5.anchors[0]"] },
  ])("reports $paths when Org5 has peers foo27 and bar, and anchors $anchors", ({ anchors, paths }) => {
    const fabric = fabricWith({ "fabric.organizations.Org5.anchors": anchors });
    expect(pathsOf(anchorUnknown, fabric)).toEqual(paths);
  });

  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.organizations.Org5.anchors": [] }, paths: ["organizations.Org5.anchors"] },
    {
      change: {
        "fabric.organizations.Org5.anchors": [],
        "fabric.channels.mychannel.organizations": ["Org1"],
      },
      paths: [],
    },
    {
      change: { "fabric.channels.mychannel.peers": { Org5: ["foo27"] } },
      paths: ["channels.mychannel.peers.Org5"],
    },
  ])("an organisation that shares a channel must have an anchor peer: %j", ({ change, paths }) => {
    expect(pathsOf(anchorMissing, fabricWith(change))).toEqual(paths);
  });
});

describe("state database", () => {
  const couchdb = (...organizations: string[]) =>
    Object.fromEntries(
      organizations.map((name) => [`fabric.organizations.${name}.stateDatabase`, "couchdb"]),
    );

  test.each([
    { change: {}, paths: [] },
    { change: couchdb("Org1", "Org5"), paths: [] },
    { change: couchdb("Org5"), paths: ["channels.mychannel.organizations"] },
    { change: { ...couchdb("Org5"), "fabric.channels.mychannel.organizations": ["Org1"] }, paths: [] },
  ])("a channel's organisations must use the same type of state database: %j", ({ change, paths }) => {
    expect(pathsOf(stateDatabaseMixed, fabricWith(change))).toEqual(paths);
  });
});
