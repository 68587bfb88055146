import { describe, expect, test } from "vitest";
import { fromStruct, toStruct } from "./struct.js";
import { hasSecret, hasUnknown, type Props, reveal, secret, unknown } from "./values.js";

/** Wraps a secret in the engine's wire format. */
const wire = (value: Props[string]): Props => ({
  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
  value,
});

describe("secrets", () => {
  test("are wrapped once, in the engine's format", () => {
    expect(secret("x")).toEqual(wire("x"));
    expect(secret(secret("x"))).toEqual(wire("x"));
  });

  test("are found at any depth", () => {
    expect(hasSecret({ a: [{ b: wire("x") }] })).toBe(true);
    expect(hasSecret({ a: [{ b: "x" }] })).toBe(false);
  });

  test("are revealed at any depth", () => {
    expect(reveal({ a: [wire({ b: wire("x") })] })).toEqual({ a: [{ b: "x" }] });
  });

  test("survive a protobuf round trip", () => {
    const props = { a: wire("x"), n: 1.5, t: true, none: null, list: [wire([1]), "y"], map: {} };
    expect(fromStruct(toStruct(props))).toEqual(props);
  });
});

test("an unknown value is found at any depth", () => {
  expect(hasUnknown({ a: [wire(unknown)] })).toBe(true);
  expect(hasUnknown({ a: ["x"] })).toBe(false);
});
