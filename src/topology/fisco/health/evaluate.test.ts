import { describe, expect, test } from "vitest";
import { type ChainHealth, evaluateChain } from "./evaluate.js";
import {
  type ChainReading,
  type FiscoNodeState,
  type NodeReading,
  progressWindowSeconds,
} from "./readings.js";

const idOf = (index: number) => String(index).repeat(128);
const block0 = "a".repeat(64);

const declaredOf = (count: number) => ({
  version: "2.9.1",
  nodes: Object.fromEntries(Array.from({ length: count }, (_, index) => [`node${index}`, idOf(index)])),
});

interface ChainScenario {
  /**
   * One letter per node: `m` progressing, `s` stalled, `x` container absent, `q` RPC not responding, `n` just started.
   */
  readonly nodes: string;
  /** Network partitions. Default: all running nodes are connected. */
  readonly parts?: readonly string[];
  /** Overrides of a node's responses. */
  readonly but?: Readonly<Record<string, Partial<FiscoNodeState>>>;
}

function readings({ nodes, parts, but = {} }: ChainScenario): { before: ChainReading; now: ChainReading } {
  const letters = [...nodes];
  const runs = (index: number) => "msn".includes(letters[index] ?? "");
  const peers = (index: number) => {
    const part =
      parts?.find((one) => one.includes(String(index))) ?? letters.map((_, other) => other).join("");
    return [...part].map(Number).filter((other) => other !== index && runs(other));
  };
  const at = (moment: "before" | "now"): ChainReading =>
    Object.fromEntries(
      letters.map((letter, index): [string, NodeReading] => {
        const name = `node${index}`;
        if (letter === "x") return [name, { kind: "no container", state: "absent" }];
        if (letter === "q" || (letter === "n" && moment === "before"))
          return [name, { kind: "silent", problem: "connection refused" }];
        return [
          name,
          {
            kind: "answers",
            answers: {
              nodeId: idOf(index),
              version: "2.9.1",
              supportedVersion: "2.9.1",
              height: 37,
              view: letter === "m" && moment === "now" ? 350 : 341,
              sealers: letters.map((_, other) => idOf(other)),
              peers: peers(index).map(idOf),
              genesisHash: block0,
              ...but[name],
            },
          },
        ];
      }),
    );
  return { before: at("before"), now: at("now") };
}

function evaluate(story: ChainScenario): ChainHealth {
  const { before, now } = readings(story);
  return evaluateChain(declaredOf(story.nodes.length), before, now);
}

describe("the health of a chain", () => {
  test.each<ChainScenario & { what: string; state: ChainHealth["state"]; working: number }>([
    { what: "idle with an advancing view", nodes: "mmmm", state: "healthy", working: 4 },
    { what: "one of four down", nodes: "mmmx", state: "degraded", working: 3 },
    { what: "one of four unresponsive", nodes: "mmmq", state: "degraded", working: 3 },
    { what: "one of four just started", nodes: "mmmn", state: "degraded", working: 3 },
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
    { nodes: "mmmm", says: "healthy: 4 of 4 sealers active, 3 required" },
    { nodes: "mmmx", says: "degraded but available: 3 of 4 sealers active, 3 required" },
    { nodes: "mx", says: "quorum lost: 0 of 2 sealers active, 2 required; transactions cannot commit" },
  ])("has the expected summary for node states $nodes", ({ nodes, says }) => {
    expect(evaluate({ nodes }).summary).toBe(says);
  });

  test("includes no undeclared sealers if an unresponsive node's ID is unknown", () => {
    const { before, now } = readings({ nodes: "mmmq" });
    const { nodes } = declaredOf(4);
    const declared = { version: "2.9.1", nodes: { ...nodes, node3: undefined } };
    const { state, working, nodes: evaluated } = evaluateChain(declared, before, now);
    expect([state, working]).toEqual(["degraded", 3]);
    expect(Object.values(evaluated).flatMap(({ problems }) => problems)).toEqual([
      "is running, but its RPC does not respond: connection refused",
    ]);
  });

  test("is healthy if the height advances but the view does not", () => {
    const { before, now } = readings({ nodes: "ssss" });
    const higher = Object.fromEntries(
      Object.entries(now).map(([name, reading]): [string, NodeReading] => [
        name,
        reading.kind === "answers" ? { ...reading, answers: { ...reading.answers, height: 40 } } : reading,
      ]),
    );
    expect(evaluateChain(declaredOf(4), before, higher).state).toBe("healthy");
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
      what: "just started",
      nodes: "nmmm",
      works: false,
      problems: ["has just started: progress is not known yet"],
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
      problems: ["is connected to 0 of 3 sealers, 2 required", "is stalled at height 37 and view 341"],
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
    const left = [0, 1, 2, 3].map(idOf);
    const but = Object.fromEntries(
      ["0", "1", "2", "3", "4"].map((index) => [`node${index}`, { sealers: left }]),
    );
    const health = evaluate({ nodes: "mmmmm", but });
    expect(health.tolerance).toEqual({ sealers: 4, mayFail: 1, needed: 3 });
    expect([health.state, health.working]).toEqual(["degraded", 4]);
    expect(health.nodes.node4?.problems).toEqual(["is not among the chain's sealers"]);
  });

  test("that was added externally is reported, and counts while it is connected", () => {
    const sealers = [...[0, 1, 2, 3].map(idOf), foreign];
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
  { mayFail: 0, seconds: 4 },
  { mayFail: 1, seconds: 9 },
  { mayFail: 2, seconds: 16 },
  { mayFail: 4, seconds: 41 },
])("with f = $mayFail, readings $seconds s apart detect progress", ({ mayFail, seconds }) => {
  expect(progressWindowSeconds(mayFail)).toBe(seconds);
});
