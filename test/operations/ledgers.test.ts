import { expect, test, vi } from "vitest";
import * as catalog from "../../src/operations/backup/catalog.js";
import { unjoinExample } from "./support/examples.js";
import { FakeStack } from "./support/stack.js";

const [peer0, peer1] = ["peer0.org1.example.com", "peer1.org1.example.com"];

test.each([
  { node: "peer1", heights: { trade: 10, audit: 5 }, reason: "audit is not paused on peer1" },
  { node: "peer0", heights: { trade: 10, audit: 4 }, reason: "may hold the only copy" },
])("an unjoin is refused if $node has $heights", async ({ node, heights, reason }) => {
  const stack = new FakeStack(unjoinExample.input);
  unjoinExample.given(stack);
  stack.nodes.get(node).heights = heights;
  await stack.expectRefusal(unjoinExample.line, reason);
});

async function withLostPeer(...saved: string[]): Promise<FakeStack> {
  const stack = new FakeStack();
  await stack.expectSuccess("backup create");
  stack.storage.contents.delete("peer1");
  const paths = saved.map((channel) => `/0/ledgersData/chains/chains/${channel}/blockfile_000000`);
  vi.spyOn(catalog, "savedFiles").mockResolvedValue({ paths } as never);
  return stack;
}

test("a peer gets its sibling's snapshot, also when the restore is continued", async () => {
  const stack = await withLostPeer("trade", "audit");
  stack.effects.fail("download peer1");
  const { report } = await stack.run(`restore latest ${peer1} --from ${peer0} --json`);
  await stack.expectSuccess(String(report.next[0]).replace("npx consortium ", ""));
  expect(stack.storage.contents.get("peer1")).toBe("stopped peer0");
});

test.each([
  { from: peer0, reason: `its backup has payroll, which ${peer1} must not get` },
  { from: "orderer0.example.com", reason: "private data must stay with Org1" },
])("a peer is not seeded if $reason", async ({ from, reason }) => {
  const stack = await withLostPeer("trade", "payroll");
  await stack.expectRefusal(`restore latest ${peer1} --from ${from}`, reason);
});
