import { expect, test, vi } from "vitest";
import { StateCache } from "../../operations/stack/state-cache.js";
import type { BlockSource } from "../../protocols/ledger.js";
import { stackSource } from "./source.js";

vi.mock("../../operations/inspect/collect-status.js", () => ({}));
vi.mock("../../operations/stack/state.js", () => ({ withSharedState: (stack: unknown) => stack }));
vi.mock("../../operations/stack/open.js", () => ({ openStack: () => ({ deployed: async () => ({}) }) }));
vi.mock("../networks.js", () => ({
  ledgerReaders: [
    {
      key: "fabric",
      ledgersOf: () => [{ name: "trade" }],
      withBlocks: (_stack: unknown, _options: unknown, work: (source: BlockSource) => unknown) => work(node),
    },
  ],
}));

/** Each block has one transaction, whose ID repeats the block's number. Only that of block 8 is invalid. */
const node: BlockSource = {
  node: "peer0",
  latest: 499,
  read: async (number) => ({
    ledger: "trade",
    number,
    hash: `h${number}`,
    previousHash: `h${number - 1}`,
    transactionCount: 1,
    transactions: [
      {
        index: 0,
        id: String(number).padStart(4, "0").repeat(16),
        status: "",
        isValid: number !== 8,
        summary: "",
        details: {},
      },
    ],
  }),
};
const ledger = "fabric/trade";

test("a link from before the count leads to the invalid transaction that the count has found since", async () => {
  const source = stackSource({} as never);
  const start = async (query: { last: string; only?: "invalid" }) =>
    (await source.window({ ledger, ...query }))?.blocks[0]?.number;
  expect((await source.window({ ledger }))?.olderInvalid).toBe(399);
  expect(await start({ last: "399", only: "invalid" })).toBe(399);

  await expect.poll(() => source.totals({ ledger })).toMatchObject({ blocks: 500, invalid: 1 });
  expect(await start({ last: "399", only: "invalid" })).toBe(8);
  expect(await start({ last: "8", only: "invalid" })).toBe(8);
  expect(await start({ last: "7", only: "invalid" })).toBe(7);
  expect(await start({ last: "399" })).toBe(399);
});

test("the short ID of a list finds its transaction", async () => {
  const source = stackSource({} as never);
  await source.window({ ledger });
  expect(await source.search({ id: "0450045004500450…" })).toEqual({ ledger, block: 450, index: 0 });
  await expect(source.search({ id: "0001000100010001" })).rejects.toThrow("Enter all 64 digits");
});

test("the dashboard does not keep the state that its command started with", async () => {
  const cache = new StateCache();
  await cache.read("decrypted", async () => ({}));
  stackSource({ cache } as never);
  expect(await cache.read("decrypted", async () => ({ deployment: {} }))).toEqual({ deployment: {} });
});
