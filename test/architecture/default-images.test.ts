import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import renovate from "../../.github/renovate.json" with { type: "json" };
import defaultImages from "../../src/config/default-images.json" with { type: "json" };
import { checkoutPath } from "../../src/runtime/checkout.js";

const found = renovate.customManagers.flatMap(({ managerFilePatterns, matchStrings }) => {
  const text = managerFilePatterns.map((file) => readFileSync(checkoutPath(file), "utf8")).join("");
  return matchStrings.flatMap((pattern) =>
    [...text.matchAll(new RegExp(pattern, "g"))].map(({ groups }) => ({ ...groups })),
  );
});

test("Renovate's pattern matches every default image, and nothing else", () => {
  expect(found.map(({ depName, currentValue }) => `${depName}:${currentValue}`)).toEqual(
    Object.values(defaultImages),
  );
});

test.each(renovate.packageRules.flatMap((rule) => rule.matchDepNames))(
  "Renovate's rule for %s applies to a default image",
  (name) => {
    expect(found.map(({ depName }) => depName)).toContain(name);
  },
);
