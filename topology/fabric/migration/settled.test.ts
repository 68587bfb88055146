import { expect, test } from "vitest";
import { type ChannelSeen, notSettled } from "./settled.js";

const seen = (orderer: string, change: Partial<ChannelSeen> = {}): ChannelSeen => ({
  orderer,
  type: "etcdraft",
  state: "maintenance",
  newest: { number: 9, hash: "aa" },
  config: 9,
  ...change,
});
const wanted = { type: "etcdraft", state: "maintenance" } as const;

test.each<[string, readonly ChannelSeen[], string | undefined]>([
  ["all orderers have the same last block", [seen("o1"), seen("o2")], undefined],
  [
    "one orderer is still on Kafka",
    [seen("o1"), seen("o2", { type: "kafka" })],
    "o2 has it on kafka, in maintenance, not on etcdraft, in maintenance",
  ],
  [
    "one orderer is behind",
    [seen("o1"), seen("o2", { newest: { number: 8, hash: "bb" } })],
    "o1 ends with block 9, o2 with 8",
  ],
  [
    "the last blocks differ",
    [seen("o1"), seen("o2", { newest: { number: 9, hash: "bb" } })],
    "o1 ends with block 9, o2 with another one",
  ],
  [
    "a block follows the configuration block",
    [seen("o1", { config: 8 }), seen("o2", { config: 8 })],
    "it ends with block 9, after its configuration in block 8",
  ],
  ["no orderer has the channel", [], "no orderer has it"],
])("in maintenance: %s", (_, channels, reason) => {
  expect(notSettled(channels, wanted)).toBe(reason);
});

test("orderers of an open channel may be at different heights", () => {
  const open = { type: "etcdraft", state: "normal" } as const;
  const ahead = seen("o2", { ...open, newest: { number: 12, hash: "cc" } });
  expect(notSettled([seen("o1", open), ahead], open)).toBeUndefined();
  expect(notSettled([seen("o1", open), seen("o2")], open)).toBe(
    "o2 has it on etcdraft, in maintenance, not on etcdraft, open",
  );
});
