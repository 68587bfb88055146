import { describe, expect, test } from "vitest";
import {
  type FiscoInput,
  fourNodes,
  genesisRecordOf,
  planOf,
  settingsOf,
} from "../../../../test/support/topology/fisco/chain.js";
import { compareFiscoGenesis } from "./genesis-changes.js";
import { desiredFiscoGenesis } from "./genesis-record.js";

const recordOf = (input: FiscoInput) => genesisRecordOf(planOf(settingsOf(input)).fisco);

const atGenesis = recordOf(fourNodes);
const union = { node0: "u1", node1: "u2" };
const bank = { node2: "b1", node3: "b2" };

test("the record contains the genesis settings and each node's agency and server", () => {
  const { nodes, ...rest } = atGenesis;
  expect(rest).toEqual({
    // Running chains have this account as their committee, so its derivation must never change.
    admin: "0x42354adb4a066000af2b2365384dab8084f3f2c9",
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
    { change: "an upgrade to 3.x", to: { version: "3.7.3" }, refused: ["fisco.version"] },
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
      refused: [],
    },
    {
      change: "a removed node",
      to: { agencies: { ...fourNodes.agencies, bank: { nodes: { node2: "b1" } } } },
      refused: [],
    },
    {
      change: "a node moved to another server",
      to: { agencies: { ...fourNodes.agencies, bank: { nodes: { node2: "b9", node3: "b2" } } } },
      refused: [],
    },
  ])("with $change, the refused settings are $refused", ({ to, refused }) => {
    const findings = compareFiscoGenesis(atGenesis, recordOf({ ...fourNodes, ...to }));
    expect(findings.map(({ path }) => path)).toEqual(refused);
    for (const { remedy, rule } of findings) {
      expect(rule).toBe("fisco-genesis-setting");
      expect(remedy).toMatch(/^revert to: /);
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
    expect(compareFiscoGenesis(atGenesis, desiredFiscoGenesis(fisco)).map(({ path }) => path)).toEqual([
      "fisco.chainId",
    ]);
  });

  test("a node key lost from the state is reported", () => {
    const node0 = { agency: "union", server: "u1", id: "ab".repeat(64) };
    const desired = { ...atGenesis, nodes: { ...atGenesis.nodes, node0 } };
    expect(compareFiscoGenesis(atGenesis, desired).map(({ path, remedy }) => [path, remedy])).toEqual([
      [
        "fisco.agencies.union.nodes.node0",
        "restore the state from a backup, because a key cannot be generated again",
      ],
    ]);
  });
});

describe("changes to a running 3.x chain", () => {
  const air = { ...fourNodes, version: "3.2.0" };
  const recorded = recordOf(air);

  test.each<{ to: Partial<FiscoInput>; path: string; revert: string }>([
    { to: { version: "2.9.1" }, path: "version", revert: "3.2.0" },
    { to: { chainId: "other" }, path: "chainId", revert: "chain0" },
    { to: { groupId: "other" }, path: "groupId", revert: "group0" },
    { to: { genesis: { gasLimit: 300_000_000 } }, path: "genesis.gasLimit", revert: "3000000000" },
    { to: { genesis: { timeout: "5s" } }, path: "genesis.timeout", revert: "3s" },
    { to: { genesis: { permissionControl: false } }, path: "genesis.permissionControl", revert: "true" },
  ])("$to gives one error, which names the recorded value", ({ to, path, revert }) => {
    expect(compareFiscoGenesis(recorded, recordOf({ ...air, ...to }))).toMatchObject([
      { path: `fisco.${path}`, remedy: expect.stringContaining(`revert to: ${revert};`) },
    ]);
  });

  test.each<Partial<FiscoInput>>([
    { version: "3.7.3" },
    { chainId: "chain0", groupId: "group0", genesis: { gasLimit: 3_000_000_000, permissionControl: true } },
    {
      agencies: {
        union: { nodes: { node0: { server: "u1", weight: 3 }, node1: { server: "u2", role: "free" } } },
      },
    },
  ])("%j is not a change of the genesis block", (to) => {
    expect(compareFiscoGenesis(recorded, recordOf({ ...air, ...to }))).toEqual([]);
  });

  test("an admin key lost from the state is reported", () => {
    expect(compareFiscoGenesis(recorded, { ...recorded, admin: `0x${"1".repeat(40)}` })).toMatchObject([
      { message: "the key of the admin account differs from the one in the genesis block" },
    ]);
  });
});
