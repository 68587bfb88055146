import { describe, expect, test } from "vitest";
import { rpc29, rpcAir } from "./rpc.js";

const id = "ab".repeat(64);
const other = "cd".repeat(64);
const hash = "4765a126a9de8d876b87f01119208be507ec28495bef09c1e30a8ab240cf00f2";
const reply = (result: unknown) => JSON.stringify({ id: 1, jsonrpc: "2.0", result });

const failure = (code: number, message: string) =>
  JSON.stringify({ id: 1, jsonrpc: "2.0", error: { code, message } });

type Responses = Readonly<Record<string, string>>;

/** Returns a transport that responds by method and records the requests. */
function responding(byMethod: Responses, requests: string[] = []) {
  return async (request: string) => {
    requests.push(request);
    return byMethod[JSON.parse(request).method] ?? failure(-32_601, "no such method");
  };
}

/** Responses of a 2.9.1 node (librpc/Rpc.cpp, libsync/SyncMaster.cpp; docs, api.md). */
const responses: Responses = {
  getClientVersion: reply({
    "Build Time": "20210922 10:13:53",
    "Build Type": "Linux/clang/Release",
    "Chain Id": "1",
    "FISCO-BCOS Version": "2.9.1",
    "Git Branch": "HEAD",
    "Git Commit Hash": "53f2b3cbc5b9e8bdf3e38a3ab0b2e4a6dc1b4e2c",
    "Supported Version": "2.9.1",
  }),
  getBlockNumber: reply("0x25"),
  getPbftView: reply("0x155"),
  getSealerList: reply([id, other]),
  getObserverList: reply([]),
  getPeers: reply([
    { Agency: "union", IPAndPort: "10.0.0.2:30300", Node: "node1", NodeID: other, Topic: [] },
  ]),
  getSyncStatus: reply({
    blockNumber: 37,
    genesisHash: hash,
    isSyncing: false,
    knownHighestNumber: 37,
    knownLatestHash: hash,
    latestHash: hash,
    nodeId: id,
    peers: [{ blockNumber: 37, genesisHash: hash, latestHash: hash, nodeId: other }],
    protocolId: 65_545,
    txPoolSize: "0",
  }),
};

const stateWith = (changes: Responses, requests: string[] = []) =>
  rpc29(responding({ ...responses, ...changes }, requests), 1).state();

test("requests match those of the node's own scripts", async () => {
  const requests: string[] = [];
  await stateWith({}, requests);
  expect(requests).toContain('{"jsonrpc":"2.0","method":"getBlockNumber","params":[1],"id":1}');
  expect(requests).toContain('{"jsonrpc":"2.0","method":"getClientVersion","params":[],"id":1}');
});

test("responses are parsed into the node's state", async () => {
  expect(await stateWith({})).toEqual({
    nodeId: id,
    version: "2.9.1",
    supportedVersion: "2.9.1",
    group: "1",
    height: 37,
    view: 341,
    sealers: { [id]: 1, [other]: 1 },
    observers: [],
    peers: [other],
    genesisHash: hash,
  });
});

test("a hash is parsed the same with or without the 0x prefix", async () => {
  const sync = { nodeId: id, genesisHash: `0x${hash}`, isSyncing: true, blockNumber: 0 };
  expect((await stateWith({ getSyncStatus: reply(sync) })).genesisHash).toBe(hash);
});

test("the block number 0x0 is parsed as height 0", async () => {
  expect((await stateWith({ getBlockNumber: reply("0x0") })).height).toBe(0);
});

test("a free 2.9 node reports its ID and peers, but no ledger", async () => {
  const state = await stateWith({
    getSyncStatus: failure(-40_009, "Don't send request to this node who doesn't belong to the group"),
    getNodeInfo: reply({ NodeID: id }),
  });
  expect(state).toMatchObject({ nodeId: id, height: 0, peers: [other] });
  expect([state.sealers, state.genesisHash]).toEqual([{}, undefined]);
});

