import { describe, expect, test } from "vitest";
import { desiredOf, observedChain } from "../../../../test/support/topology/fisco/health.js";
import { type FiscoNodeState, progressWindowSeconds } from "../../../protocols/fisco/readings.js";
import { type ChainHealth, evaluateChain } from "./evaluate.js";
import type { SealerHealth, SealerResponse } from "./quorum/consensus.js";
import { sealerRules } from "./quorum/sealer.js";

const idOf = (index: number) => String(index).repeat(128);
const weighing1 = (ids: readonly string[]) => Object.fromEntries(ids.map((id) => [id, 1]));

const declaredOf = (count: number) => ({
  version: "2.9.1",
  nodes: Array.from({ length: count }, (_, index) => ({
    ...({ role: "sealer", weight: 1 } as const),
    name: `node${index}`,
    id: idOf(index),
  })),
});

interface ChainScenario {
  /** One letter per node: `m` advancing view, `h` advancing height, `s` stalled, `x` no container, `q` no response. */
  readonly nodes: string;
  /** Network partitions. Default: all running nodes are connected. */
  readonly parts?: readonly string[];
  /** Overrides of a node's responses. */
  readonly but?: Readonly<Record<string, Partial<FiscoNodeState>>>;
}

function readings({ nodes, parts, but = {} }: ChainScenario): SealerHealth {
  const letters = [...nodes];
  const runs = (index: number) => "mhs".includes(letters[index] ?? "");
  const peers = (index: number) => {
    const part =
      parts?.find((one) => one.includes(String(index))) ?? letters.map((_, other) => other).join("");
    return [...part].map(Number).filter((other) => other !== index && runs(other));
  };
  const members = letters.map((letter, index): [string, SealerResponse] => {
    const name = `node${index}`;
    const container = { status: letter === "x" ? "absent" : "running", restarts: 0 };
    if (!runs(index)) return [name, { container, heights: {}, problem: "connection refused" }];
    const first: FiscoNodeState = {
      nodeId: idOf(index),
      version: "2.9.1",
      supportedVersion: "2.9.1",
      group: "1",
      height: 37,
      view: 341,
      sealers: weighing1(letters.map((_, other) => idOf(other))),
      observers: [],
      peers: peers(index).map(idOf),
      genesisHash: "a".repeat(64),
      ...but[name],
    };
    const last = { ...first, ...{ m: { view: 350 }, h: { height: 40 } }[letter] };
    return [name, { container, heights: {}, readings: { first, last, seconds: 9 } }];
  });
  return { rules: sealerRules, members: Object.fromEntries(members) };
}

function evaluate(scenario: ChainScenario): ChainHealth {
  return evaluateChain(declaredOf(scenario.nodes.length), readings(scenario));
}

