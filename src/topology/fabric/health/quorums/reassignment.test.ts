import * as fc from "fast-check";
import { expect, test } from "vitest";
import { nextReassignment } from "./reassignment.js";

/** Returns brokers 1, 2, … with one letter per broker as its zone. */
const brokersIn = (zones: string) => [...zones].map((zone, index) => ({ id: index + 1, zone }));
const partitionsOn = (all: readonly (readonly number[])[]) =>
  all.map((replicas, index) => ({ topic: `t${index}`, partition: 0, replicas }));

test.each([
  {
    title: "a new broker takes a follower replica from the most loaded broker",
    zones: "abcde",
    on: "123 214",
    move: "t0 153",
  },
  {
    title: "a reassigned partition still spans all its zones",
    zones: "abcca",
    on: "123 214",
    move: "t1 254",
  },
  {
    title: "of two empty brokers, the one with the higher id is filled first",
    zones: "abcde",
    on: "123 123",
    move: "t0 153",
  },
  { title: "a difference of one replica causes no move", zones: "abcde", on: "123 145", move: undefined },
  {
    title: "no move reduces the number of zones that a partition spans",
    zones: "abcbcb",
    on: "123 145",
    move: undefined,
  },
])("$title", ({ zones, on, move }) => {
  const next = nextReassignment(
    brokersIn(zones),
    partitionsOn(on.split(" ").map((ids) => [...ids].map(Number))),
  );
  expect(next && `${next.topic} ${next.replicas.join("")}`).toBe(move);
});

test("repeated moves balance the brokers and keep three replicas per partition", async () => {
  const copies = fc.shuffledSubarray([1, 2, 3, 4], { minLength: 3, maxLength: 3 });
  const brokers = brokersIn("abcdef");
  await fc.assert(
    fc.property(fc.array(copies, { maxLength: 12 }), (placed) => {
      let partitions = partitionsOn(placed);
      for (let moves = 0; moves < placed.length * 3; moves += 1) {
        const next = nextReassignment(brokers, partitions);
        partitions = partitions.map((one) => (one.topic === next?.topic ? next : one));
      }
      expect(nextReassignment(brokers, partitions)).toBeUndefined();
      const shares = brokers.map(
        ({ id }) => partitions.filter(({ replicas }) => replicas.includes(id)).length,
      );
      expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
      for (const { replicas } of partitions) expect(new Set(replicas).size).toBe(3);
    }),
  );
});
