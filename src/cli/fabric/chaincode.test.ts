import { expect, test } from "vitest";
import { parseTransient } from "./chaincode.js";

test("transient strings are passed as they are, and other values as JSON", () => {
  const parsed = parseTransient('{"text": "a \\"b\\"", "asset": {"size": 5}}');
  expect([String(parsed.text), String(parsed.asset)]).toEqual(['a "b"', '{"size":5}']);
});

test.each(['{"secret": 1', '["secret"]', '"secret"', '{"secret": 9007199254740993}'])(
  "the transient data %s is refused without being quoted",
  (json) => {
    expect(() => parseTransient(json)).toThrow(/^--transient: (?!.*secret)/);
  },
);
