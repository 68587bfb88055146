import { describe, expect, test } from "vitest";
import { retainImagesInUse } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import type { StateResource } from "../../state/resources.js";
import type { Labelled } from "./labelled.js";
import { orphans } from "./orphans.js";

const networkId: StateResource = {
  urn: "urn:pulumi:dev::consortium::consortium:fabric:FabricNetwork$random:index/randomId:RandomId::fabric-id",
  type: "random:index/randomId:RandomId",
  outputs: { hex: "ours" },
};

function container(name: string, rest: Partial<StateResource> = {}): StateResource {
  return {
    urn: `urn:pulumi:dev::consortium::docker:index/container:Container::${name}`,
    type: "docker:index/container:Container",
    inputs: { name },
    outputs: { name },
    ...rest,
  };
}

function stateOf(resources: readonly StateResource[], creating: readonly StateResource[] = []): StateExport {
  return {
    deployment: {
      resources,
      pending_operations: creating.map((resource) => ({ type: "creating", resource })),
    },
  };
}

function found(name: string, rest: Partial<Labelled> = {}): Labelled {
  return { server: "s1", name, network: "ours", role: "kafka", ...rest };
}

describe("a container left behind by a killed run", () => {
  test.each<{ title: string; state: StateExport; seen: Labelled; becomes: "removed" | "left" | "kept" }>([
    {
      title: "is retained if it is in the state",
      state: stateOf([networkId, container("dev-k1")]),
      seen: found("dev-k1"),
      becomes: "kept",
    },
    {
      title: "is removed if it was never started, although it is in the state",
      state: stateOf([networkId, container("dev-k1")]),
      seen: found("dev-k1", { neverStarted: true }),
      becomes: "removed",
    },
    {
      title: "is removed if it is not in the state",
      state: stateOf([networkId]),
      seen: found("dev-k1"),
      becomes: "removed",
    },
    {
      title: "is removed if its creation was interrupted",
      state: stateOf([networkId], [container("dev-k1")]),
      seen: found("dev-k1"),
      becomes: "removed",
    },
    {
      title: "is removed if its replacement was interrupted",
      state: stateOf([networkId, container("dev-k1", { pendingReplacement: true })]),
      seen: found("dev-k1"),
      becomes: "removed",
    },
    {
      title: "is retained if its name appears only in a resource's outputs",
      state: stateOf([networkId, container("dev-k1", { inputs: {} })]),
      seen: found("dev-k1"),
      becomes: "kept",
    },
    {
      title: "is removed if only a volume in the state has its name",
      state: stateOf([networkId, container("dev-k1", { type: "docker:index/volume:Volume" })]),
      seen: found("dev-k1"),
      becomes: "removed",
    },
    {
      title: "is skipped if it belongs to another network",
      state: stateOf([networkId]),
      seen: found("dev-k1", { network: "theirs" }),
      becomes: "left",
    },
    {
      title: "is skipped if it has no network label",
      state: stateOf([networkId]),
      seen: found("dev-k1", { network: undefined }),
      becomes: "left",
    },
    {
      title: "is skipped if the state has no network",
      state: stateOf([]),
      seen: found("dev-k1"),
      becomes: "left",
    },
    { title: "is skipped if the state is empty", state: {}, seen: found("dev-k1"), becomes: "left" },
    {
      title: "is removed if it is an admin container",
      state: stateOf([networkId]),
      seen: found("dev-admin-1", { network: undefined, role: "admin" }),
      becomes: "removed",
    },
    {
      title: "is skipped if it is another network's admin container",
      state: stateOf([networkId]),
      seen: found("dev-admin-1", { network: "theirs", role: "admin" }),
      becomes: "left",
    },
  ])("$title", ({ state, seen, becomes }) => {
    const { remove, leave } = orphans(state, "container", [seen]);
    expect([remove, leave.map((left) => left.found)]).toEqual([
      becomes === "removed" ? [seen] : [],
      becomes === "left" ? [seen] : [],
    ]);
  });
});

test("a skipped container is reported with the reason", () => {
  const { leave } = orphans(stateOf([networkId]), "container", [found("dev-k1", { network: "theirs" })]);
  expect(leave.map(({ reason }) => reason)).toEqual(["it belongs to network theirs, not ours"]);
});

describe("a Docker network left behind by a killed run", () => {
  const bridge = (server: string) => found("dev-wefe", { server, role: undefined });
  const state = stateOf([
    networkId,
    {
      urn: "urn:pulumi:dev::consortium::docker:index/network:Network::dev-wefe-on-m1",
      type: "docker:index/network:Network",
      provider: "urn:pulumi:dev::consortium::pulumi:providers:docker::m1-docker::0c0c",
      inputs: { name: "dev-wefe" },
      outputs: { name: "dev-wefe" },
    },
  ]);

  test("is removed if the state does not have it on that server", () => {
    const { remove, leave } = orphans(state, "network", [bridge("m1"), bridge("m2")]);
    expect({ remove, leave }).toEqual({ remove: [bridge("m2")], leave: [] });
  });

  test("is skipped if it belongs to another network", () => {
    const theirs = { ...bridge("m2"), network: "theirs" };
    expect(orphans(state, "network", [theirs])).toEqual({
      remove: [],
      leave: [{ found: theirs, reason: "it belongs to network theirs, not ours" }],
    });
  });
});

test("a pending image deletion is stuck only if the same server still uses that image", () => {
  const image = (server: string, name: string) => ({
    urn: `mycc-on-${server}`,
    type: "docker:index/remoteImage:RemoteImage",
    provider: `pulumi:providers:docker::${server}-docker::1`,
    inputs: { name },
  });
  const pending = [image("s1", "good"), image("s1", "bad"), image("s2", "good")].map((one) => ({
    ...one,
    delete: true,
  }));
  const resources = [image("s1", "good"), image("s2", "bad"), ...pending];
  const edited = retainImagesInUse({ deployment: { resources } })?.deployment?.resources;
  expect(edited?.filter((one) => one.retainOnDelete)).toMatchObject([pending[0]]);
});
