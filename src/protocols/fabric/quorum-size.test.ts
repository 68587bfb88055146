import { expect, test } from "vitest";
import { bftQuorum, raftQuorum } from "./quorum-size.js";

test.each([
  { orderers: 1, raft: 1, bft: 1 },
  { orderers: 3, raft: 2, bft: 2 },
  { orderers: 4, raft: 3, bft: 3 },
  { orderers: 5, raft: 3, bft: 4 },
  { orderers: 7, raft: 4, bft: 5 },
  { orderers: 10, raft: 6, bft: 7 },
])("the quorum of $orderers orderers is $raft on Raft and $bft on BFT", ({ orderers, raft, bft }) => {
  expect([raftQuorum(orderers), bftQuorum(orderers)]).toEqual([raft, bft]);
});
