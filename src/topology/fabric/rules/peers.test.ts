import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../../plan/plan.js";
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

describe("default anchors", () => {
  const planned = (peers: object) => {
    const settings = settingsWith({ "fabric.organizations.Org5": { domain: "org5.example.com", peers } });
    expect(pathsOf(anchorMissing, settings.fabric ?? expect.unreachable())).toEqual([]);
    const { services, networks } = planNetwork(settings, { stack: "test" });
    return {
      anchors: networks.fabric?.organizations.find(({ name }) => name === "Org5")?.anchors,
      env: services.find(({ name }) => name === "bar.org5.example.com")?.env ?? expect.unreachable(),
    };
  };

  test("all peers are anchors, whatever their order", () => {
    const both = planned({ bar: "p3", foo: "p2" });
    expect(both.anchors).toHaveLength(2);
    expect(planned({ foo: "p2", bar: "p3" })).toEqual(both);
  });

  test.each(["abc", "foo"])("adding or removing %s does not change another peer", (name) => {
    expect(planned({ [name]: "p2", bar: "p3" }).env).toEqual(planned({ bar: "p3" }).env);
  });

  test("a peer with an external endpoint is contacted at its internal one", () => {
    const { env } = planned({
      bar: "p3",
      foo: { server: "p2", port: 7151, externalEndpoint: "foo.example.org:443" },
    });
    expect(env.CORE_PEER_GOSSIP_BOOTSTRAP).toMatch(/:7151$/);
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