describe("an invalid response is rejected", () => {
  test.each<{ method: string; response: string; message: string }>([
    {
      method: "getBlockNumber",
      response: "",
      message: "getBlockNumber: not a JSON-RPC response: empty response",
    },
    {
      method: "getBlockNumber",
      response: "<html>",
      message: "getBlockNumber: not a JSON-RPC response: <html>",
    },
    { method: "getBlockNumber", response: "{}", message: "getBlockNumber: not a JSON-RPC response: {}" },
    {
      method: "getBlockNumber",
      response: '"0x1"',
      message: 'getBlockNumber: not a JSON-RPC response: "0x1"',
    },
    {
      method: "getBlockNumber",
      response: JSON.stringify({
        id: 1,
        jsonrpc: "2.0",
        error: { code: -40_001, data: null, message: "GroupID does not exist" },
      }),
      message: "getBlockNumber: GroupID does not exist (-40001)",
    },
    {
      method: "getPbftView",
      response: JSON.stringify({
        error: { code: -40_010, message: "RPC module initialization is incomplete" },
        id: 1,
        jsonrpc: "2.0",
      }),
      message: "getPbftView: RPC module initialization is incomplete (-40010)",
    },
    { method: "getBlockNumber", response: reply(37), message: "getBlockNumber: result: Invalid input" },
    {
      method: "getBlockNumber",
      response: reply("37"),
      message: "getBlockNumber: result: not a hexadecimal number",
    },
    {
      method: "getBlockNumber",
      response: reply("0x"),
      message: "getBlockNumber: result: not a hexadecimal number",
    },
    {
      method: "getBlockNumber",
      response: reply("0xffffffffffffffff"),
      message: "getBlockNumber: result: not a hexadecimal number",
    },
    { method: "getSealerList", response: reply(["ab"]), message: "getSealerList: result.0: not a node id" },
    { method: "getSealerList", response: reply({}), message: "getSealerList: result: Invalid input" },
    { method: "getPeers", response: reply([{}]), message: "getPeers: result.0.NodeID: Invalid input" },
    {
      method: "getSyncStatus",
      response: reply({ nodeId: id, genesisHash: "1", isSyncing: false, blockNumber: 0 }),
      message: "getSyncStatus: result.genesisHash: not a hash",
    },
    // 3.x returns a string that contains JSON.
    { method: "getSyncStatus", response: reply("{}"), message: "getSyncStatus: result: Invalid input" },
  ])("when $method returns $response", async ({ method, response, message }) => {
    await expect(stateWith({ [method]: response })).rejects.toThrow(message);
  });
});

