import { expect, test } from "vitest";
import { closest } from "./closest.js";

const known = ["address", "hostKey", "memory", "disk", "cpus", "dataDirectory"];

test.each([
  ["memroy", "memory"],
  ["adress", "address"],
  ["hostkey", "hostKey"],
  ["cpu", "cpus"],
  ["dsk", "disk"],
  ["dataDir", "dataDirectory"],
  ["colour", undefined],
  ["x", undefined],
])("the suggestion for %s is %s", (word, meant) => {
  expect(closest(word, known)[0]).toBe(meant);
});

test("an empty word list gives no suggestion", () => {
  expect(closest("memory", [])).toEqual([]);
});

test("all equally close words are returned", () => {
  expect(closest("s6", ["s1", "s2"])).toEqual(["s1", "s2"]);
});
