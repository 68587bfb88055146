import { expect, test } from "vitest";
import { containerOf, currentLab, volumeOf } from "./lab.js";

test("container and volume names include the lab's name", () => {
  expect(containerOf(currentLab(undefined), "k1")).toBe("consortium-lab-k1");
  expect(volumeOf(currentLab("two"), "k1")).toBe("consortium-lab-two-k1-docker");
});

test("a suffix that is invalid in Docker names or paths is rejected", () => {
  expect(() => currentLab("../x")).toThrow("CONSORTIUM_LAB=../x: use 1 to 12 lowercase letters or digits");
});
