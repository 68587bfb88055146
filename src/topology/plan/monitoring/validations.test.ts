import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type LedgerCounters, ValidationComparison, type ValidationCounters } from "./validations.js";

/** The validation code of the only transaction in each block. */
type Ledger = (block: number) => string;

const valid: Ledger = () => "VALID";
const conflicts: Ledger = (block) => (block % 3 === 0 ? "MVCC_READ_CONFLICT" : "VALID");
const except =
  (ledger: Ledger, at: number, code: string): Ledger =>
  (block) =>
    block === at ? code : ledger(block);

/** The counters of a peer that has started at one height, and has stored and applied blocks up to the others. */
function countersOf(ledger: Ledger, start: number, height: number, applied = height): LedgerCounters {
  const codes: Record<string, number> = {};
  for (let block = start; block < applied; block++) codes[ledger(block)] = (codes[ledger(block)] ?? 0) + 1;
  return { height, stored: height - start, applied: applied - start, codes };
}

function compared(...peers: string[]) {
  const comparison = new ValidationComparison([{ name: "one", nodes: peers.map((name) => ({ name })) }]);
  let atMs = 0;
  return {
    comparison,
    /** Adds one scrape of each peer, whose process is identified by the height at its start. */
    scrape(...counters: readonly LedgerCounters[]) {
      for (const [index, one] of counters.entries())
        comparison.add(peers[index] ?? "", {
          process: one.height - one.stored,
          atMs: ++atMs,
          channels: { one },
        });
      return comparison.compare();
    },
  };
}

const idleAt = (height: number) => Array<number>(4).fill(height);
const busy = Array.from({ length: 16 }, (_, index) => 20 + 10 * index);
const differing = [{ ledger: "one", service: "a", other: "b" }];

test.each([
  {
    when: "in the last block of an idle channel",
    heights: [...idleAt(99), ...idleAt(100)],
    code: "INVALID_WRITESET",
  },
  { when: "under load, with a rare code", heights: busy, code: "INVALID_WRITESET" },
  {
    when: "under load that ends, with a frequent code",
    heights: [...idleAt(20), ...busy, ...idleAt(170)],
    code: "VALID",
  },
  { when: "before the first scrape", heights: idleAt(150), code: "INVALID_WRITESET" },
])("a difference $when is found", ({ heights, code }) => {
  const { scrape } = compared("a", "b");
  const found = heights.map((height) =>
    scrape(countersOf(conflicts, 5, height), countersOf(except(conflicts, 99, code), 12, height)),
  );
  expect(found.at(-1)).toEqual(differing);
});

test("a difference is reported until one of the peers restarts", () => {
  const { scrape } = compared("a", "b");
  const forked = except(valid, 9, "MVCC_READ_CONFLICT");
  const both = (start: number) => (height: number) =>
    scrape(countersOf(valid, 0, height), countersOf(forked, start, height));
  expect([...idleAt(10), ...busy].map(both(0)).slice(2)).toEqual(Array(18).fill(differing));
  expect(idleAt(170).flatMap(both(170))).toEqual([]);
});

test("peers that agree are never reported, however they lag, restart or hang, and whenever a scrape reads each counter", async () => {
  const progress = fc.oneof(fc.constant(0), fc.nat(12));
  const step = fc.record({
    // A peer advances before and during a scrape, in half blocks: first it stores a block, then it applies it.
    before: progress,
    during: fc.oneof({ arbitrary: fc.constant(0), weight: 3 }, fc.nat(4)),
    isLate: fc.tuple(fc.boolean(), fc.boolean(), fc.boolean(), fc.boolean()),
    restarts: fc.nat(30).map((one) => one === 30),
    isRepeated: fc.boolean(),
  });
  const history = fc.array(fc.tuple(step, step), { minLength: 20, maxLength: 40 });
  await fc.assert(
    fc.property(history, (steps) => {
      const { comparison } = compared("0", "1");
      const peers = [0, 1].map(() => ({ process: 0, start: 0, halves: 0 }));
      for (const [atMs, both] of steps.entries()) {
        for (const [index, peer] of peers.entries()) {
          const { before, during, isLate, restarts, isRepeated } = both[index === 0 ? 0 : 1];
          if (restarts) {
            const start = Math.ceil(peer.halves / 2);
            Object.assign(peer, { process: atMs + 1, start, halves: 2 * start });
          }
          const [early, late] = [before, during].map((advance) => {
            peer.halves += advance;
            return countersOf(conflicts, peer.start, Math.ceil(peer.halves / 2), Math.floor(peer.halves / 2));
          });
          const fields = ["height", "stored", "applied", "codes"] as const;
          const one = Object.fromEntries(
            fields.map((name, at) => [name, (isLate[at] ? late : early)?.[name]]),
          );
          const scrape = { process: peer.process, atMs, channels: { one } } as unknown as ValidationCounters;
          for (const _ of isRepeated ? "123" : "1") comparison.add(String(index), scrape);
        }
        expect(comparison.compare()).toEqual([]);
      }
    }),
  );
});

test("a malformed report does not hide the difference between two other peers", () => {
  const { comparison, scrape } = compared("a", "b", "c");
  const found = idleAt(10).map((height, atMs) => {
    comparison.add("c", { process: 1, atMs, channels: null } as unknown as ValidationCounters);
    return scrape(countersOf(valid, 0, height), countersOf(except(valid, 9, "BAD_RWSET"), 0, height));
  });
  expect(found.at(-1)).toEqual(differing);
});
