import { expect, test } from "vitest";
import { type NodeRpc, RpcError } from "../../protocols/fisco/rpc.js";
import { hashCall } from "../../protocols/fisco/transactions.js";
import { submit } from "./submit.js";

const chain = { version: "3.16.4", chainId: "chain0", groupId: "group0" };
const refusal = (code: number, message: string) => new RpcError("sendTransaction", { code, message });

test.each([
  { error: new Error("socket hang up"), result: "block 7" },
  { error: refusal(10_000, "NonceCheckFail"), result: "block 7" },
  { error: refusal(10_008, "InvalidSignature"), result: "sendTransaction: InvalidSignature (10008)" },
])("after $error.message, a submission ends with $result", async ({ error, result }) => {
  const node = {
    state: async () => ({ height: 6 }),
    send: () => Promise.reject(error),
    receipt: async () => ({ block: 7 }),
  } as unknown as NodeRpc;
  const outcome = submit(node, chain, hashCall(chain, "text")).then(
    ({ block }) => `block ${block}`,
    ({ message }: Error) => message,
  );
  expect(await outcome).toBe(result);
});
