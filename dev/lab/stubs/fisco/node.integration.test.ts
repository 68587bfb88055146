import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { writeChain } from "../testing/chain.js";
import { encodeCall, precompiled, Values } from "./abi.js";
import { ChannelClient, ReceiptTimeout } from "./channel-client.js";
import { cnsAddress, encodeInsert } from "./cns.js";
import { type RunningNode, readNode, startNode } from "./node.js";

const running: RunningNode[] = [];
afterEach(() => {
  for (const node of running.splice(0)) node.stop();
});

const folder = () => mkdtempSync(join(tmpdir(), "stub-fisco-"));

async function start(node: { readonly folder: string }): Promise<RunningNode> {
  const started = await startNode(node.folder, readNode(node.folder, "config.ini", new Date()), "at once");
  running.push(started);
  return started;
}

function credentials(sdk: string) {
  const read = (name: string) => readFileSync(join(sdk, name), "utf8");
  return { key: read("sdk.key"), certificate: read("sdk.crt"), authority: read("ca.crt") };
}

async function until(what: string, holds: () => boolean, seconds = 15): Promise<void> {
  const deadline = Date.now() + seconds * 1000;
  while (!holds()) {
    if (Date.now() > deadline) throw new Error(`timed out after ${seconds} s: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

test.each(["rsa", "ec"] as const)(
  "two connected nodes reach consensus and both commit an SDK transaction (%s channel)",
  async (kind) => {
    const chain = await writeChain(folder(), [[], [0]], kind);
    const one = await start(chain.nodes[0] ?? never());
    const two = await start(chain.nodes[1] ?? never());
    await until("connected", () => one.chain.sessions().length === 1 && two.chain.sessions().length === 1);
    const view = one.chain.group.view;
    await until("the view increases", () => one.chain.group.view > view + 1);
    const peer = `127.0.0.1:${chain.nodes[0]?.ports.channel}`;
    const client = await ChannelClient.open(peer, credentials(chain.sdk), 1);
    const deployed = await client.send({ to: "", data: "0x00" }, 10);
    expect(deployed.status).toBe("0x0");
    const data = encodeInsert({
      name: "HelloWorld",
      version: "1.0",
      address: deployed.contractAddress,
      abi: "[]",
    });
    await client.send({ to: cnsAddress, data }, 10);
    expect(await client.names("HelloWorld")).toEqual([
      { name: "HelloWorld", version: "1.0", address: deployed.contractAddress, abi: "[]" },
    ]);
    await until("both nodes have the block", () => two.chain.ledger.tip.number === 2);
    expect(two.chain.ledger.tip).toEqual(one.chain.ledger.tip);
    client.close();
    const logs = join(chain.nodes[0]?.folder ?? "", "log");
    // A new file starts every hour.
    const files = readdirSync(logs);
    expect(files[0]).toMatch(/^log_\d{10}\.\d{2}\.log$/);
    const log = files.map((file) => readFileSync(join(logs, file), "utf8")).join("");
    expect(log).toMatch(
      /^info\|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}\|\[P2P\]\[Service\] heartBeat,connected count=\d$/m,
    );
    expect(log).toContain("++++++++++++++++ Generating seal on,blkNum=1,tx=0,nodeIdx=");
    expect(log).toContain("^^^^^^^^Report,num=2,");
  },
);

test("with one of two nodes down, the view does not advance and a transaction gets no receipt", async () => {
  const chain = await writeChain(folder(), [[], [0]]);
  const node = await start(chain.nodes[0] ?? never());
  const client = await ChannelClient.open(
    `127.0.0.1:${chain.nodes[0]?.ports.channel}`,
    credentials(chain.sdk),
    1,
  );
  await expect(client.send({ to: "", data: "0x00" }, 3)).rejects.toThrow(ReceiptTimeout);
  expect(node.chain.group.view).toBe(1);
  expect(await client.rpc("getBlockNumber", [])).toBe("0x0");
  client.close();
});

test("an SDK certificate from another agency is rejected", async () => {
  const chain = await writeChain(folder(), [[]], "ec");
  await start(chain.nodes[0] ?? never());
  await expect(
    ChannelClient.open(`127.0.0.1:${chain.nodes[0]?.ports.channel}`, credentials(chain.foreignSdk), 1),
  ).rejects.toThrow(/the node closed the channel|disconnected before secure TLS/);
});

test("the RSA channel rejects an SDK certificate with CA:FALSE, like a real node", async () => {
  const chain = await writeChain(folder(), [[]]);
  const node = chain.nodes[0] ?? never();
  await start(node);
  await expect(
    ChannelClient.open(`127.0.0.1:${node.ports.channel}`, credentials(chain.leafSdk), 1),
  ).rejects.toThrow(/the node closed the channel|disconnected before secure TLS/);
  const logs = join(node.folder, "log");
  const text = readdirSync(logs).map((file) => readFileSync(join(logs, file), "utf8"));
  expect(text.join("")).toContain("expecting an ec key");
});

test("a node that was down catches up, and its data survives a restart", async () => {
  const chain = await writeChain(folder(), [[], [0], [0, 1], [0, 1, 2]]);
  const three = await Promise.all(chain.nodes.slice(0, 3).map(start));
  await until("three are connected", () => three.every((node) => node.chain.sessions().length === 2));
  const client = await ChannelClient.open(
    `127.0.0.1:${chain.nodes[1]?.ports.channel}`,
    credentials(chain.sdk),
    1,
  );
  await client.send({ to: "", data: "0x00" }, 10);
  client.close();
  const late = await start(chain.nodes[3] ?? never());
  await until("the late node has the block", () => late.chain.ledger.tip.number === 1);
  for (const node of running.splice(0)) node.stop();
  const again = await start(chain.nodes[3] ?? never());
  expect(again.chain.ledger.tip.number).toBe(1);
});

test("a node that the genesis file does not list answers group requests only while it is registered", async () => {
  const chain = await writeChain(folder(), [[], [0]], "rsa", 1);
  const first = chain.nodes[0] ?? never();
  const second = chain.nodes[1] ?? never();
  const sealer = await start(first);
  const joiner = await start(second);
  const open = ({ ports }: typeof first) =>
    ChannelClient.open(`127.0.0.1:${ports.channel}`, credentials(chain.sdk), 1);
  const client = await open(first);
  const late = await open(second);
  const change = async (method: string, id: string) => {
    const { output } = await client.send(
      { to: precompiled(0x1003), data: encodeCall(`${method}(string)`, id) },
      10,
    );
    return new Values(output).number(0);
  };
  const inSync = () => until("in sync", () => joiner.chain.ledger.tip.hash === sealer.chain.ledger.tip.hash);
  const refusal = "Don't send request to this node who doesn't belong to the group (-40009)";

  await expect(late.rpc("getBlockNumber", [])).rejects.toThrow(refusal);
  expect(await late.rpc("getNodeInfo", [])).toMatchObject({
    NodeID: second.id,
    Agency: "agencyA",
    Node: "node1",
  });
  expect([
    await change("remove", first.id),
    await change("addObserver", "ab"),
    await change("remove", second.id),
  ]).toEqual([-51101, -51100, 0]);
  expect(await late.rpc("getPeers", [])).toMatchObject([{ NodeID: first.id }]);
  expect(joiner.chain.ledger.tip.number).toBe(0);

  expect(await change("addObserver", second.id)).toBe(1);
  await inSync();
  expect(await late.rpc("getObserverList", [])).toEqual([second.id]);
  expect(await change("addSealer", second.id)).toBe(1);
  await inSync();
  expect(await late.rpc("getSealerList", [])).toEqual([first.id, second.id].sort());
  expect(
    await late.send({ to: precompiled(0x5006), data: encodeCall("keccak256Hash(bytes)", "") }, 10),
  ).toMatchObject({
    status: "0x0",
    output: "0xc5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470",
  });

  expect(await change("remove", second.id)).toBe(1);
  await inSync();
  await expect(late.rpc("getSyncStatus", [])).rejects.toThrow(refusal);
  client.close();
  late.close();
});

test("two nodes that dial each other simultaneously lose both sessions (WeFe deployment manual, 7.4)", async () => {
  const chain = await writeChain(folder(), [[1], [0]]);
  // Real timers may fire a millisecond apart. Then one node connects first, and there is no collision.
  vi.useFakeTimers({ toFake: ["setTimeout", "Date"] });
  const nodes = await Promise.all(
    chain.nodes.map(async (node) => {
      const files = readNode(node.folder, "config.ini", new Date());
      const started = await startNode(node.folder, files, "together");
      running.push(started);
      return started;
    }),
  );
  vi.runOnlyPendingTimers().useRealTimers();
  const logOf = ({ folder }: { readonly folder: string }) =>
    readdirSync(join(folder, "log"))
      .map((file) => readFileSync(join(folder, "log", file), "utf8"))
      .join("");
  await until("each has dropped a second session and lost the first", () =>
    chain.nodes.map(logOf).every((log) => log.includes("DuplicatePeer") && log.includes("errorCode=3")),
  );
  expect(nodes.map((node) => node.chain.sessions().length)).toEqual([0, 0]);
});

function never(): never {
  throw new Error("no such node");
}
