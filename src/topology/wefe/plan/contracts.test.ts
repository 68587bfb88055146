import { expect, test } from "vitest";
import { unionContracts } from "./contracts.js";

test("the union and manager services together require 15 distinct contracts", () => {
  expect(unionContracts).toHaveLength(15);
  expect(new Set(unionContracts).size).toBe(15);
  expect(unionContracts[0]).toBe("MemberContract");
});
