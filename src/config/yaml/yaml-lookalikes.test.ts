import { expect, test } from "vitest";
import { parseYaml } from "./yaml-file.js";

test.each([
  ["a:\n  b:\u00a0c\n", 2, "a no-break space"],
  ["a:\n\u00a0\u00a0b: c\n", 2, "a no-break space"],
  ["a: b\u00a0\n", 1, "a no-break space"],
  ["a: b\u00a0# note\n", 1, "a no-break space"],
  ['a: 1\nb: "c"\u00a0\n', 2, "a no-break space"],
  ["a:\n  -\u3000b\n", 2, "a Unicode space"],
  ["a: b\u200b\n", 1, "an invisible character"],
  ["a:\n  b：c\n", 2, "a full-width colon"],
  ["a: 1\nb：2\nc: 3\n", 2, "a full-width colon"],
  ["a: [b，c]\n", 1, "a full-width comma"],
  ["a: “b c”\n", 1, "a typographic quote"],
])("%j is refused at line %i for %s", (text, line, name) => {
  expect(parseYaml(text, "f")).toMatchObject({
    ok: false,
    findings: [{ path: `f:${line}`, message: expect.stringContaining(name) }],
  });
});

test.each([
  ["a: 说明：甲，乙", "说明：甲，乙"],
  ["a: ID：1", "ID：1"],
  ["a: 10\u00a0km # b：\u00a0", "10\u00a0km"],
  ["a: Müller’s “CA”", "Müller’s “CA”"],
  ['a: "“b”\u00a0"', "“b”\u00a0"],
  ["a: |\n  b：\u00a0", "b：\u00a0\n"],
])("in %j, these characters are text", (text, a) => {
  expect(parseYaml(text, "f")).toEqual({ ok: true, value: { a } });
});
