import { expect, test, vi } from "vitest";
import type { FiscoNodeState } from "../../../src/protocols/fisco/readings.js";
import { RpcError } from "../../../src/protocols/fisco/rpc.js";
import { requireOneChain } from "./fisco.js";
import { type ClientNode, FiscoClient } from "./fisco-client.js";

const receipt = { block: 8, status: 0, output: "0x", events: [] };

test.each([
  { second: "acknowledges it", send: async () => ({ blockNumber: 8, status: 0 }), outcome: "committed" },
  {
    second: "reports a failed execution",
    send: async () => ({ blockNumber: 8, status: 16 }),
    outcome: "invalid",
  },
  {
    second: "already has its receipt",
    send: () => Promise.reject(new RpcError("sendTransaction", { code: 10_000, message: "NonceCheckFail" })),
    outcome: "committed",
  },
])(
  "if the first node is down and the second $second, a transaction is $outcome",
  async ({ send, outcome }) => {
    const down = vi.fn<ClientNode["send"]>().mockRejectedValue(new Error("refused"));
    const up = vi.fn<ClientNode["send"]>(send);
    const nodes = [down, up].map((one, at) => ({
      name: `node${at}`,
      send: one,
      receipt: async () => receipt,
    }));
    const client = new FiscoClient("bank", "run", nodes, {
      version: "3.2.0",
      chainId: "c",
      groupId: "g",
      height: 7,
    });
    await vi.waitFor(() => expect(down).toHaveBeenCalled(), 5000);
    client.stop();
    expect((await client.settled())[0]).toMatchObject({ account: "run-1", outcome });
    expect(up.mock.calls).toContainEqual(down.mock.calls[0]);
  },
);

const node = (name: string, height: number, hash: string) => ({
  name,
  state: async () => ({ height }) as FiscoNodeState,
  blockHash: async () => hash,
});

test.each([
  { other: node("b", 5, "aa"), result: "5" },
  { other: node("b", 4, "aa"), result: "Error: b: is at block 4 of 5" },
  { other: node("b", 5, "bb"), result: "Error: block 5 differs: a aa, b bb" },
])("all nodes must have the same newest block: $result", async ({ other, result }) => {
  expect(await requireOneChain([node("a", 5, "aa"), other], 0).then(String, String)).toBe(result);
});

test("a node that is still synchronising is awaited beyond the deadline", async () => {
  const heights = [3, 4, 5];
  const late = { ...node("b", 0, "aa"), state: async () => ({ height: heights.shift() }) as FiscoNodeState };
  expect(await requireOneChain([node("a", 5, "aa"), late], 0)).toBe(5);
});
