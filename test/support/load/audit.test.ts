import { expect, test } from "vitest";
import { audit } from "./audit.js";
import type { Outcome, Transaction } from "./record.js";

const transaction = (account: string, outcome: Outcome): Transaction => ({
  client: "Org1",
  account,
  amount: 7,
  begun: 0,
  ended: 1,
  outcome,
});

const clean = { lost: [], differing: [], unexplained: [], unknownPresent: 0, unknownAbsent: 0 };

test.each([
  { title: "does not have it", accounts: {} },
  { title: "has a different amount for it", accounts: { a: "8" } },
])("a committed account counts as lost if one peer $title", ({ accounts }) => {
  const found = audit(
    [transaction("a", "committed")],
    [
      { peer: "peer0", accounts: { a: "7" } },
      { peer: "bar", accounts },
    ],
  );
  expect(found).toEqual({ ...clean, lost: [{ account: "a", peers: ["bar"] }] });
});

test("committed accounts that every peer holds pass the audit", () => {
  const accounts = { a: "7", b: "7" };
  const found = audit(
    [transaction("a", "committed"), transaction("b", "committed")],
    [
      { peer: "peer0", accounts },
      { peer: "bar", accounts },
    ],
  );
  expect(found).toEqual(clean);
});

test("transactions with an unknown status are counted as present or absent, not as lost", () => {
  const found = audit(
    [transaction("there", "unknown"), transaction("not", "unknown"), transaction("neither", "unknown")],
    [
      { peer: "peer0", accounts: { there: "7" } },
      { peer: "bar", accounts: { there: "7" } },
    ],
  );
  expect(found).toEqual({ ...clean, unknownPresent: 1, unknownAbsent: 2 });
});

test("the audit reports peers that disagree on a transaction with an unknown status", () => {
  const found = audit(
    [transaction("a", "unknown")],
    [
      { peer: "peer0", accounts: { a: "7" } },
      { peer: "bar", accounts: {} },
    ],
  );
  expect(found).toEqual({ ...clean, differing: ["a"] });
});

test("a transaction that was not endorsed or not valid must not be in a ledger", () => {
  const found = audit(
    [transaction("a", "refused"), transaction("b", "invalid"), transaction("c", "refused")],
    [{ peer: "peer0", accounts: { a: "7", b: "7" } }],
  );
  expect(found).toEqual({ ...clean, unexplained: ["a", "b"] });
});

test("an audit fails if no ledger was read", () => {
  expect(() => audit([transaction("a", "committed")], [])).toThrow("no peer's ledger was read");
});
