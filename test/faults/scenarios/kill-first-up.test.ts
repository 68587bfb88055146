import { expect, test } from "vitest";
import { killPoints } from "./kill-first-up.js";

test("the kill points of both rounds are in ascending order and together cover each twentieth of the resources once", () => {
  const middle = () => 0.5;
  expect(killPoints(0, 104, middle)).toEqual([2, 12, 22, 32, 42, 52, 62, 72, 82, 92]);
  expect(killPoints(1, 104, middle)).toEqual([7, 17, 27, 37, 47, 57, 67, 77, 87, 97]);
});

test("no kill point precedes the first resource", () => {
  expect(killPoints(0, 100, () => 0)[0]).toBe(1);
});
