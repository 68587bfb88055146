import { beforeEach, expect, test, vi } from "vitest";
import { fiscoPrepare, type PrepareSpec } from "../../src/actions/fisco/prepare.js";
import * as sealer from "../../src/actions/fisco/sealer.js";
import * as startCheck from "../../src/actions/fisco/start-check.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import type { FiscoNodeState } from "../../src/protocols/fisco/readings.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import * as docker from "../../src/runtime/docker/runtime.js";
import type { Connection } from "../../src/runtime/ssh/index.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { settingsOf } from "../support/topology/stack.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";
import { succeeded } from "./support/storage.js";

const names = ["node0", "node1", "node2", "node3"];
const start = `service start ${names.join(" ")}`;
const nodeIn = (text: string) => /dev-(node\d)/.exec(text)?.[1] ?? "";

let stack: FakeStack;
/** The height in each node's volume. A node without an entry does not respond. */
let heights: Record<string, number>;
/** The temporary containers, by node. */
let temporary: Map<string, "isolated" | "connected">;
/** Whether a connected node receives blocks. */
let synchronizes: boolean;
/** What the nodes report about another owner's node. */
let foreign: Partial<FiscoNodeState>;

function stateOf(name: string): Partial<FiscoNodeState> {
  if (synchronizes && temporary.get(name) === "connected")
    heights[name] = Math.max(...Object.values({ ...heights, ...foreign.peerHeights }));
  const height = heights[name];
  if (height === undefined) throw new Error("connection refused");
  return {
    nodeId: name,
    height,
    sealers: { node0: 1, node1: 1, node2: 1, node3: 1 },
    observers: [],
    ...foreign,
  };
}

const exec: Connection["exec"] = async (_, options) => {
  const script = String(options?.stdin);
  if (script.includes("docker create"))
    temporary.set(nodeIn(script), /\[p2p\]\s+listen_ip=127\.0\.0\.2/.test(script) ? "isolated" : "connected");
  else if (script.includes("docker rm")) temporary.delete(nodeIn(script));
  return succeeded("data");
};

beforeEach(() => {
  stack = new FakeStack(stacks.fisco);
  heights = { node0: 10, node1: 10, node2: 10, node3: 10 };
  temporary = new Map();
  synchronizes = true;
  foreign = {};
  for (const name of names) stack.nodes.get(name).status = "exited";
  vi.mocked(startCheck.prepareStart).mockRestore();
  vi.spyOn(ConnectionPool.prototype, "to").mockResolvedValue({ exec } as Connection);
  const runtime = docker.dockerRuntime(new ConnectionPool());
  vi.spyOn(docker, "dockerRuntime").mockReturnValue({
    async to(service) {
      if (!service.container.endsWith("-start-check")) return runtime.to(service);
      const status = temporary.has(nodeIn(service.container)) ? "running" : "absent";
      return { state: async () => ({ status, restarts: 0 }) } as never;
    },
  });
  vi.spyOn(sealer, "rpcOf").mockImplementation(
    (_, { name }) => ({ state: async () => stateOf(name), blockHash: async () => "ours" }) as never,
  );
});

const announce = (height: number, hash: string) =>
  Object.assign(foreign, {
    observers: ["other"],
    peerHeights: { other: height },
    peerHashes: { other: hash },
  });

test("nodes start only after their temporary containers are removed", async () => {
  stack.effects.before("start node0", () => expect(temporary.size).toBe(0));
  await stack.expectSuccess(start);
  expect(stack.nodes.down()).toEqual([]);
});

test("stale nodes that could form a quorum fetch the newest block before any node starts", async () => {
  heights.node3 = 12;
  await stack.expectSuccess(start);
  expect(heights).toEqual({ node0: 12, node1: 10, node2: 10, node3: 12 });
});

test("the blocks that only another owner has are fetched before any node starts", async () => {
  announce(15, "ours");
  await stack.expectSuccess(start);
  expect(heights).toEqual({ node0: 15, node1: 15, node2: 10, node3: 10 });
});

test.each<[string, string, () => unknown]>([
  ["a ledger cannot be read", "may have newer blocks", () => delete heights.node3],
  [
    "stale nodes do not catch up",
    "did not fetch the blocks up to 12",
    () => Object.assign(heights, { node3: 12 }),
  ],
  [
    "another owner's node is unreachable",
    "is not connected to",
    () => Object.assign(foreign, { observers: ["other"] }),
  ],
  ["another owner stays ahead", "another owner may have blocks", () => announce(11, "ours")],
  ["another owner has another history", "another hash for block 10", () => announce(10, "theirs")],
])("no node starts and no temporary container remains if %s", async (_, reason, arrange) => {
  synchronizes = false;
  arrange();
  await stack.expectRefusal(start, reason);
  expect(temporary.size).toBe(0);
});

test("with the operator's confirmation, an unreachable owner is only a warning", async () => {
  foreign = { observers: ["other"] };
  vi.stubEnv("CONSORTIUM_ACCEPT", "dev:partner-fork");
  expect(await stack.expectSuccess(start)).toContain("warning: node0: is not connected to");
});

test.each<[string, string, (spec: PrepareSpec) => unknown]>([
  ["a ledger cannot be read", "may have newer blocks", () => delete heights.node3],
  ["another owner has another history", "another hash for block 10", () => announce(10, "theirs")],
  ["another operator holds the lease", "ann@laptop", () => Object.assign(stack, { isLeased: true })],
  [
    "it also upgrades them",
    "upgraded one at a time",
    (spec) => Object.assign(spec, { previousVersion: "3.2.0" }),
  ],
  [
    "the image has another version",
    "contains FISCO BCOS 3.7.3",
    ({ chain }) => Object.assign(chain, { version: "3.2.0" }),
  ],
])("an update of stopped nodes is refused if %s", async (_, reason, arrange) => {
  const plan = planNetwork(settingsOf(stacks.fisco), { stack: "dev" });
  const chain = plan.networks.fisco;
  const sealers = plan.quorums[0];
  if (!chain || !sealers) throw new Error("the stack has no chain");
  const quorum = { ...watchedQuorum(plan, sealers), stack: "dev", network: "3f9a" };
  const spec = { chain, membership: { chain, quorum, nodes: [] }, directories: {}, partners: [] };
  stack.quorumState = { volumes: { ledger: "data" } };
  vi.spyOn(ConnectionPool.prototype, "runAsRoot").mockResolvedValue("FISCO BCOS Version : 3.7.3");
  arrange(spec);
  await expect(fiscoPrepare.run(spec, { sources: {} }, undefined, () => [])).rejects.toThrow(reason);
  expect(stack.effects.all).toEqual([]);
});
