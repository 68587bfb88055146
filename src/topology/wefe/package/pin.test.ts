import { describe, expect, test } from "vitest";
import { pinFindings } from "./pin.js";

describe("the pinned checksum", () => {
  const pin = { path: "vendor/it's.tar", kind: "tar", expected: "aa", found: "bb" } as const;

  test("is accepted if it matches, ignoring case", () => {
    expect(pinFindings({ ...pin, found: "aa" })).toEqual([]);
    expect(pinFindings({ ...pin, expected: "AA", found: "aa" })).toEqual([]);
  });

  test("is rejected on a mismatch, with both values and the command that prints it", () => {
    expect(pinFindings(pin)).toEqual([
      {
        path: "wefe.package",
        rule: "package-digest",
        severity: "error",
        message: "vendor/it's.tar does not match the pinned checksum",
        found: "the file has sha256 bb",
        allowed: "aa",
        remedy:
          "restore the reviewed version, or review this one and pin the output of: sha256sum 'vendor/it'\\''s.tar'",
      },
    ]);
  });
});