describe("the health of a chain", () => {
  test.each<ChainScenario & { what: string; state: ChainHealth["state"]; working: number }>([
    { what: "idle with an advancing view", nodes: "mmmm", state: "healthy", working: 4 },
    { what: "one of four down", nodes: "mmmx", state: "degraded", working: 3 },
    { what: "one of four unresponsive", nodes: "mmmq", state: "degraded", working: 3 },
    { what: "an advancing height and a constant view", nodes: "hhhh", state: "healthy", working: 4 },
    { what: "two of four down", nodes: "ssxx", state: "quorum lost", working: 0 },
    { what: "two of four just stopped", nodes: "mmxx", state: "quorum lost", working: 0 },
    { what: "all four stalled", nodes: "ssss", state: "quorum lost", working: 0 },
    { what: "four in two partitions", nodes: "ssss", parts: ["01", "23"], state: "quorum lost", working: 0 },
    { what: "one of four isolated", nodes: "mmms", parts: ["012", "3"], state: "degraded", working: 3 },
    { what: "two of seven down", nodes: "mmmmmxx", state: "degraded", working: 5 },
    { what: "three of seven down", nodes: "ssssxxx", state: "quorum lost", working: 0 },
    { what: "one of five down", nodes: "mmmmx", state: "degraded", working: 4 },
    { what: "two of five down", nodes: "mmmxx", state: "quorum lost", working: 0 },
    { what: "two nodes (WeFe's default)", nodes: "mm", state: "healthy", working: 2 },
    { what: "one of two down", nodes: "mx", state: "quorum lost", working: 0 },
    {
      what: "two nodes that keep disconnecting",
      nodes: "ss",
      parts: ["0", "1"],
      state: "quorum lost",
      working: 0,
    },
    { what: "a single node", nodes: "m", state: "healthy", working: 1 },
    { what: "all down", nodes: "xxxx", state: "quorum lost", working: 0 },
  ])("is $state in the case $what (node states $nodes)", ({ what: _what, state, working, ...story }) => {
    const health = evaluate(story);
    expect([health.state, health.working]).toEqual([state, working]);
  });

  test.each([
    { nodes: "mmmm", message: "healthy: 4 of 4 sealers active, 3 required" },
    { nodes: "mmmx", message: "degraded but available: 3 of 4 sealers active, 3 required" },
    { nodes: "mx", message: "quorum lost: 0 of 2 sealers active, 2 required; transactions cannot commit" },
  ])("has the expected summary for node states $nodes", ({ nodes, message }) => {
    expect(evaluate({ nodes }).summary).toBe(message);
  });

  test("includes no undeclared sealers if an unresponsive node's ID is unknown", () => {
    const nodes = declaredOf(4).nodes.map((one) => (one.name === "node3" ? { ...one, id: undefined } : one));
    const {
      state,
      working,
      nodes: evaluated,
    } = evaluateChain({ version: "2.9.1", nodes }, readings({ nodes: "mmmq" }));
    expect([state, working]).toEqual(["degraded", 3]);
    expect(Object.values(evaluated).flatMap(({ problems }) => problems)).toEqual([
      "is running, but its RPC does not respond: connection refused",
    ]);
  });
});

describe("a node", () => {
  const foreign = "f".repeat(128);

  test.each<ChainScenario & { what: string; works: boolean; problems: string[] }>([
    { what: "healthy", nodes: "mmmm", works: true, problems: [] },
    { what: "down", nodes: "xmmm", works: false, problems: ["its container is absent"] },
    {
      what: "unresponsive",
      nodes: "qmmm",
      works: false,
      problems: ["is running, but its RPC does not respond: connection refused"],
    },
    {
      what: "stalled while the other nodes progress",
      nodes: "smmm",
      works: false,
      problems: ["is stalled at height 37 and view 341"],
    },
    {
      what: "isolated",
      nodes: "smmm",
      parts: ["0", "123"],
      works: false,
      problems: [
        "is connected to too few sealers: weight 1 with its own, 3 required",
        "is stalled at height 37 and view 341",
      ],
    },
    {
      what: "missing one connection",
      nodes: "mmmm",
      but: { node0: { peers: [idOf(1), idOf(2)] } },
      works: true,
      problems: ["is not connected to node3"],
    },
    { what: "not connected to a node that is down", nodes: "mmmx", works: true, problems: [] },
    {
      what: "behind",
      nodes: "mmmm",
      but: { node0: { height: 20 } },
      works: false,
      problems: ["is catching up: height 20 of 37"],
    },
    { what: "a few blocks behind", nodes: "mmmm", but: { node0: { height: 30 } }, works: true, problems: [] },
    {
      what: "using a different key",
      nodes: "mmmm",
      but: { node0: { nodeId: foreign } },
      works: false,
      problems: ["reports ID ffffffff…, expected 00000000…: wrong key, or another node on its port"],
    },
    {
      what: "using a different genesis block",
      nodes: "mmmm",
      but: { node0: { genesisHash: "b".repeat(64), height: 900 } },
      works: false,
      problems: ["has genesis block bbbbbbbb…, but the other nodes have aaaaaaaa…"],
    },
    {
      what: "running an older version",
      nodes: "mmmm",
      but: { node0: { supportedVersion: "2.9.0" } },
      works: true,
      problems: ["runs with supported_version 2.9.0, but the stack file specifies 2.9.1"],
    },
  ])(
    "that is $what has the problems $problems (counts towards the quorum: $works)",
    ({ what: _what, works, problems, ...story }) => {
      expect(evaluate(story).nodes.node0).toEqual({ works, problems });
    },
  );

  test("that was removed from the sealers does not count, and the quorum shrinks", () => {
    const left = weighing1([0, 1, 2, 3].map(idOf));
    const but = Object.fromEntries(
      ["0", "1", "2", "3", "4"].map((index) => [`node${index}`, { sealers: left }]),
    );
    const health = evaluate({ nodes: "mmmmm", but });
    expect(health.tolerance).toEqual({ sealers: 4, weight: 4, mayFail: 1, needed: 3 });
    expect([health.state, health.working]).toEqual(["degraded", 4]);
    expect(health.nodes.node4?.problems).toEqual([
      "has the role free, but the stack file specifies sealer; run pulumi up if you changed the file, or else npx consortium drift",
    ]);
  });

  test("that was added externally is reported, and counts while it is connected", () => {
    const sealers = weighing1([...[0, 1, 2, 3].map(idOf), foreign]);
    const seeing = (peers: readonly number[]) => ({ sealers, peers: [...peers.map(idOf), foreign] });
    const but = {
      node0: seeing([1, 2, 3]),
      node1: seeing([0, 2, 3]),
      node2: seeing([0, 1, 3]),
      node3: seeing([0, 1, 2]),
    };
    const health = evaluate({ nodes: "mmmm", but });
    expect([health.state, health.working]).toEqual(["degraded", 5]);
    expect(health.nodes.node0?.problems).toEqual(["lists sealers that are not in the stack: ffffffff…"]);
  });
});

