import { expect, test } from "vitest";
import type { Labelled } from "../inspect/labelled.js";
import { decidePurge, type PurgeDecision } from "./purge-decision.js";

function found(name: string, network: string | undefined, server = "s1"): Labelled {
  return { server, name, network, role: "kafka" };
}

const data = found("prod-k1-data", "ours");
const theirs = found("prod-k2-data", "theirs");
const unlabelled = found("prod-k3-data", undefined);

test.each<{
  title: string;
  network: string | undefined;
  containers: Labelled[];
  volumes: Labelled[];
  decision: PurgeDecision;
}>([
  {
    title: "volumes of the state's network are removed when no container is left",
    network: "ours",
    containers: [],
    volumes: [data],
    decision: { kind: "purge", volumes: [data], bridges: [], others: [] },
  },
  {
    title: "volumes with another network ID, or without one, are retained",
    network: "ours",
    containers: [],
    volumes: [theirs, data, unlabelled],
    decision: { kind: "purge", volumes: [data], bridges: [], others: [theirs, unlabelled] },
  },
  {
    title: "the registry's volume is removed although it is no longer in the state",
    network: "ours",
    containers: [],
    volumes: [{ ...found("prod-registry-data", "ours"), role: "registry" }],
    decision: {
      kind: "purge",
      volumes: [{ server: "s1", name: "prod-registry-data", network: "ours", role: "registry" }],
      bridges: [],
      others: [],
    },
  },
  {
    title: "a stack without volumes can be purged",
    network: "ours",
    containers: [],
    volumes: [],
    decision: { kind: "purge", volumes: [], bridges: [], others: [] },
  },
  {
    title: "a container of the stack blocks the purge",
    network: "ours",
    containers: [found("prod-k1", "ours", "k1")],
    volumes: [data],
    decision: { kind: "refuse", reasons: ["container prod-k1 exists on k1"] },
  },
  {
    title: "a container with the stack's label from another network also blocks the purge",
    network: "ours",
    containers: [found("prod-k1", "theirs", "k1")],
    volumes: [],
    decision: { kind: "refuse", reasons: ["container prod-k1 exists on k1"] },
  },
  {
    title: "nothing is removed if the state has no network ID, not even unlabelled volumes",
    network: undefined,
    containers: [],
    volumes: [unlabelled],
    decision: {
      kind: "refuse",
      reasons: ["the state has no network ID, so its volumes cannot be identified"],
    },
  },
])("$title", ({ network, containers, volumes, decision }) => {
  expect(decidePurge(network, containers, volumes, [])).toEqual(decision);
});

test("only Docker networks labelled with the state's network ID are removed", () => {
  const bridges = [found("prod-wefe", "ours"), found("prod-wefe", "theirs", "s2")];
  expect(decidePurge("ours", [], [], bridges)).toEqual({
    kind: "purge",
    volumes: [],
    bridges: [found("prod-wefe", "ours")],
    others: [],
  });
});

test("a container in the state blocks the purge even if the servers report none", () => {
  expect(decidePurge("ours", [], [data], [], ["k1"])).toEqual({
    kind: "refuse",
    reasons: ["k1 is still in the state"],
  });
});
