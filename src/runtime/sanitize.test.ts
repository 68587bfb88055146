import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sanitize, sanitizeColouredLines, sanitizeLines } from "./sanitize.js";

test.each([
  {
    what: "a terminal title or clipboard sequence",
    text: "\u001b]52;c;cm0=\u0007",
    as: "\\u001b]52;c;cm0=\\u0007",
  },
  { what: "an 8-bit control character", text: "\u009b2J", as: "\\u009b2J" },
  { what: "a bidirectional override", text: "kafka\u202e1", as: "kafka\\u202e1" },
  { what: "an invisible character", text: "k\u200b1\u{e0041}", as: "k\\u200b1\\udb40\\udc41" },
  { what: "a line break", text: "a\nb\rc\u2028d\te", as: "a\\nb\\rc\\u2028d\\te" },
  { what: "a command for a CI runner", text: " ::add-mask::x", as: " \\u003a:add-mask::x" },
  {
    what: "an inline CI command",
    text: "x ##[group]y ##vso[task]",
    as: "x \\u0023#[group]y \\u0023#vso[task]",
  },
  {
    what: "an address, a resource name or Chinese text",
    text: "::1 **::k1 中国银行 é",
    as: "::1 **::k1 中国银行 é",
  },
])("$what is shown as $as", ({ text, as }) => expect(sanitize(text)).toBe(as));

test("line breaks are preserved, and a CI command on any line is escaped", () =>
  expect(sanitizeLines("a\n\t::x::y\n")).toBe("a\n\t\\u003a:x::y\n"));

test.each([
  {
    text: "\u001b[31mred\u001b[0m \u001b[1;92mgreen\u001b[m",
    as: "\u001b[31mred\u001b[0m \u001b[1;92mgreen\u001b[m",
  },
  // Hidden text, black, a background colour, and a sequence that is not a colour.
  { text: "\u001b[8m\u001b[30m\u001b[41m\u001b[2J", as: "\\u001b[8m\\u001b[30m\\u001b[41m\\u001b[2J" },
])("only colour sequences are left unescaped in $as", ({ text, as }) =>
  expect(sanitizeColouredLines(text)).toBe(as),
);

const hostile = fc.string({
  unit: fc.oneof(
    fc.string({ unit: "binary", minLength: 1, maxLength: 1 }),
    fc.constantFrom(..."\u001b[;m:#\n\r "),
  ),
});

test("escaping removes all control characters and is idempotent", async () => {
  await fc.assert(
    fc.property(hostile, (text) => {
      const once = sanitize(text);
      expect(once).not.toMatch(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u);
      expect(sanitize(once)).toBe(once);
      expect(sanitizeLines(text).split("\n")).toHaveLength(text.split("\n").length);
    }),
  );
});

test("sanitised JSON parses to the same value", async () => {
  await fc.assert(
    fc.property(hostile, (text) => {
      expect(JSON.parse(sanitizeLines(JSON.stringify({ [text]: text }, null, 2)))).toEqual({ [text]: text });
    }),
  );
});
