import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { exceededYamlLimit } from "./yaml-size.js";

const atMost = (most: number) => ({ most, subject: "values" });

test.each([
  { name: "list items", text: "- 1\n".repeat(101), limit: "values" },
  { name: "items in brackets", text: `[${"1,".repeat(101)}]`, limit: "values" },
  { name: "keys", text: "a:\n".repeat(101), limit: "values" },
  { name: "stray brackets", text: "]".repeat(101), limit: "values" },
  { name: "33 open brackets", text: "[{".repeat(17).slice(1), limit: "nesting" },
  { name: "32 open brackets", text: "[{".repeat(16), limit: undefined },
  {
    name: "brackets in texts",
    text: `a: "${"[".repeat(40)}"\nb: |\n${"  [\n".repeat(200)}`,
    limit: undefined,
  },
  { name: "comments and empty lines", text: "# [\n\n".repeat(300), limit: undefined },
])("the limit that $name exceed is $limit", ({ text, limit }) => {
  expect(exceededYamlLimit(text, atMost(100))?.limit).toBe(limit);
});

test("excessive nesting is reported with its line", () => {
  expect(exceededYamlLimit(`a: |\n  b\nc: ${"[".repeat(40)}`, atMost(100))).toEqual({
    limit: "nesting",
    line: 3,
  });
});

const valuesIn = (value: unknown): number =>
  typeof value === "object" && value ? Object.values(value).reduce((sum, one) => sum + valuesIn(one), 1) : 1;

test("a text that has as many values as the limit passes", () => {
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), fc.constantFrom("block", "flow"), (value, collectionStyle) => {
      const text = stringify(value, { collectionStyle });
      expect(exceededYamlLimit(text, atMost(valuesIn(value)))).toBeUndefined();
    }),
    { seed: 1 },
  );
});
