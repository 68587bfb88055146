import { expect, test } from "vitest";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { raftFindings } from "./raft.js";
import type { FabricStack } from "./stack.js";

const found = (changes: Readonly<Record<string, unknown>>) =>
  raftFindings(settingsWith({ "fabric.ordering.type": "etcdraft", ...changes }) as FabricStack).map(
    ({ rule, path, remedy }) => ({ rule, path, remedy }),
  );
const rulesIn = (changes: Readonly<Record<string, unknown>>) => found(changes).map(({ rule }) => rule);

test("three orderers in three zones are valid", () => {
  expect(found({})).toEqual([]);
});

test.each([
  { orderers: { orderer0: "o1" }, tier: "trial", rules: ["orderer-single"] },
  { orderers: { orderer0: "o1", orderer1: "o2" }, tier: "trial", rules: ["orderer-single"] },
  { orderers: { orderer0: "o1", orderer1: "o2", orderer2: "o3" }, tier: "trial", rules: [] },
  {
    orderers: { orderer0: "o1", orderer1: "o1", orderer2: "o3" },
    tier: "production",
    rules: ["orderer-zones"],
  },
])("reports $rules for orderers $orderers in tier $tier", ({ orderers, tier, rules }) => {
  expect(rulesIn({ tier, "fabric.ordering.orderers": orderers })).toEqual(rules);
});

test("orderers on servers without a zone are assumed to share a failure domain", () => {
  const zones = Object.fromEntries(["o1", "o2", "o3"].map((name) => [`servers.${name}.zone`, undefined]));
  expect(rulesIn(zones)).toEqual(["orderer-zones"]);
});

test("an orderer must belong to the ordering organisation or to an organisation with peers", () => {
  expect(found({ "fabric.ordering.organization": undefined })).toMatchObject([
    { rule: "ordering-organization", path: "fabric.ordering.organization" },
  ]);
  const ofMembers = {
    "fabric.ordering.organization": undefined,
    "fabric.ordering.orderers": undefined,
    "fabric.organizations.Org1.orderers": { orderer0: "o1" },
    "fabric.organizations.Org5.orderers": { orderer0: "o2", orderer1: "o3" },
  };
  expect(found(ofMembers)).toEqual([]);
  expect(
    found({
      "fabric.ordering.orderers": undefined,
      "fabric.organizations.Org1.orderers": { a: "o1", b: "o2", c: "o3" },
    }),
  ).toMatchObject([{ rule: "ordering-organization", path: "fabric.ordering.orderers" }]);
});

test("applying the raft-ticks remedy resolves the finding", () => {
  const impatient = { "fabric.ordering.options": { heartbeatTick: 3, electionTick: 3 } };
  const [finding] = found(impatient);
  expect(finding).toMatchObject({ rule: "raft-ticks", remedy: "set electionTick: 30" });
  expect(found({ "fabric.ordering.options": { heartbeatTick: 3, electionTick: 30 } })).toEqual([]);
});

test.each([
  { version: "2.5.0", rules: ["raft-version"] },
  { version: "2.5.5", rules: ["raft-version"] },
  { version: "2.5.6", rules: [] },
  { version: "2.5.15", rules: [] },
  { version: "2.5", rules: [] },
  { version: "2.4.5", rules: [] },
])("reports $rules for Fabric $version", ({ version, rules }) => {
  expect(rulesIn({ "fabric.version": version })).toEqual(rules);
});

test.each([
  { tag: "2.5.4", paths: ["images.references.fabric-orderer"] },
  { tag: "2.5.14", paths: [] },
])("reports $paths for an orderer image with the tag $tag", ({ tag, paths }) => {
  const references = { "fabric-orderer": `mirror.example/fabric-orderer:${tag}@sha256:${"0".repeat(64)}` };
  expect(found({ "images.references": references }).map(({ path }) => path)).toEqual(paths);
});
