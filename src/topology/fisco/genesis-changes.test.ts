import { describe, expect, test } from "vitest";
import { compareFiscoGenesis } from "./genesis-changes.js";
import { desiredFiscoGenesis, withNodeIds } from "./genesis-record.js";
import { nodeIds } from "./material.js";
import { type FiscoInput, fourNodes, keySources, planOf, settingsOf } from "./testing/chain.js";

function recordOf(input: FiscoInput) {
  const { fisco } = planOf(settingsOf(input));
  return withNodeIds(desiredFiscoGenesis(fisco), nodeIds(fisco, keySources(fisco)));
}

const founded = recordOf(fourNodes);
const union = { node0: "u1", node1: "u2" };
const bank = { node2: "b1", node3: "b2" };

test("the record contains the genesis settings and each node's agency and server", () => {
  const { nodes, ...rest } = founded;
  expect(rest).toEqual({
    version: "2.9.1",
    chainId: 1,
    groupId: 1,
    genesis: { maxTransactions: 1000, gasLimit: 300_000_000, timeoutMs: 3000 },
  });
  expect(Object.entries(nodes).map(([name, { agency, server }]) => [name, agency, server])).toEqual([
    ["node0", "union", "u1"],
    ["node1", "union", "u2"],
    ["node2", "bank", "b1"],
    ["node3", "bank", "b2"],
  ]);
});

describe("changes to a running chain", () => {
  test.each<{ change: string; to: Partial<FiscoInput>; refused: string[] }>([
    { change: "no change", to: {}, refused: [] },
    { change: "other log settings", to: { logs: { level: "error", keep: "24h" } }, refused: [] },
    { change: "an added console", to: { console: { server: "u1", agency: "union" } }, refused: [] },
    { change: "a longer certificate validity", to: { certificates: { validityDays: 7300 } }, refused: [] },
    { change: "another kind of SDK certificate", to: { sdkCertificate: "ec" }, refused: [] },
    {
      change: "another port",
      to: {
        agencies: {
          ...fourNodes.agencies,
          union: { nodes: { ...union, node0: { server: "u1", rpcPort: 9545 } } },
        },
      },
      refused: [],
    },
    { change: "another version", to: { version: "2.9.0" }, refused: ["fisco.version"] },
    { change: "another chain id", to: { chainId: 2 }, refused: ["fisco.chainId"] },
    { change: "another group id", to: { groupId: 2 }, refused: ["fisco.groupId"] },
    {
      change: "other genesis settings",
      to: { genesis: { maxTransactions: 500, gasLimit: 200_000_000, timeout: "5s" } },
      refused: ["fisco.genesis.maxTransactions", "fisco.genesis.gasLimit", "fisco.genesis.timeout"],
    },
    {
      change: "an added node",
      to: { agencies: { ...fourNodes.agencies, bank: { nodes: { ...bank, node4: "b3" } } } },
      refused: ["fisco.agencies.bank.nodes.node4"],
    },
    {
      change: "a removed node",
      to: { agencies: { ...fourNodes.agencies, bank: { nodes: { node2: "b1" } } } },
      refused: ["fisco.agencies.bank.nodes.node3"],
    },
    {
      change: "a node moved to another agency",
      to: {
        agencies: { union: { nodes: { ...union, node2: "b1" } }, bank: { nodes: { node3: "b2" } } },
      },
      refused: ["fisco.agencies.union.nodes.node2"],
    },
    {
      change: "a node moved to another server",
      to: { agencies: { ...fourNodes.agencies, bank: { nodes: { node2: "b9", node3: "b2" } } } },
      refused: ["fisco.agencies.bank.nodes.node2.server"],
    },
  ])("with $change, the refused settings are $refused", ({ to, refused }) => {
    const findings = compareFiscoGenesis(founded, recordOf({ ...fourNodes, ...to }));
    expect(findings.map(({ path }) => path)).toEqual(refused);
    for (const { remedy, rule } of findings) {
      expect(rule).toBe("fisco-founded");
      expect(remedy).toMatch(/revert to|restore the node|remove the node/);
    }
  });

  test("a preview detects changes before the keys of new nodes are generated", () => {
    const { fisco } = planOf(
      settingsOf({
        ...fourNodes,
        chainId: 2,
        agencies: { ...fourNodes.agencies, bank: { nodes: { ...bank, node4: "b3" } } },
      }),
    );
    expect(compareFiscoGenesis(founded, desiredFiscoGenesis(fisco)).map(({ path }) => path)).toEqual([
      "fisco.chainId",
      "fisco.agencies.bank.nodes.node4",
    ]);
  });

  test("a node key lost from the state is reported", () => {
    const node0 = { agency: "union", server: "u1", id: "ab".repeat(64) };
    const desired = { ...founded, nodes: { ...founded.nodes, node0 } };
    expect(compareFiscoGenesis(founded, desired).map(({ path, remedy }) => [path, remedy])).toEqual([
      [
        "fisco.agencies.union.nodes.node0",
        "restore the state from a backup, because the key exists only in the state and on the node",
      ],
    ]);
  });
});
