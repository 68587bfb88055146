import { expect, test } from "vitest";
import { readSignatureEnvelope, signatureEnvelope } from "./policies.js";
import { parseSignaturePolicy } from "./policy-text.js";

test.each([
  { text: "OR('Org1MSP.peer','Org5MSP.peer')", tree: { outOf: 1, of: ["Org1MSP.peer", "Org5MSP.peer"] } },
  { text: `and ( 'A-1.member' , 'B.x.admin' )`, tree: { outOf: 2, of: ["A-1.member", "B.x.admin"] } },
  {
    text: "OutOf(2, 'A.client', 'B.orderer', 'C.peer')",
    tree: { outOf: 2, of: ["A.client", "B.orderer", "C.peer"] },
  },
  {
    text: "OR('A.peer', AND('B.peer', 'C.peer'))",
    tree: { outOf: 1, of: ["A.peer", { outOf: 2, of: ["B.peer", "C.peer"] }] },
  },
])("$text round-trips through parsing and encoding", ({ text, tree }) => {
  expect(parseSignaturePolicy(text)).toEqual(tree);
  expect(readSignatureEnvelope(signatureEnvelope(parseSignaturePolicy(text)))).toEqual(tree);
});

test.each([
  { text: "'Org1MSP.peer'", wrong: "expected AND(, OR( or OutOf(" },
  {
    text: "OR('Org1MSP.boss')",
    wrong: `"Org1MSP.boss" is not MSPID.role (member, admin, client, peer, orderer)`,
  },
  { text: "OR('Org1MSP.peer'", wrong: "unexpected end of input" },
  { text: "OR()", wrong: "expected a quoted principal or a gate" },
  { text: "XOR('A.peer')", wrong: "unknown gate xor; use AND, OR or OutOf" },
  { text: "OutOf('A.peer')", wrong: "the first argument of OutOf must be a number" },
  { text: "OutOf(3, 'A.peer', 'B.peer')", wrong: "3 of 2 can never be satisfied" },
  { text: "OR('A.peer') x", wrong: "unexpected text after the end" },
  { text: "OR('A.peer' 'B.peer')", wrong: "expected , or )" },
  { text: "", wrong: "unexpected end of input" },
  { text: "OR('A.peer'))", wrong: "unexpected text after the end" },
  { text: "OR(A.peer)", wrong: "unexpected text at character 4" },
  { text: "OR(`A.peer`)", wrong: "unexpected text at character 4" },
  { text: "OR('Apeer')", wrong: `"Apeer" is not MSPID.role` },
  { text: "OutOf(0, 'A.peer')", wrong: "OutOf needs at least one signature" },
])("the policy $text is rejected with the error $wrong", ({ text, wrong }) => {
  expect(() => parseSignaturePolicy(text)).toThrow(wrong);
});

test("the nesting depth of a policy is limited", () => {
  const nested = (levels: number) => `${"OR(".repeat(levels)}'A.peer'${")".repeat(levels)}`;
  expect(() => parseSignaturePolicy(nested(31))).not.toThrow();
  for (const levels of [32, 5000])
    expect(() => parseSignaturePolicy(nested(levels))).toThrow("more than 31 nested gates");
});

test("principals of inner gates are numbered first, as in Fabric's parser", () => {
  const envelope = signatureEnvelope(parseSignaturePolicy("OR('A.peer', AND('B.peer', 'C.peer'))"));
  const [first, second] = envelope.getRule()?.getNOutOf()?.getRulesList() ?? [];
  expect(first?.getSignedBy()).toBe(2);
  expect(
    second
      ?.getNOutOf()
      ?.getRulesList()
      .map((rule) => rule.getSignedBy()),
  ).toEqual([0, 1]);
});
