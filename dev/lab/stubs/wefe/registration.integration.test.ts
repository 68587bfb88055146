import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { serverOf } from "../../../../src/actions/gates/member.js";
import { waitForService } from "../../../../src/actions/gates/probe-service.js";
import type { ServiceHandle } from "../../../../src/runtime/runtime.js";
import { wavesOf } from "../../../../src/topology/health/waves.js";
import { explainExitLog } from "../../../../src/topology/networks.js";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import { cnsAddress, encodeInsert } from "../fisco/cns.js";
import { readNode, startNode } from "../fisco/node.js";
import { writeChain } from "../testing/chain.js";
import { openChain } from "./probes.js";
import { registerNode, syncNextBlock, type UnionClients, type UnionDatabase } from "./registration.js";

/** A database in memory, with one document per collection. */
function emptyDatabase(): UnionDatabase {
  const documents = new Map<string, Record<string, unknown>>();
  return {
    collection: (name) => ({
      async findOne(filter) {
        const found = documents.get(name);
        return found && Object.entries(filter).every(([key, value]) => found[key] === value) ? found : null;
      },
      replaceOne: async (_, document) => documents.set(name, document),
    }),
  };
}

/** Starts a chain and deploys one contract, which takes blocks 1 and 2. */
async function newUnion(): Promise<UnionClients & { readonly lines: string[] }> {
  const { nodes, sdk } = await writeChain(mkdtempSync(join(tmpdir(), "stub-wefe-")), [[]]);
  const [first] = nodes;
  if (!first) throw new Error("the chain has no node");
  const node = await startNode(first.folder, readNode(first.folder, "config.ini", new Date()), "at once");
  onTestFinished(() => node.stop());
  const chain = await openChain(`127.0.0.1:${first.ports.channel}`, sdk, 1, []);
  onTestFinished(() => chain.close());
  const name = "UnionNodeContract";
  const { contractAddress: address } = await chain.send({ to: "", data: "0x00" }, 10);
  const data = encodeInsert({ name, version: "1", address, abi: "[]" });
  await chain.send({ to: cnsAddress, data }, 10);
  const lines: string[] = [];
  return { chain, database: emptyDatabase(), lines, log: (_, text) => void lines.push(text) };
}

test("a restarted union service exits with a known reason until data-sync has copied its registration", async () => {
  const union = await newUnion();
  await registerNode(union, 10);
  for (const _block of [0, 1, 2]) await syncNextBlock(union, 1, 0);
  const exit = await registerNode(union, 10).catch(String);
  expect(exit).toContain("data already exists");
  expect(explainExitLog(String(exit))).toContain("wefe-blockchain-data-sync");
  await syncNextBlock(union, 1, 0);
  await registerNode(union, 10);
});

test("with the planned start order and checks, the union service can restart right after its first start", async () => {
  const union = await newUnion();
  const { plan } = await planOf(wefeStack());
  let syncing = true;
  const startDataSync = async () => {
    void (async () => {
      while (syncing) await syncNextBlock(union, 1, 3000);
    })().catch(() => undefined);
  };
  onTestFinished(() => {
    syncing = false;
  });
  const start: Record<string, () => Promise<void>> = {
    "union-wefe-blockchain-data-sync": startDataSync,
    async "union-wefe-union-service"() {
      await registerNode(union, 10);
      // Longer than data-sync's pause, and much shorter than the start of a JVM.
      await new Promise((resolve) => setTimeout(resolve, 1500));
      await registerNode(union, 10);
    },
  };
  const handle: Partial<ServiceHandle> = {
    state: async () => ({ status: "running", restarts: 0, startedAt: new Date().toISOString() }),
    searchLog: async (words) => union.lines.filter((line) => line.includes(words)).join("\n"),
  };
  const chosen = plan.services.filter(({ name }) => name in start);
  for (const { services } of wavesOf(plan, chosen)) {
    await Promise.all(services.map(({ name }) => start[name]?.()));
    for (const service of services) {
      // No service listens on a port here.
      const checks = (service.ready ?? []).filter((check) => !("port" in check));
      await waitForService(
        { ...service, server: serverOf(plan, service), checks, deadlineSeconds: 20 },
        { to: async () => handle as ServiceHandle },
      );
    }
  }
  expect(union.lines.filter((line) => line.includes("insert transaction: success"))).toHaveLength(1);
});
