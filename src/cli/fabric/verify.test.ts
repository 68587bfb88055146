import { expect, test } from "vitest";
import type { PeerReading } from "../../actions/fabric/chaincode/verification.js";
import { channelsVerdict } from "./verify.js";

const reading = {
  organization: "Org1",
  peer: "a",
  height: 8,
  hash: "0f".repeat(32),
  responses: { mycc: "10" },
};
const { hash: _, ...behind } = { ...reading, height: 5, responses: {} };

test.each<{ other: PeerReading; status: number; message: string }>([
  { other: reading, status: 0, message: "all 2 peers agree" },
  { other: { ...reading, height: 9 }, status: 0, message: "all 2 peers agree" },
  { other: { ...reading, hash: "1e" }, status: 1, message: "agree: block 7 has different hashes." },
  { other: { ...reading, responses: {}, denied: ["mycc"] }, status: 0, message: "not checked: mycc on b" },
  { other: behind, status: 1, message: "agree: block 7 is missing on b." },
  {
    other: { ...reading, responses: { mycc: "9" } },
    status: 1,
    message: "agree: the check of mycc has different responses.",
  },
])("a second peer at height $other.height gives status $status: $message", ({ other, status, message }) => {
  const good = { channel: "first", block: 7, readings: [reading] };
  const verdict = channelsVerdict("dev", [
    good,
    { ...good, channel: "second", readings: [reading, { ...other, peer: "b" }] },
  ]);
  expect(verdict).toMatchObject({ status, text: expect.stringContaining(message) });
});

test("peers with equal blocks disagree if they have validated a transaction differently", () => {
  const disagreement = "transaction 1f in block 3 is VALID at a, but INVALID_WRITESET at b";
  const readings = [reading, { ...reading, peer: "b" }];
  const verdict = channelsVerdict("dev", [{ channel: "ch", block: 7, readings, disagreement }]);
  expect(verdict).toMatchObject({ status: 1, text: expect.stringContaining(`agree: ${disagreement}.`) });
});
