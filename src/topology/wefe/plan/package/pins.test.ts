import { describe, expect, test } from "vitest";
import { parseChecksums } from "./checksums.js";
import { pinFindings, pinsOf } from "./pins.js";

const a = "a".repeat(64);
const b = "b".repeat(64);
const settings = {
  path: "vendor/wefe.tar",
  checksums: "vendor/SHA256SUMS",
  images: { amd64: [{ path: "vendor/x86_64/all.tar" }], arm64: [] },
};
const lines = `${a}  wefe.tar\n${b}  x86_64/all.tar\n`;
const all = [
  ["vendor/wefe.tar", a],
  ["vendor/x86_64/all.tar", b],
];

const pins = (change: object, text = lines) =>
  pinsOf({ ...settings, ...change }, "/project", parseChecksums(text));

test.each([
  { why: "in the checksum file", change: {}, text: lines },
  {
    why: "in the stack file",
    change: {
      sha256: a,
      checksums: undefined,
      images: { amd64: [{ path: "vendor/x86_64/all.tar", sha256: b }], arm64: [] },
    },
    text: "",
  },
  { why: "identically in both files", change: { sha256: a }, text: lines },
  { why: "in different files", change: { sha256: a }, text: `${b}  x86_64/all.tar\n` },
  { why: "by two identical lines", change: {}, text: `${lines}${a}  ./wefe.tar\n` },
])("a package and its archive are pinned $why", ({ change, text }) => {
  const { of, findings } = pins(change, text);
  expect(findings).toEqual([]);
  expect([...of]).toEqual(all);
});

describe("an invalid pin is reported with its path in the stack file", () => {
  test.each([
    {
      why: "a missing pin",
      change: { checksums: undefined },
      text: "",
      found: [
        { path: "wefe.package.sha256", message: "vendor/wefe.tar is not pinned", found: "no checksum" },
        { path: "wefe.package.images.amd64[0].sha256", message: "vendor/x86_64/all.tar is not pinned" },
      ],
    },
    {
      why: "an archive without a checksum line",
      change: {},
      text: `${a}  wefe.tar\n${b}  aarch64/all.tar\n`,
      found: [
        {
          path: "wefe.package.images.amd64[0].sha256",
          found: "no checksum here, and no line for it in vendor/SHA256SUMS",
          remedy:
            "add the checksum to vendor/SHA256SUMS, with a path relative to that file, or set wefe.package.images.amd64[0].sha256; npx consortium images wefe-package PATH prints both forms for a reviewed file",
        },
      ],
    },
    {
      why: "a different checksum in the stack file",
      change: { sha256: b },
      text: lines,
      found: [
        {
          path: "wefe.package.sha256",
          message: "vendor/wefe.tar is pinned to two checksums",
          found: `wefe.package.sha256 has ${b}, vendor/SHA256SUMS:1 has ${a}`,
        },
      ],
    },
    {
      why: "two lines that differ",
      change: {},
      text: `${lines}${b}  wefe.tar\n`,
      found: [
        {
          path: "wefe.package.sha256",
          found: `vendor/SHA256SUMS:1 has ${a}, vendor/SHA256SUMS:3 has ${b}`,
        },
      ],
    },
    {
      why: "an invalid line",
      change: {},
      text: `${lines}wefe.tar\n`,
      found: [{ path: "wefe.package.checksums", found: "line 3" }],
    },
  ])("a finding is reported for $why", ({ change, text, found }) => {
    const { findings } = pins(change, text);
    expect(findings).toMatchObject(found.map((one) => ({ rule: "package-pin", severity: "error", ...one })));
    expect(findings).toHaveLength(found.length);
  });
});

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
