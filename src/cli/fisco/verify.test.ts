import { expect, test } from "vitest";
import type { VerifiedNode } from "../../operations/fisco/load-chain.js";
import { type NodeRpc, RpcError } from "../../protocols/fisco/rpc.js";
import { chainVerdict, compareBlocks } from "./verify.js";

const chain = { version: "3.7.3", chainId: "chain0", groupId: "group0" };

interface Behaviour {
  /** The status of the receipt. */
  readonly status?: number;
  /** The node that never receives the new block. */
  readonly stuck?: number;
  readonly rejects?: true;
  /** The node without peers. */
  readonly isolated?: number;
}

/**
 * Verifies fake nodes. A transaction appends the block `e` to the sender's ledger, and 300 ms later to the others'.
 * @param ledgers one hex digit per block, which its hash repeats; empty for a node that is down
 */
async function verify(ledgers: string[], write?: Behaviour) {
  const senders: number[] = [];
  const nodes = ledgers.map((_, index): VerifiedNode => {
    const last = () => (ledgers[index]?.length ?? 0) - 1;
    const rpc: NodeRpc = {
      systemConfig: async () => "",
      block: () => Promise.reject(new Error("not used")),
      state: async () => ({ height: last(), peers: index === write?.isolated ? [] : ["peer"] }) as never,
      blockHash: async (number) =>
        ledgers[index]?.[number]?.repeat(64) ?? Promise.reject(new Error("no block")),
      async send() {
        if (write?.rejects) throw new RpcError("sendTransaction", { code: 10_001, message: "TxPoolIsFull" });
        senders.push(index);
        const ledger = `${ledgers[index]}e`;
        ledgers[index] = ledger;
        setTimeout(() => {
          for (const [other, own] of ledgers.entries())
            if (own && other !== write?.stuck) ledgers[other] = ledger;
        }, 300);
      },
      receipt: async () => ({ block: last(), status: write?.status ?? 0, output: "", events: [] }),
    };
    const connect = async () => (last() < 0 ? Promise.reject(new Error("connection refused")) : rpc);
    return { name: `node${index}`, agency: "bank", role: "sealer", rpc: connect };
  });
  const report = await compareBlocks(nodes, chain, { deadline: 1, ...(write ? { write: true } : {}) });
  return { ...chainVerdict("prod", report), senders };
}

test.each([
  { ledgers: ["0ab", "0ab"], status: 0, message: "all 2 nodes agree" },
  { ledgers: ["0ab", "0a"], status: 0, message: "HASH OF BLOCK 1" },
  { ledgers: ["0abc", "0af"], status: 1, message: "block 2 has 2 different hashes" },
  { ledgers: ["0ab", ""], status: 2, message: "node1 could not be queried" },
  { ledgers: ["0ab", "0af", ""], status: 1, message: "different hashes; node2 could not be queried" },
  { ledgers: ["", ""], status: 2, message: "node0, node1 could not be queried" },
])("without --write, the ledgers $ledgers give exit status $status", async ({ ledgers, status, message }) => {
  expect(await verify(ledgers)).toMatchObject({
    status,
    text: expect.stringContaining(message),
    senders: [],
  });
});

test("--write sends no transaction to an isolated node", async () => {
  expect(await verify(["0a", "0a"], { isolated: 0 })).toMatchObject({ senders: [1] });
});

test("--write sends one transaction to the highest node and waits until every node has its block", async () => {
  expect(await verify(["0", "0a"], {})).toMatchObject({
    status: 0,
    senders: [1],
    report: { stack: "prod", chain: { group: "group0", block: 2, written: true } },
    text: `group group0 of stack prod
committed a transaction in block 2
AGENCY  NODE   ROLE    HEIGHT  HASH OF BLOCK 2
bank    node0  sealer  2       eeeeeeeeeeeeeeee
bank    node1  sealer  2       eeeeeeeeeeeeeeee
all 2 nodes agree
`,
  });
});

test("a node that does not receive the block before the deadline gives exit status 1", async () => {
  expect(await verify(["0a", "0a"], { stuck: 1 })).toMatchObject({
    status: 1,
    text: expect.stringContaining("block 2 is missing on node1"),
  });
});

test.each([
  { write: { status: 16 }, message: "its receipt in block 2 has status 16" },
  { write: { rejects: true }, message: "sendTransaction: TxPoolIsFull" },
] as const)("a failed transaction is an error: $message", async ({ write, message }) => {
  await expect(verify(["0a"], write)).rejects.toThrow(`the transaction sent to node0 failed: ${message}`);
});
