import { expect, test, vi } from "vitest";
import * as saved from "../../src/operations/backup/saved-files.js";
import { deletedChannelsIn } from "../../src/topology/fabric/state/status.js";
import { raftChannel } from "../support/protocols/blocks/network.js";
import { storedStatus } from "../support/state/stored.js";
import { deleteChannelExample, unjoinExample } from "./support/examples.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const peer0 = "peer0.org1.example.com";
const peer1 = "peer1.org1.example.com";

test.each([
  { node: "peer1", heights: { trade: 10, audit: 5 }, reason: "audit is not paused on peer1" },
  { node: "peer0", heights: { trade: 10, audit: 4 }, reason: "may hold the last copy" },
])("an unjoin is refused if $node has $heights", async ({ node, heights, reason }) => {
  const stack = new FakeStack(unjoinExample.input);
  unjoinExample.given(stack);
  stack.nodes.get(node).heights = heights;
  await stack.expectRefusal(unjoinExample.line, reason);
});

const privateWrite = { block: 3, id: "1f", collection: "mycc/_implicit_org_Org1MSP" };

test("a rebuild needs no acceptance for private data that the peer itself has lost already", async () => {
  const stack = new FakeStack();
  const rebuild = `recover node ${peer0} --with-data`;
  stack.quorumState = {
    volumes: Object.fromEntries([peer0, peer1].map((name) => [`dev-${name}-ledger`, "data"])),
    stamp: { network: "3f9a", since: "", members: {} },
  };
  stack.gaps.set("peer0", [privateWrite]).set("peer1", [{ ...privateWrite, id: "0a" }, privateWrite]);
  await stack.expectRefusal(rebuild, "may hold the last copy");
  stack.gaps.set("peer1", [privateWrite]);
  stack.nodes.get("peer0").isBroken = true;
  await stack.expectRefusal(rebuild, "may hold the last copy");
  stack.nodes.get("peer0").isBroken = false;
  await stack.expectSuccess(rebuild);
});

test("an unjoin is refused if the other peer has the height, but not the private data", async () => {
  const stack = new FakeStack(unjoinExample.input);
  unjoinExample.given(stack);
  for (const peer of ["peer0", "peer1"]) stack.gaps.set(peer, [privateWrite]);
  await stack.expectRefusal(unjoinExample.line, "may hold the last copy");
  await stack.expectSuccess(`${unjoinExample.line} --accept data-loss`);
});

async function withLostPeer(...channels: string[]): Promise<FakeStack> {
  const stack = new FakeStack();
  await stack.expectSuccess("backup create");
  stack.storage.contents.delete("peer1");
  const paths = channels.map((channel) => `/0/ledgersData/chains/chains/${channel}/blockfile_000000`);
  vi.spyOn(saved, "savedFiles").mockResolvedValue({ paths } as never);
  return stack;
}

test("a peer gets its sibling's snapshot, also when the restore is continued", async () => {
  const stack = await withLostPeer("trade", "audit");
  stack.effects.fail("download peer1");
  const { report } = await stack.run(`backup restore latest ${peer1} --from ${peer0} --json`);
  await stack.expectSuccess(String(report.next[0]).replace("npx consortium ", ""));
  expect(stack.storage.contents.get("peer1")).toBe("stopped peer0");
});

test.each([
  { from: peer0, reason: `its backup has payroll, which ${peer1} must not get` },
  { from: "orderer0.example.com", reason: "private data must stay with Org1" },
])("a peer is not seeded if $reason", async ({ from, reason }) => {
  const stack = await withLostPeer("trade", "payroll");
  await stack.expectRefusal(`backup restore latest ${peer1} --from ${from}`, reason);
});

test.each([
  { channel: "trade", reason: "trade is in use" },
  { channel: "typo", reason: "no node has a channel typo" },
  { channel: "*", reason: "is not a channel name" },
  { input: stacks.kafka, reason: "cannot delete a channel on Kafka" },
  { members: raftChannel, reason: "members of other owners (Org5MSP)" },
  { down: "orderer1", reason: "the ledgers of orderer1.example.com cannot be read" },
])("a channel is not deleted: $reason", async ({ channel = "old", input, members, down, reason }) => {
  const stack = new FakeStack(input);
  deleteChannelExample.given(stack, members);
  if (down) stack.nodes.get(down).status = "absent";
  await stack.expectRefusal(`channel delete ${channel}`, reason);
});

test("a deletion removes the records of that channel only", async () => {
  const stack = new FakeStack();
  deleteChannelExample.given(stack);
  await stack.expectSuccess(deleteChannelExample.line);
  expect(stack.resources.flatMap(({ urn }) => /Stash::(.*)/.exec(urn)?.[1] ?? [])).toEqual([
    "old-channel-status",
    "older-channel-status",
  ]);
  expect(deletedChannelsIn(storedStatus(stack.resources))).toEqual(["old"]);
});

test.each([
  { flag: "", isSaved: false },
  { flag: " --accept outage", isSaved: true },
])("backup create$flag saves the last running peer: $isSaved", async ({ flag, isSaved }) => {
  const stack = new FakeStack();
  stack.nodes.get("peer1").status = "absent";
  const { status, output } = await stack.run(`backup create${flag}`);
  expect(output.includes("pass --accept outage")).toBe(!isSaved);
  expect(stack.storage.snapshots.some(({ source }) => source === "stopped peer0")).toBe(isSaved);
  expect([status, stack.nodes.down()]).toEqual([3, ["peer1"]]);
});

test.each(["backup create", "channel delete old", `recover node ${peer0}`])(
  "%s is refused after a failed move",
  async (line) => {
    const stack = new FakeStack();
    const server = { name: "p1" };
    stack.storeStep("gate:Ready", {
      quorum: {
        name: "peers-Org1",
        members: [{ name: peer0, server, volumes: [`dev-${peer0}-ledger-1822d2db`] }],
      },
    });
    await stack.expectRefusal(line, "is not in its new dataDirectory yet");
    await stack.expectRefusal(`recover node ${peer0} --accept pending-changes`, "still uses its old volume");
    await stack.expectSuccess(`service restart ${peer0}`);
  },
);

test("an orderer is not rebuilt while it votes in a channel that the stack file no longer has", async () => {
  const stack = new FakeStack();
  stack.nodes.get("orderer0").heights.old = 5;
  await stack.expectRefusal("recover node orderer1.example.com --with-data", "would not rejoin old");
});

test("latest is refused if a partial backup has a newer snapshot of the sibling", async () => {
  const stack = await withLostPeer("trade", "audit");
  vi.advanceTimersByTime(60_000);
  stack.storage.junk.add("peer1");
  vi.mocked(saved.savedFiles).mockRestore();
  expect((await stack.run("backup create")).status).toBe(3);
  await stack.expectRefusal(`backup restore latest ${peer1} --from ${peer0}`, "latest is ambiguous");
});
