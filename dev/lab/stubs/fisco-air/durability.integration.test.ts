import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { encodeCall, precompiled } from "../fisco/abi.js";
import { AirChain, stubCommand, until } from "./testing/chain.js";

const receipt = z.object({ transactionHash: z.string(), blockNumber: z.int() });

test("every acknowledged transaction is in the same block on every node after crashes under load", async () => {
  const chain = await AirChain.create(await stubCommand(), { nodes: 4, sealers: 4, permissions: "off" });
  const all = [0, 1, 2, 3];
  const acknowledged: z.infer<typeof receipt>[] = [];
  let sending = true;
  onTestFinished(() => {
    sending = false;
    return chain.remove();
  });
  await chain.start(...all);
  const content = { to: precompiled(0x100a), data: encodeCall("keccak256Hash(bytes)", "") };
  const senders = all.map(async (node) => {
    while (sending) {
      const answer = await chain.send(node, content).catch(() => sleep(200));
      if (answer) acknowledged.push(receipt.parse(answer.result));
    }
  });
  const progress = () => {
    const target = acknowledged.length + 12;
    return until("transactions are acknowledged", async () => acknowledged.length >= target);
  };

  await progress();
  await chain.kill(0);
  await progress();
  await chain.kill(...all);
  // The node that is behind must not lead the others away from their blocks.
  await chain.start(0, 2, 3);
  await progress();
  await chain.start(1);
  sending = false;
  await Promise.all(senders);

  const height = Math.max(...acknowledged.map(({ blockNumber }) => blockNumber));
  for (const node of all) {
    await until("in sync", async () => Number((await chain.rpc(node, "getBlockNumber")).result) >= height);
    for (const one of acknowledged)
      expect((await chain.rpc(node, "getTransactionReceipt", one.transactionHash)).result).toMatchObject(one);
  }
}, 180_000);