test.each([
  { sealers: 3, seconds: 4 },
  { sealers: 4, seconds: 9 },
  { sealers: 7, seconds: 16 },
  { sealers: 13, seconds: 41 },
])("with $sealers sealers, readings $seconds s apart detect progress", ({ sealers, seconds }) => {
  expect(progressWindowSeconds(sealers)).toBe(seconds);
});

describe("a 3.x chain", () => {
  /** Evaluates a chain whose stack file declares the roles and weights in `declared`. */
  function evaluateAir(words: string, declared = words, version = "3.2.0") {
    return evaluateChain({ version, nodes: desiredOf(declared) }, observedChain(words));
  }

  test.each([
    ["is idle", "1 1 1 1", "healthy: 4 of 4 sealers active, 3 required"],
    ["has an observer and a free node", "1 1 1 1 o f", "healthy: 4 of 4 sealers active, 3 required"],
    ["has lost an observer", "1 1 1 1 ox", "degraded but available: 4 of 4 sealers active, 3 required"],
    ["has a lagging observer", "1 1 1 1 ob", "degraded but available: 4 of 4 sealers active"],
    ["has a frozen sealer", "1 1 1 1z", "degraded but available: 3 of 4 sealers active"],
    ["has two frozen sealers", "1 1 1z 1z", "quorum lost: 2 of 4 sealers active"],
    ["has lost two sealers while idle", "1 1 1x 1x o o", "quorum lost: 0 of 4 sealers active"],
    ["has transactions that wait for a view change", "1i 1i 1i 1i", "quorum lost: 0 of 4 sealers active"],
    ["has a sealer with another genesis block", "1g 1 1 1", "degraded but available: 3 of 4 sealers active"],
    [
      "has lost two light sealers",
      "3 2 1x 1x",
      "available: 2 of 4 sealers active with weight 5 of 7, 5 required",
    ],
    [
      "has lost a heavy sealer",
      "3x 2 1 1",
      "quorum lost: 0 of 4 sealers active with weight 0 of 7, 5 required",
    ],
  ])("that %s (%s) is summarised as: %s", (_what, words, summary) => {
    expect(evaluateAir(words).summary).toContain(summary);
  });

  test.each([
    ["2 1 1 1", "1 1 1 1", "3.2.0", "has the role sealer (weight 2), but the stack file specifies sealer;"],
    ["o 1 1 1", "1 1 1 1", "3.2.0", "has the role observer, but the stack file specifies sealer;"],
    ["1 1 1 1", "1 1 1 1", "3.7.3", "runs with version 3.2.0, but the stack file specifies 3.7.3"],
  ])("in state %s differs from the declared %s with version %s", (words, declared, version, problem) => {
    const { state, nodes } = evaluateAir(words, declared, version);
    expect([state, nodes[1]?.problems]).toEqual(["degraded", [expect.stringContaining(problem)]]);
  });
});
