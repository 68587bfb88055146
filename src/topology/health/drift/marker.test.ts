import { expect, test } from "vitest";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { markerDirectory, markerHashOf, writeMarkerCommands } from "./marker.js";

const hash = "a".repeat(64);

test("a marker lists the script, its files by hash and the held packages", () => {
  // printf content | sha256sum
  expect(
    writeMarkerCommands("/f", "prepare", {
      script: hash,
      files: { "/etc/x": "content" },
      holds: ["docker.io"],
    }),
  ).toBe(
    `printf '%s\\n' 'script ${hash}' 'file ed7002b439e9ac845f22357d822bac1444730fbdb6016d3ec9432297b9ec9f73 /etc/x' 'held docker.io' >/f/prepare.$$\nmv /f/prepare.$$ /f/prepare`,
  );
});

test.each(["/var/lib/consortium/prod/markers", "/tmp/it's here"])(
  "the hash is extracted from a script by marker name (%s)",
  (folder) => {
    const script = `set -eu\n${writeMarkerCommands(folder, "engine", { script: "b".repeat(64) })}\n${writeMarkerCommands(folder, "prepare", { script: hash })}\n`;
    expect(markerHashOf(script, "prepare")).toBe(hash);
    expect(markerHashOf(script, "engine")).toBe("b".repeat(64));
  },
);

test("a script from a release without markers has no hash", () =>
  expect(markerHashOf("set -eu\necho ready\n", "prepare")).toBeUndefined());

test("each stack has its own marker directory", () =>
  expect(markerDirectory("prod")).toBe("/var/lib/consortium/prod/markers"));

test("a text is hashed with SHA-256 and encoded in hex", () =>
  // printf PEM | sha256sum
  expect(sha256("PEM")).toBe("384fb9a44fabe158be2757b9b8d8f67029f2280fcc1776ab2a53103e6f0c582d"));
