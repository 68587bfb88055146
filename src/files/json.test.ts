import * as fc from "fast-check";
import { expect, test } from "vitest";
import { FileError, tryFile } from "./file-error.js";
import { parseJson } from "./json.js";

test.each([
  ["", "line 1, column 1 is not valid JSON: the text is empty or truncated"],
  ['{\r\n"a": "hunter2', "line 2, column 6 is not valid JSON: the text is empty or truncated"],
  ["[1,\n]", "line 2, column 1 is not valid JSON: a comma before ]"],
  ["{'a': 1}", "line 1, column 2 is not valid JSON: text that is not in double quotes"],
  ['{"a": hunter2}', "line 1, column 7 is not valid JSON: text that is not in double quotes"],
  ['{"a"：1}', "line 1, column 5 is not valid JSON: a full-width colon (U+FF1A)"],
  ['{"a": 1\n"b": 2}', "line 2, column 1 is not valid JSON: a comma is missing"],
  ['["C:\\data"]', "line 1, column 2 is not valid JSON: an invalid escape sequence"],
  ["{} {}", "line 1, column 4 is not valid JSON: text after the end of the value"],
  ['[{"a": 1}, {"a": 1, "\\u0061": 2}]', "line 1, column 21 has a duplicate key"],
])("%j is refused: %s", (text, message) => {
  expect(tryFile(() => parseJson(text))).toMatchObject({ message });
});

test("another program's file may repeat a key", () => {
  expect(parseJson('{"//": 1, "//": 2}', { duplicateKeys: "last" })).toEqual({ "//": 2 });
});

test("the nesting limit is inclusive", () => {
  expect(parseJson("[[]]", { maxDepth: 2 })).toEqual([[]]);
  expect(tryFile(() => parseJson("[[{}]]", { maxDepth: 2 }))).toMatchObject({ reason: "too-large" });
});

test("the parser accepts exactly what JSON.parse accepts", () => {
  const typo = fc.constantFrom(..."{}[],:\"'\\/*-+.0eE \t\n\r\f\v\0\u00a0\u2028\ufeff", "");
  fc.assert(
    fc.property(fc.json({ maxDepth: 3 }), fc.nat(), typo, fc.nat(1), (json, at, typed, removed) => {
      const offset = at % (json.length + 1);
      const text = json.slice(0, offset) + typed + json.slice(offset + removed);
      const parsed = tryFile(() => parseJson(text, { duplicateKeys: "last" }));
      if (parsed instanceof FileError) expect(() => JSON.parse(text)).toThrow(SyntaxError);
      else expect(parsed).toEqual(JSON.parse(text));
    }),
    { seed: 1, numRuns: 2000 },
  );
});
