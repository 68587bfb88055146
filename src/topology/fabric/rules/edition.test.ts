import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { unsupportedSettings } from "./edition.js";

describe("unsupported", () => {
  test.each([
    { change: {}, paths: [] },
    { change: { "fabric.version": "2.4" }, paths: [] },
    { change: { "fabric.version": "1.4" }, paths: ["version"] },
    { change: { "fabric.version": "2.2" }, paths: ["version"] },
    { change: { "fabric.version": "3.0" }, paths: ["version"] },
    { change: { "fabric.version": "3.1" }, paths: [] },
    { change: { "fabric.ordering.type": "etcdraft" }, paths: [] },
    { change: { "fabric.ordering.type": "BFT", "fabric.version": "3.1" }, paths: [] },
  ])("an unsupported setting is refused with its path: %j", ({ change, paths }) => {
    expect(pathsOf(unsupportedSettings, fabricWith(change))).toEqual(paths);
  });
});
