import { expect, test } from "vitest";
import { compareTrust, type ObservedTrust } from "./trust.js";

const enforced = { revocations: { ca: 3 }, removed: ["old"], remedy: "" };

test.each([
  { observed: { revocations: { ca: 3 }, trusted: ["new"] }, missingRevocations: 0, returned: 0 },
  { observed: { revocations: { ca: 4 }, trusted: [] }, missingRevocations: 0, returned: 0 },
  { observed: { revocations: { ca: 1, other: 9 }, trusted: ["old"] }, missingRevocations: 2, returned: 1 },
  { observed: { revocations: { ca: "3" }, trusted: null }, missingRevocations: 3, returned: 0 },
])("a ledger with $observed is compared with what the stack has enforced", ({ observed, ...expected }) => {
  expect(compareTrust(enforced, observed as unknown as ObservedTrust)).toEqual(expected);
});
