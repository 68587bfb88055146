import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { batchPreferred, batchSizes } from "./batch.js";

test.each([
  { absolute: "10MiB", preferred: "512KiB", timeout: "2s", paths: [] },
  { absolute: "49MiB", preferred: "1MiB", timeout: "1ms", paths: [] },
  { absolute: "512KiB", preferred: "512KiB", timeout: "2s", paths: [] },
  { absolute: "512KiB", preferred: "513KiB", timeout: "2s", paths: ["batch.preferredMaxBytes"] },
])(
  "reports $paths for absolute size $absolute, preferred size $preferred and timeout $timeout",
  ({ absolute, preferred, timeout, paths }) => {
    const batch = { absoluteMaxBytes: absolute, preferredMaxBytes: preferred, timeout };
    expect(pathsOf(batchSizes, fabricWith({ "fabric.ordering.batch": batch }).ordering)).toEqual(paths);
  },
);

test.each([
  { preferred: "1MiB", warned: false },
  { preferred: "1025KiB", warned: true },
])("the preferred-size rule evaluates $preferred (warning: $warned)", ({ preferred, warned }) => {
  const { ordering } = fabricWith({ "fabric.ordering.batch": { preferredMaxBytes: preferred } });
  expect(pathsOf(batchPreferred, ordering)).toEqual(warned ? ["batch.preferredMaxBytes"] : []);
});