describe("a 3.x node", () => {
  const embedded = (value: object) => reply(JSON.stringify(value));
  const consensus = (changes: object = {}) => {
    const consensusNodeList = [{ index: 0, nodeID: id, weight: 3 }];
    return embedded({
      view: 4,
      changeCycle: 2,
      timeout: false,
      connectedNodeList: 9,
      consensusNodeList,
      ...changes,
    });
  };
  const sync = (changes: object = {}) =>
    embedded({
      nodeID: id,
      blockNumber: 8,
      genesisHash: hash,
      peers: [{ nodeID: other, blockNumber: 7, latestHash: hash }],
      ...changes,
    });
  const group = { groupID: "group0", nodeList: [{ iniConfig: '{"binaryInfo":{"version":"3.2.0"}}' }] };
  const third = "ef".repeat(64);
  /** The relevant fields of a 3.2.0 node's responses. */
  const healthy: Responses = {
    getGroupInfoList: reply([group]),
    getConsensusStatus: consensus(),
    getSyncStatus: sync(),
    getObserverList: reply([other]),
    getGroupPeers: reply([id, other, third]),
  };
  const nodeWith = (changes: Responses, requests: string[] = []) =>
    rpcAir(responding({ ...healthy, ...changes }, requests));

  test("is queried by the name of its group, and reports weights", async () => {
    const requests: string[] = [];
    expect(await nodeWith({}, requests).state()).toEqual({
      nodeId: id,
      version: "3.2.0",
      group: "group0",
      height: 8,
      view: 4,
      viewChange: "none",
      sealers: { [id]: 3 },
      observers: [other],
      peers: [other],
      genesisHash: hash,
      peerHeights: { [other]: 7 },
      peerHashes: { [other]: hash },
      gatewayPeers: [id, other, third],
      timeouts: 2,
    });
    expect(requests).toContain('{"jsonrpc":"2.0","method":"getSyncStatus","params":["group0",""],"id":1}');
  });

  test.each([-1, 2 ** 53])(
    "is read although a peer announces the height %d or an invalid ID",
    async (blockNumber) => {
      const peers = [
        { nodeID: other, blockNumber },
        { nodeID: "x", blockNumber: 1 },
      ];
      const node = nodeWith({ getSyncStatus: sync({ peers }), getGroupPeers: reply([id, "x"]) });
      expect(await node.state()).toMatchObject({
        peers: [other],
        peerHeights: { [other]: 0 },
        gatewayPeers: [id],
      });
    },
  );

  test.each([
    { timeout: false, pending: 5, viewChange: "none" },
    { timeout: true, pending: 0, viewChange: "idle" },
    { timeout: true, pending: 1, viewChange: "blocking" },
  ])("with timeout $timeout and $pending pending transactions is in view change $viewChange", async (row) => {
    const changes = {
      getConsensusStatus: consensus({ timeout: row.timeout }),
      getPendingTxSize: reply(row.pending),
    };
    expect((await nodeWith(changes).state()).viewChange).toBe(row.viewChange);
  });

  const listing = (nodeID: string, weight: unknown) => consensus({ consensusNodeList: [{ nodeID, weight }] });
  test.each([
    ["getGroupInfoList", reply([]), "result"],
    ["getGroupInfoList", reply([group, group]), "result"],
    ["getGroupInfoList", reply([{ ...group, groupID: "a\n::error::" }]), "result.0.groupID: not a group id"],
    [
      "getGroupInfoList",
      reply([{ ...group, nodeList: [{ iniConfig: "{" }] }]),
      "result.0.nodeList.0.iniConfig",
    ],
    ["getConsensusStatus", reply("{"), "result"],
    ["getConsensusStatus", reply(null), "result"],
    ["getConsensusStatus", reply({ toString: 1 }), "result"],
    ["getConsensusStatus", consensus({ view: -1 }), "result.view"],
    ["getConsensusStatus", listing("__proto__", 1), "result.consensusNodeList.0.nodeID: not a node id"],
    ["getConsensusStatus", listing(id, 0), "result.consensusNodeList.0.weight"],
    ["getConsensusStatus", listing(id, -5), "result.consensusNodeList.0.weight"],
    ["getConsensusStatus", listing(id, "1"), "result.consensusNodeList.0.weight"],
    ["getConsensusStatus", listing(id, 2 ** 64), "result.consensusNodeList.0.weight"],
    ["getSyncStatus", sync({ blockNumber: 2 ** 64 }), "result.blockNumber"],
    ["getSyncStatus", sync({ genesisHash: "" }), "result.genesisHash: not a hash"],
    ["getSyncStatus", sync({ nodeID: id.toUpperCase() }), "result.nodeID: not a node id"],
    ["getSyncStatus", sync({ peers: 4 }), "result.peers"],
    ["getSyncStatus", failure(-32_000, "no such group"), "no such group (-32000)"],
    ["getObserverList", reply(["$(reboot)"]), "result.0: not a node id"],
    ["getObserverList", JSON.stringify({ result: [] }), "not a JSON-RPC response"],
  ])("is rejected if %s returns %s", async (method, response, message) => {
    await expect(nodeWith({ [method]: response }).state()).rejects.toThrow(`${method}: ${message}`);
  });

  test("returns a receipt only for a committed transaction, and rejects a malformed one", async () => {
    const receiptOf = (response: string) => nodeWith({ getTransactionReceipt: response }).receipt(hash);
    const receipt = { blockNumber: 9, status: 0, output: "0x01", logEntries: [{ data: "0x02" }] };
    expect(
      await receiptOf(reply({ ...receipt, from: "0x0a", to: "100a", contractAddress: "", input: "0x" })),
    ).toEqual({
      block: 9,
      status: 0,
      output: "0x01",
      events: ["0x02"],
      call: { from: "0x0a", to: "0x100a" },
    });
    expect(await receiptOf(failure(3008, "GetTransactionReceiptByHash"))).toBeUndefined();
    await expect(receiptOf(reply({ ...receipt, output: "0xzz" }))).rejects.toThrow("not hexadecimal data");
  });
});
