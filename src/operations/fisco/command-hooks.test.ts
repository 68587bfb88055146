import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { storedAction } from "../../../test/support/state/stored.js";
import { fourNodes, settingsOf } from "../../../test/support/topology/fisco/chain.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { emptyStatus, statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { planNetwork } from "../../topology/plan/plan.js";
import type { StackRef } from "../stack/stack-ref.js";
import { fiscoCommandHooks } from "./command-hooks.js";

/** A fake JSON-RPC connection to a node. @param chain one hex digit per block; the hash repeats that digit */
function rpc(chain: string): Duplex {
  return new Duplex({
    read() {},
    write(chunk: Buffer, _encoding, done) {
      // node:http ends a request body with an empty write.
      if (chunk.length === 0) return done();
      const { method, params } = JSON.parse(String(chunk).split("\r\n\r\n")[1] ?? "");
      const results: Record<string, unknown> = {
        getClientVersion: { "FISCO-BCOS Version": "2.9.1", "Supported Version": "2.9.1" },
        getBlockNumber: `0x${chain.length - 1}`,
        getPbftView: "0x1",
        getSyncStatus: { nodeId: "a".repeat(128), genesisHash: "0".repeat(64), blockNumber: 0 },
        getBlockHashByNumber: `0x${chain[Number(params[1])]?.repeat(64)}`,
      };
      this.push(
        `HTTP/1.0 200 OK\r\n\r\n${JSON.stringify({ id: 1, jsonrpc: "2.0", result: results[method] ?? [] })}`,
      );
      this.push(null);
      done();
    },
  });
}

test("status reports a node with a different block hash, but not a lagging node", async () => {
  const plan = planNetwork(settingsOf(fourNodes), { stack: "chain" });
  const chains = ["0abc", "0a", "0af", "0abc"];
  const runtime: Runtime = {
    async to() {
      const chain = chains.shift() ?? "";
      return { dial: async () => rpc(chain) } as unknown as ServiceHandle;
    },
  };
  expect(
    await fiscoCommandHooks.inspection.examine({
      stackRef: {} as StackRef,
      plan,
      services: plan.services,
      status: Promise.resolve(emptyStatus),
      runtime,
      open: async () => undefined,
    }),
  ).toMatchObject([
    {
      alarm: "ledger-fork",
      message: expect.stringContaining("block 2 has hash ffffffffffff, but bbbbbbbbbbbb"),
    },
  ]);
});

test.each([
  { rotatedKeys: undefined, refused: ["Set fisco.rotatedKeys.node1 to 3"] },
  { rotatedKeys: { node1: 2 }, refused: ["Set fisco.rotatedKeys.node1 to 3"] },
  { rotatedKeys: { node1: 3 }, refused: [] },
])("after two rotations, a restore with $rotatedKeys is refused for $refused", ({ rotatedKeys, refused }) => {
  const state = {
    deployment: {
      resources: [
        storedAction("fisco:ConsensusMembership", {
          revision: 1,
          chain: { version: "3.16.4" },
          rotatedKeys: { node1: 3 },
        }),
      ],
    },
  };
  const plan = { networks: { fisco: { rotatedKeys } } } as unknown as Plan;
  expect(fiscoCommandHooks.backup.undoneByRestore?.(plan, statusIn(state))).toEqual(
    refused.map((text) => expect.stringContaining(text)),
  );
});
