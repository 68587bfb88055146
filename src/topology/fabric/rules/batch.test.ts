import { expect, test } from "vitest";
import { raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { blockLimitRefusal } from "../../../protocols/fabric/blocks/batch.js";
import { channelRoot } from "../../../protocols/fabric/blocks/channel-groups.js";
import { batchPreferred, batchSizes } from "./batch.js";

test.each([
  { absolute: "10MiB", preferred: "512KiB", timeout: "2s", paths: [] },
  { absolute: "49MiB", preferred: "1MiB", timeout: "1ms", paths: [] },
  { absolute: "1MiB", preferred: "1MiB", timeout: "2s", paths: [] },
  { absolute: "1MiB", preferred: "1025KiB", timeout: "2s", paths: ["batch.preferredMaxBytes"] },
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

test.each([
  { from: 10_000_000, to: 4096, isRefused: true },
  { from: 10_000_000, to: 1_048_576, isRefused: false },
  { from: 2048, to: 4096, isRefused: false },
])("a channel's limit of $from bytes becomes $to (refused: $isRefused)", ({ from, to, isRefused }) => {
  const { ordering } = raftChannel;
  const limited = (absoluteMaxBytes: number) =>
    channelRoot({
      ...raftChannel,
      ordering: { ...ordering, batch: { ...ordering.batch, absoluteMaxBytes } },
    });
  expect(blockLimitRefusal(limited(from), limited(to)) !== undefined).toBe(isRefused);
});
