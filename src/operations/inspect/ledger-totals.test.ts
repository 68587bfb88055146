import { expect, test } from "vitest";
import type { BlockSource, DescribedBlock } from "../../protocols/ledger.js";
import { LedgerCount } from "./ledger-totals.js";

/** Block 0 has no sender, and every fifth block an invalid transaction. */
const nodeWith = (latest: number, { node = "peer0", history = "a", senders = 2 } = {}): BlockSource => ({
  node,
  latest,
  read: async (number) =>
    number > latest
      ? undefined
      : ({
          number,
          hash: `${history}${number}`,
          transactions: [
            { sender: number === 0 ? undefined : `Org${number % senders}`, isValid: number % 5 !== 4 },
          ],
        } as unknown as DescribedBlock),
});

async function counted(...sources: BlockSource[]): Promise<LedgerCount> {
  const count = new LedgerCount();
  for (const source of sources) await count.advance(source, new AbortController().signal);
  return count;
}

test.each([
  { given: "a whole ledger", sources: [nodeWith(9)] },
  { given: "a ledger that grows", sources: [nodeWith(2), nodeWith(9), nodeWith(9)] },
  { given: "a ledger after a node that is behind", sources: [nodeWith(9), nodeWith(3, { node: "peer1" })] },
  { given: "a ledger that was restored to fewer blocks", sources: [nodeWith(30), nodeWith(9)] },
  { given: "another history", sources: [nodeWith(5, { senders: 7 }), nodeWith(9, { history: "b" })] },
])("each transaction of $given is counted once", async ({ sources }) => {
  expect((await counted(...sources)).totals).toEqual({
    blocks: 10,
    height: 10,
    transactions: 10,
    invalid: 2,
    withoutSender: 1,
    senders: [
      ["Org1", 5],
      ["Org0", 4],
    ],
  });
});

test("a count that is ended early reports its progress", async () => {
  const count = new LedgerCount();
  expect(await count.advance(nodeWith(9), AbortSignal.abort())).toBe(false);
  expect(count.totals).toMatchObject({ blocks: 0, height: 10 });
});

test("a million accounts do not fill the memory", async () => {
  const { totals } = await counted(nodeWith(2000, { senders: 1e6 }));
  expect([totals.transactions, totals.senders.length]).toEqual([2001, 1000]);
});

test.each([
  { before: 10, found: 9 },
  { before: 9, found: 4 },
  { before: 4, found: undefined },
  { before: 50, found: 49 },
])("with 10 counted blocks, block $found is the last before $before that may be invalid", async (row) => {
  expect((await counted(nodeWith(9))).invalidBefore(row.before)).toBe(row.found);
});
