import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { collectionReplicated, collectionShape } from "./collections.js";

const base = "channels.mychannel.chaincodes.mycc.collections";
const one = (more: Readonly<Record<string, unknown>>) => ({
  name: "a",
  policy: "OR('Org1MSP.member')",
  ...more,
});

test.each([
  { collections: [], paths: [] },
  { collections: [one({ requiredPeerCount: 1, maxPeerCount: 2 })], paths: [] },
  { collections: [one({ requiredPeerCount: 0, maxPeerCount: 0 })], paths: [] },
  { collections: [one({ requiredPeerCount: 2, maxPeerCount: 1 })], paths: [`${base}[0].requiredPeerCount`] },
  { collections: [one({ requiredPeerCount: 2 })], paths: [] },
  { collections: [one({}), one({ name: "b" })], paths: [] },
  { collections: [one({ policy: "AND('Org1MSP.member','Org5MSP.member')" })], paths: [`${base}[0].policy`] },
  { collections: [one({ policy: "OutOf(1,'Org1MSP.member',OR('Org5MSP.member'))" })], paths: [] },
  { collections: [one({}), one({})], paths: [`${base}[1].name`] },
])("collection names, policies and peer counts are validated: %j", ({ collections, paths }) => {
  const fabric = fabricWith({ "fabric.channels.mychannel.chaincodes.mycc.collections": collections });
  expect(pathsOf(collectionShape, fabric)).toEqual(paths);
});

test.each([
  { policy: "OR('Org1MSP.client','Org5MSP.admin')", paths: [`${base}[0].policy`] },
  { policy: "OR('Org1MSP.client','Org5MSP.peer')", paths: [] },
])("a collection that no peer replicates is reported: $policy", ({ policy, paths }) => {
  const fabric = fabricWith({ [`fabric.${base}`]: [one({ policy })] });
  expect(pathsOf(collectionReplicated, fabric)).toEqual(paths);
});
