import { expect, test } from "vitest";
import { allContracts, managerContracts, unionContracts } from "./contracts.js";

test("the union and manager services each need ten contracts, and fifteen distinct contracts in total", () => {
  expect([unionContracts.length, managerContracts.length, allContracts.length]).toEqual([10, 10, 15]);
});
