import { expect, test } from "vitest";
import { cannotFollow, type DefinedChaincode, definitionChanges, desiredDefinition } from "./definition.js";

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
    refused: "sequence 3 is committed with different content (version, policy); raise sequence to 4",
  },
  {
    change: { sequence: 2 },
    refused: "sequence 2 is lower than the committed sequence 3; raise sequence to 4",
  },
  {
    change: { sequence: 5 },
    refused: "sequence 5 leaves a gap: the committed sequence is 3; set sequence to 4",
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
    "collection prices, maxPeerCount: default → 2",
    "collection more is new",
  ]);
});
