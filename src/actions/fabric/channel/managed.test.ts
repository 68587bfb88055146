import { expect, test } from "vitest";
import { raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { nextAnchorRevisions } from "../../../topology/fabric/changes/managed.js";
import { mergeManaged } from "./managed.js";

const spec = { kind: "application", desired: raftChannel } as const;
const earlier = { organizations: ["Org7MSP"], consenters: ["10.0.0.1:7050"], revisions: {} };

test("everything that the stack ever added to a channel stays recorded as managed", () => {
  const managed = mergeManaged(earlier, spec);
  expect(managed).toMatchObject({
    organizations: ["Org7MSP", "Org1MSP", "Org5MSP", "OrdererMSP"],
    consenters: ["10.0.0.1:7050", "10.0.1.31:7050", "10.0.1.32:7050", "10.0.1.41:7050"],
  });
  expect(mergeManaged(managed, spec)).toEqual(managed);
});

test.each([{ Org1: "b:7051" }, {}])(
  "reverting the anchor peers %j counts as exactly one change",
  (failed) => {
    const file = { Org1: "a:7051" };
    expect([file, failed, file, file].reduce(nextAnchorRevisions, {})).toEqual({
      Org1: { peers: "a:7051", revision: 3 },
    });
  },
);
