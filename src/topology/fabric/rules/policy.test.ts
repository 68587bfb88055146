import { expect, test } from "vitest";
import { readPolicy } from "./policy.js";

test.each([
  { text: "'A.peer'", principals: [{ mspId: "A", role: "peer" }] },
  {
    text: "OR('Org1MSP.peer','Org5MSP.peer')",
    principals: [
      { mspId: "Org1MSP", role: "peer" },
      { mspId: "Org5MSP", role: "peer" },
    ],
  },
  {
    text: " AND( 'A.peer' , OR('B.x.member', 'C.admin') ) ",
    principals: [
      { mspId: "A", role: "peer" },
      { mspId: "B.x", role: "member" },
      { mspId: "C", role: "admin" },
    ],
  },
  {
    text: "OutOf(1, 'A.peer', 'B.peer')",
    principals: [
      { mspId: "A", role: "peer" },
      { mspId: "B", role: "peer" },
    ],
  },
])("$text names its signers", ({ text, principals }) => {
  expect(readPolicy(text)).toEqual({ ok: true, principals });
});

test.each([
  { text: "", problem: "unexpected end of input" },
  { text: "OR('A.peer'", problem: 'expected ")", found the end of input' },
  { text: "OR('A.peer') x", problem: 'syntax error at " x"' },
  { text: "OR('A.peer'))", problem: 'unexpected ")" after the end' },
  { text: "OR(A.peer)", problem: 'syntax error at "A.peer)"' },
  { text: "'Apeer'", problem: "'Apeer' is not 'MSP.role'" },
  { text: "OutOf(3, 'A.peer', 'B.peer')", problem: "OutOf(3, …) of 2 can never be met" },
  { text: "OutOf(0, 'A.peer')", problem: "OutOf(0, …) of 1 can never be met" },
  { text: "OutOf('A.peer')", problem: "OutOf without a number" },
  { text: "OR()", problem: 'expected a term, found ")"' },
])("$text is refused: $problem", ({ text, problem }) => {
  expect(readPolicy(text)).toEqual({ ok: false, problem });
});

test("the nesting depth of a policy is limited", () => {
  const nested = (levels: number) => `${"OR(".repeat(levels)}'A.peer'${")".repeat(levels)}`;
  expect(readPolicy(nested(31)).ok).toBe(true);
  expect(readPolicy(nested(5000))).toEqual({ ok: false, problem: "nested deeper than 32 levels" });
});
