import { expect, test } from "vitest";
import type { Operations } from "../../steps/fabric/specs.js";
import { afterTransfer, peersAgree, verificationOf, verificationText } from "./verify.js";

const options = { from: "A", to: "B", amount: 1, deadline: 60 };
const operations: Operations = {
  stack: "dev",
  image: "fabric-peer:2.5",
  orderers: { tlsCaCertificate: "", nodes: [] },
  organizations: [],
  channels: [
    { name: "mychannel", organizations: ["Org1"], chaincodes: [{ name: "mycc", sequence: 1 }] },
    { name: "empty", organizations: ["Org1"], chaincodes: [] },
  ],
};
const reading = (peer: string, a: string, b: string) => ({
  organization: "Org1",
  peer,
  height: 7,
  values: { A: a, B: b },
});

test("the default is the first chaincode of the first channel", () => {
  expect(verificationOf(operations, options)).toMatchObject({
    channel: "mychannel",
    chaincode: { name: "mycc" },
    accounts: ["A", "B"],
  });
});

test.each([
  { wrong: { channel: "none" }, says: "no channel none; the stack has: mychannel, empty" },
  { wrong: { chaincode: "none" }, says: "no chaincode none in mychannel; it has: mycc" },
  { wrong: { channel: "empty" }, says: "no chaincode in empty; it has: none" },
])("an invalid selection fails with $says", ({ wrong, says }) => {
  expect(() => verificationOf(operations, { ...options, ...wrong })).toThrow(says);
});

test("a transfer moves the amount from the first account to the second", () => {
  expect(afterTransfer({ A: "10", B: "20" }, { from: "A", to: "B", amount: 3 })).toEqual({ A: "7", B: "23" });
});

test("a non-numeric balance is rejected", () => {
  expect(() => afterTransfer({ A: "ten", B: "20" }, options)).toThrow(`account A holds "ten", not a number`);
});

test.each([
  { readings: [reading("p", "9", "21"), reading("q", "9", "21")], expected: undefined, agree: true },
  { readings: [reading("p", "9", "21"), reading("q", "10", "20")], expected: undefined, agree: false },
  { readings: [reading("p", "9", "21")], expected: { A: "9", B: "21" }, agree: true },
  { readings: [reading("p", "10", "20")], expected: { A: "9", B: "21" }, agree: false },
  { readings: [], expected: undefined, agree: false },
])("peersAgree returns $agree for $readings when $expected is expected", ({ readings, expected, agree }) => {
  expect(peersAgree(readings, expected)).toBe(agree);
});

test("the report shows the transfer, each peer's values and the result", () => {
  expect(
    verificationText({
      stack: "dev",
      channel: "mychannel",
      chaincode: "mycc",
      transfer: { from: "A", to: "B", amount: 1 },
      expected: { A: "9", B: "21" },
      readings: [reading("peer0.org1.example.com", "9", "21"), reading("bar.org5.example.com", "10", "20")],
      agree: false,
    }),
  ).toBe(`mychannel / mycc of stack dev
sent 1 from A to B
ORGANISATION  PEER                    HEIGHT  A   B
Org1          peer0.org1.example.com  7       9   21
Org1          bar.org5.example.com    7       10  20
the peers do not agree, expected A=9 B=21. On their servers, run: docker logs --tail 50 dev-<peer>
`);
});
