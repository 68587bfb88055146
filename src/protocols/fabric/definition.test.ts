import { expect, test } from "vitest";
import {
  cannotFollow,
  type DefinedChaincode,
  definitionChanges,
  desiredDefinition,
  withSequence,
} from "./definition.js";

const prices = { name: "prices", policy: "OR('Org1MSP.member')", blockToLive: 100 };
const committed: DefinedChaincode = {
  name: "mycc",
  version: "1.0",
  sequence: 3,
  policy: "OR('Org1MSP.peer','Org5MSP.peer')",
  collections: [prices],
};

test.each([
  { change: {}, refused: undefined },
  { change: { policy: "or('Org1MSP.peer',  'Org5MSP.peer' )" }, refused: undefined },
  {
    change: { sequence: 4, version: "1.1", policy: "AND('Org1MSP.peer','Org5MSP.peer')" },
    refused: undefined,
  },
  {
    change: { version: "1.1", policy: "OR('Org1MSP.peer')" },
    refused:
      "sequence 3 is committed with different content (version, policy); raise sequence to 4, or remove it",
  },
  {
    change: { sequence: 2 },
    refused: "sequence 2 is lower than the committed sequence 3; raise sequence to 4, or remove it",
  },
  {
    change: { sequence: 5 },
    refused: "sequence 5 leaves a gap: the committed sequence is 3; set sequence to 4, or remove it",
  },
  { change: { sequence: 4, collections: [prices, { ...prices, name: "more" }] }, refused: undefined },
  {
    change: { sequence: 4, collections: [] },
    refused: "collection prices is missing, and Fabric cannot remove a collection; restore it",
  },
  {
    change: { sequence: 4, collections: [{ ...prices, blockToLive: 5 }] },
    refused: "blockToLive of collection prices is immutable; restore 100",
  },
])(
  "the change $change to a definition at sequence 3 is validated (refused: $refused)",
  ({ change, refused }) => {
    expect(cannotFollow(desiredDefinition({ ...committed, ...change }), desiredDefinition(committed))).toBe(
      refused,
    );
  },
);

const init = { function: "InitLedger", args: [] };

test.each([
  { title: "a new chaincode", before: undefined, change: {}, sequence: 1 },
  { title: "an unchanged definition", before: {}, change: {}, sequence: 3 },
  {
    title: "a respelt policy",
    before: {},
    change: { policy: "or('Org1MSP.peer', 'Org5MSP.peer')" },
    sequence: 3,
  },
  { title: "a new policy", before: {}, change: { policy: "OR('Org1MSP.peer')" }, sequence: 4 },
  { title: "a new version", before: {}, change: { version: "2" }, sequence: 4 },
  { title: "a first definition with init", before: { sequence: 1, init }, change: { init }, sequence: 1 },
  { title: "a later definition with init", before: { init }, change: { init }, sequence: 3 },
  { title: "a stated sequence", before: {}, change: { sequence: 7 }, sequence: 7 },
])("$title gets sequence $sequence", ({ before, change, sequence }) => {
  const { sequence: _, ...written } = committed;
  const onChannel = before && desiredDefinition({ ...committed, ...before });
  expect(withSequence({ ...written, ...change }, onChannel).sequence).toBe(sequence);
});

test("a preview lists the changes of a new definition", () => {
  expect(definitionChanges(committed, committed)).toEqual([]);
  const now = {
    ...committed,
    sequence: 4,
    policy: "OR('Org1MSP.peer')",
    collections: [
      { ...prices, maxPeerCount: 2 },
      { ...prices, name: "more" },
    ],
  };
  expect(definitionChanges(committed, now)).toEqual([
    "sequence: 3 → 4",
    "policy: OR('Org1MSP.peer','Org5MSP.peer') → OR('Org1MSP.peer')",
    "collection prices, maxPeerCount: 1 → 2",
    "collection more is new",
  ]);
});
