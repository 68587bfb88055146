import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { madeProgress } from "../../protocols/fisco/readings.js";
import { dockerSocket } from "../../runtime/docker/container.js";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Connection } from "../../runtime/ssh/index.js";
import type { SealerHealth } from "../../topology/fisco/health/quorum/consensus.js";
import { observe } from "../gates/observe.js";
import type { GateMember } from "../specs.js";

const idOf = (letter: string) => letter.repeat(128);
const sealers = ["a", "b", "c", "d"].map(idOf);

/** The state of node `a` at one probe: its container status, and its JSON-RPC values if it responds. */
interface NodeState {
  readonly status?: "running" | "exited";
  readonly message?: { readonly height: number; readonly view: number; readonly peers?: readonly string[] };
}

function result(
  method: string,
  { height, view, peers = sealers.slice(1) }: NodeState["message"] & {},
): unknown {
  const hex = (value: number) => `0x${value.toString(16)}`;
  switch (method) {
    case "getClientVersion":
      return { "FISCO-BCOS Version": "2.9.1", "Supported Version": "2.9.1" };
    case "getBlockNumber":
      return hex(height);
    case "getPbftView":
      return hex(view);
    case "getSealerList":
      return sealers;
    case "getObserverList":
      return [];
    case "getPeers":
      return peers.map((NodeID) => ({ NodeID }));
    default:
      return { nodeId: idOf("a"), genesisHash: "0".repeat(64), blockNumber: height };
  }
}

/** Returns a connection that serves one HTTP request. */
function httpConnection(response: (request: string) => unknown): Duplex {
  return new Duplex({
    read() {},
    write(chunk: Buffer, _encoding, done) {
      // node:http ends a request body with an empty write.
      if (chunk.length === 0) return done();
      this.push(`HTTP/1.0 200 OK\r\n\r\n${JSON.stringify(response(chunk.toString()))}`);
      this.push(null);
      done();
    },
  });
}

/** Returns a connection to a server whose Docker and node report the given state. */
function fakeConnection({ status = "running", message }: NodeState): Connection {
  const state = { Status: status, ExitCode: 0, Running: status === "running" };
  return {
    connectUnix: async (path: string) => {
      expect(path).toBe(dockerSocket);
      return httpConnection(() => ({ State: state, RestartCount: 0, Config: { Labels: null } }));
    },
    connectTcp: async () => {
      if (!message) throw new Error("connection refused");
      return httpConnection((request) => {
        const { method } = JSON.parse(request.slice(request.indexOf("\r\n\r\n"))) as { method: string };
        return { id: 1, jsonrpc: "2.0", result: result(method, message) };
      });
    },
  } as unknown as Connection;
}

let nodes = 0;

/** Returns a node that no other test has probed. */
function node(): GateMember {
  nodes += 1;
  return {
    name: "node0",
    container: `prod-node${nodes}`,
    server: {
      name: "f1",
      address: "10.0.0.1",
      ssh: { host: "10.0.0.1", port: 22, user: "root", hostKey: "" },
    },
    host: "node0",
    port: 20_200,
    operations: { host: "127.0.0.1", port: 8545 },
    id: 1,
    volumes: [],
  };
}

async function probe(member: GateMember, observed: NodeState) {
  const health = await observe(
    { kind: "sealer", members: [member] },
    dockerRuntime({ to: async () => fakeConnection(observed) }),
  );
  return (health as SealerHealth).members.node0;
}

const at = (height: number, view: number): NodeState => ({ message: { height, view } });
const silent: NodeState = {};
const stopped: NodeState = { status: "exited" };

test.each<{ what: string; looks: readonly NodeState[]; moving: boolean | undefined }>([
  { what: "a single probe", looks: [at(5, 340)], moving: false },
  { what: "unchanged height and view", looks: [at(5, 340), at(5, 340)], moving: false },
  { what: "a higher view", looks: [at(5, 340), at(5, 341)], moving: true },
  { what: "a new block", looks: [at(5, 340), at(6, 340)], moving: true },
  { what: "one change since the first probe", looks: [at(5, 340), at(5, 341), at(5, 341)], moving: true },
  { what: "a restart that resets the view", looks: [at(5, 340), at(5, 0)], moving: false },
  { what: "a restart and a higher view", looks: [at(5, 340), at(5, 0), at(5, 1)], moving: true },
  { what: "a failed probe in between", looks: [at(5, 340), silent, at(5, 350)], moving: false },
  { what: "a stop in between", looks: [at(5, 340), stopped, at(5, 350)], moving: false },
  { what: "a failed last probe", looks: [at(5, 340), silent], moving: undefined },
])("after $what, a sealer has made progress: $moving", async ({ looks, moving }) => {
  const member = node();
  let last: Awaited<ReturnType<typeof probe>>;
  for (const one of looks) last = await probe(member, one);
  expect(last?.readings && madeProgress(last.readings.first, last.readings.last)).toBe(moving);
});

test("a probe reports a node's height under the name of its group, and its peers", async () => {
  const peers = ["b", "e"].map(idOf);
  const response = await probe(node(), { message: { height: 5, view: 1, peers } });
  expect(response).toMatchObject({ heights: { "group 1": 5 }, readings: { last: { peers } } });
});
