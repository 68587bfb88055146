import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { overlayProperties, readProperties } from "./properties.js";

const file = "wefe-board-service/config/application.properties";
const set = (text: string, values: Readonly<Record<string, string>>) => overlayProperties(file, text, values);

describe("properties are parsed as in Java", () => {
  test.each([
    { text: "a=1", values: { a: "1" } },
    { text: "a = 1", values: { a: "1" } },
    { text: "a:1", values: { a: "1" } },
    { text: "a 1", values: { a: "1" } },
    { text: "  a\t=\f1 ", values: { a: "1 " } },
    { text: "a==1", values: { a: "=1" } },
    { text: "a = : 1", values: { a: ": 1" } },
    { text: "a", values: { a: "" } },
    { text: "# a=1\n! b=2\n\n  \nc=3", values: { c: "3" } },
    { text: "a=1,\\\n   2,\\\n   3\nb=4", values: { a: "1,2,3", b: "4" } },
    { text: "a=1\\\n# 2", values: { a: "1# 2" } },
    { text: "a\\\n  =1", values: { a: "1" } },
    { text: "a=\\\n  1", values: { a: "1" } },
    { text: "a=c\\\\\nb=2", values: { a: "c\\", b: "2" } },
    { text: "a\\ b\\=c=1", values: { "a b=c": "1" } },
    { text: "a=\\u4e2d\\t\\:\\q", values: { a: "中\t:q" } },
    { text: "a=1\r\nb=2\rc=3", values: { a: "1", b: "2", c: "3" } },
    { text: "a=1\na=2", values: { a: "2" } },
    { text: "a=\\", values: { a: "" } },
    { text: "a=C:\\users\nb=2", values: { a: "C:users", b: "2" } },
    { text: "\uFEFFa=1", values: { "\uFEFFa": "1" } },
    // These cases were found by comparing the parser with Java 17 on random files.
    { text: "ba\\\n c=1", values: { bac: "1" } },
    { text: "\\\n# comment", values: {} },
    { text: "a=1\\\n\nb=2", values: { a: "1", b: "2" } },
    { text: "\\\\\\\n x", values: { "\\x": "" } },
  ])("$text is parsed as $values", ({ text, values }) => {
    expect(Object.fromEntries(readProperties(text))).toEqual(values);
  });
});

describe("a key is set in place", () => {
  test.each([
    { text: "# note\na=1\nb=2\n", to: "# note\na=9\nb=2\n" },
    { text: "a : 1\r\nb=2\r\n", to: "a : 9\r\nb=2\r\n" },
    { text: "a 1", to: "a 9" },
    { text: "a", to: "a=9" },
    { text: "a=\nb=2", to: "a=9\nb=2" },
    { text: "a=1,\\\n  2\nb=2", to: "a=9\nb=2" },
    { text: "#a=0\n  a = 1\n", to: "#a=0\n  a = 9\n" },
  ])("$text becomes $to", ({ text, to }) => {
    const result = set(text, { a: "9" });
    expect(result.text).toBe(to);
    expect(result.findings).toEqual([]);
    expect(result.changes).toMatchObject([{ file, key: "a", to: "9" }]);
  });

  test("the change records the old and the new value", () => {
    const key = "wefe.union.base-url";
    const text = `${key}=http\\://127.0.0.1\\:8086/union-service/\n`;
    expect(set(text, { [key]: "http://10.0.0.9:8086/union-service/" })).toEqual({
      text: `${key}=http://10.0.0.9:8086/union-service/\n`,
      changes: [
        {
          file,
          key,
          from: "http://127.0.0.1:8086/union-service/",
          to: "http://10.0.0.9:8086/union-service/",
        },
      ],
      findings: [],
    });
  });

  test("a key that already has the value is unchanged, however it is escaped", () => {
    expect(set("a = \\u0031", { a: "1" })).toEqual({ text: "a = \\u0031", changes: [], findings: [] });
  });

  test("the last occurrence of a duplicate key is set, with a warning", () => {
    const { text, findings } = set("a=1\nb=2\na=3\n", { a: "9" });
    expect(text).toBe("a=1\nb=2\na=9\n");
    expect(findings).toMatchObject([
      {
        path: `wefe.package: ${file}:3 a`,
        rule: "overlay-twice",
        severity: "warning",
        found: "lines 1, 3",
      },
    ]);
  });

  test.each([
    { text: "b=2\n", to: "b=2\n# Added by consortium.\na=9\n" },
    { text: "b=2", to: "b=2\n# Added by consortium.\na=9\n" },
    { text: "b=2\r\n", to: "b=2\r\n# Added by consortium.\r\na=9\r\n" },
    { text: "", to: "# Added by consortium.\na=9\n" },
    { text: "b=2\\", to: "b=2\\\n\n# Added by consortium.\na=9\n" },
  ])("a missing key is appended to $text, with a warning", ({ text, to }) => {
    const result = set(text, { a: "9" });
    expect(result.text).toBe(to);
    expect(result.changes).toEqual([{ file, key: "a", to: "9" }]);
    expect(result.findings).toMatchObject([{ path: `wefe.package: ${file}:1 a`, rule: "overlay-missing" }]);
  });
});

const key = fc.stringMatching(/^[a-z][a-z0-9.-]{0,12}$/);
const anyText = fc.oneof(
  fc.string(),
  fc.string({ unit: "grapheme" }),
  fc.constantFrom(" a", "\\", "a\\", "\t", "=", "中"),
);

/** Realistic lines: comments, whitespace, all separators, continuations. */
const line = fc.oneof(
  fc
    .tuple(key, fc.constantFrom("=", " = ", ":", " "), fc.stringMatching(/^[ -~]{0,12}$/))
    .map((parts) => parts.join("")),
  fc.stringMatching(/^[#!][ -~]{0,12}$/),
  fc.constantFrom("", "  ", "a=1,\\\n  2"),
);
const fileText = fc.array(line, { maxLength: 8 }).map((lines) => lines.map((one) => `${one}\n`).join(""));

describe("for any file and value", () => {
  test("a value that is set can be read back, and other keys are unchanged", async () => {
    await fc.assert(
      fc.property(fileText, key, anyText, (text, name, value) => {
        const before = readProperties(text);
        const result = set(text, { [name]: value });
        const after = readProperties(result.text);
        expect(after.get(name)).toBe(value);
        before.delete(name);
        after.delete(name);
        expect([...after]).toEqual([...before]);
      }),
    );
  });

  test("keys with whitespace and special characters can be read back", async () => {
    await fc.assert(
      fc.property(fileText, anyText, anyText, (text, name, value) => {
        fc.pre(name !== "");
        expect(readProperties(set(text, { [name]: value }).text).get(name)).toBe(value);
      }),
    );
  });

  test("lines of other keys stay as they are", async () => {
    await fc.assert(
      fc.property(fileText, key, anyText, (text, name, value) => {
        const result = set(text, { "zz.own": "1", [name]: value }).text;
        const others = text.split("\n").filter((one) => /^[#!]/.test(one));
        expect(result.split("\n").filter((one) => others.includes(one))).toEqual(
          expect.arrayContaining(others),
        );
        const [first] = text.split("\n");
        if (first !== undefined && !first.startsWith(name)) expect(result.startsWith(first)).toBe(true);
      }),
    );
  });

  test("setting a value is idempotent", async () => {
    await fc.assert(
      fc.property(fileText, key, anyText, (text, name, value) => {
        const once = set(text, { [name]: value }).text;
        expect(set(once, { [name]: value })).toMatchObject({ text: once, changes: [] });
      }),
    );
  });
});
