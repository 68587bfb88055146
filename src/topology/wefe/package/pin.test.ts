import { describe, expect, test } from "vitest";
import { pinFindings } from "./pin.js";

describe("the pinned checksum", () => {
  const pin = { path: "vendor/it's.tar", kind: "tar", expected: "aa", found: "bb" } as const;

  test("a matching checksum is accepted, ignoring case", () => {
    expect(pinFindings({ ...pin, found: "aa" })).toEqual([]);
    expect(pinFindings({ ...pin, expected: "AA", found: "aa" })).toEqual([]);
  });

  test("a mismatch is reported with both checksums and the command that computes the checksum", () => {
    expect(pinFindings(pin)).toEqual([
      {
        path: "wefe.package",
        rule: "package-digest",
        severity: "error",
        message: "vendor/it's.tar does not match the pinned checksum",
        found: "the file has sha256 bb",
        allowed: "aa",
        remedy:
          "restore the reviewed version, or review this version and pin the output of: sha256sum 'vendor/it'\\''s.tar'",
      },
    ]);
  });
});
