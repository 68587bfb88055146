import { expect, test } from "vitest";
import { isSatisfied, type SignatureTree } from "./policy.js";

const and = (...of: SignatureTree[]) => ({ outOf: of.length, of });
const or = (...of: SignatureTree[]) => ({ outOf: 1, of });
const implicit = (...of: SignatureTree[]) => ({ ...and(...of), implicit: true as const });

test.each([
  { rule: "a signature counts once", policy: and("A", "A"), signers: ["A"], met: false },
  { rule: "two signatures count twice", policy: and("A", "A"), signers: ["A", "A"], met: true },
  { rule: "a failed gate returns its signatures", policy: or(and("A", "B"), "A"), signers: ["A"], met: true },
  { rule: "a met gate keeps them", policy: and(or("A", "B"), "B"), signers: ["A", "B"], met: false },
  { rule: "a principal takes the first match", policy: and("A", "a"), signers: ["Aa", "A"], met: false },
  { rule: "so the order matters", policy: and("A", "a"), signers: ["A", "Aa"], met: true },
  { rule: "sub-policies share a signature", policy: implicit("A", "A"), signers: ["A"], met: true },
  { rule: "and consume none", policy: and(implicit("A"), "A"), signers: ["A"], met: true },
  { rule: "but cannot reuse an earlier one", policy: and("A", implicit("A")), signers: ["A"], met: false },
])("$rule", ({ policy, signers, met }) => {
  expect(
    isSatisfied(
      policy,
      signers.map((letters) => ({ principals: [...letters] })),
    ),
  ).toBe(met);
});
