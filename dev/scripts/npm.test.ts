import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { z } from "zod";
import { checkoutPath } from "../../src/runtime/checkout.js";

test("install scripts of npm packages are disabled", () =>
  expect(readFileSync(checkoutPath(".npmrc"), "utf8")).toMatch(/^ignore-scripts=true$/m));

test("no script relies on npm's pre and post hooks", () => {
  const { scripts } = z
    .object({ scripts: z.record(z.string(), z.string()) })
    .parse(JSON.parse(readFileSync(checkoutPath("package.json"), "utf8")));
  // npm runs `prepare` for users who install this package from git.
  const unasked = Object.keys(scripts).filter((name) => /^(pre|post)/.test(name) && name !== "prepare");
  expect(unasked).toEqual([]);
});
