import { expect, test } from "vitest";
import { notSettled, type ObservedOrdererChannel } from "./settled.js";

const observed = (orderer: string, change: Partial<ObservedOrdererChannel> = {}): ObservedOrdererChannel => ({
  orderer,
  type: "etcdraft",
  state: "maintenance",
  newest: { number: 9, hash: "aa" },
  config: 9,
  ...change,
});
const desired = { type: "etcdraft", state: "maintenance" } as const;

test.each<[string, readonly ObservedOrdererChannel[], string | undefined]>([
  ["all orderers have the same last block", [observed("o1"), observed("o2")], undefined],
  [
    "one orderer is still on Kafka",
    [observed("o1"), observed("o2", { type: "kafka" })],
    "o2 reports the channel as (kafka, in maintenance), expected (etcdraft, in maintenance)",
  ],
  [
    "one orderer is behind",
    [observed("o1"), observed("o2", { newest: { number: 8, hash: "bb" } })],
    "o1 ends with block 9, but o2 ends with block 8",
  ],
  [
    "the last blocks differ",
    [observed("o1"), observed("o2", { newest: { number: 9, hash: "bb" } })],
    "o1 ends with block 9, but o2 ends with a different block of that number",
  ],
  [
    "a block follows the configuration block",
    [observed("o1", { config: 8 }), observed("o2", { config: 8 })],
    "the channel ends with block 9, not with configuration block 8",
  ],
  ["no orderer has the channel", [], "no orderer has the channel"],
])("the maintenance mode check handles the case where %s", (_, channels, reason) => {
  expect(notSettled(channels, desired)).toBe(reason);
});

test("orderers of an open channel may be at different heights", () => {
  const open = { type: "etcdraft", state: "normal" } as const;
  const ahead = observed("o2", { ...open, newest: { number: 12, hash: "cc" } });
  expect(notSettled([observed("o1", open), ahead], open)).toBeUndefined();
  expect(notSettled([observed("o1", open), observed("o2")], open)).toBe(
    "o2 reports the channel as (etcdraft, in maintenance), expected (etcdraft, open)",
  );
});
