import { describe, expect, test } from "vitest";
import { fourNodes, planOf, settingsOf } from "../../../../test/support/topology/fisco/chain.js";
import { desiredOf, observedChain } from "../../../../test/support/topology/fisco/health.js";
import type { FiscoNodeState } from "../../../protocols/fisco/readings.js";
import { evaluateChain } from "./evaluate.js";
import type { SealerResponse } from "./quorum/consensus.js";
import { sealerRules } from "./quorum/sealer.js";
import { chainFindings, evaluateChainStatus } from "./status.js";

describe("chain", () => {
  const names = ["node0", "node1", "node2", "node3"];
  const idOf = (name: string) => name.slice(-1).repeat(128);
  const nodeIds = Object.fromEntries(names.map((name) => [name, idOf(name)]));
  const { fisco } = planOf(settingsOf(fourNodes));

  /** One letter per sealer: `m` progressing, `s` stalled, `q` unresponsive, `x` container absent, `u` server down. */
  function seen(letters: string) {
    const up = names.filter((_, nth) => "ms".includes(letters[nth] ?? ""));
    const responses = (name: string, view: number): FiscoNodeState => ({
      nodeId: idOf(name),
      version: "2.9.1",
      supportedVersion: "2.9.1",
      height: 7,
      view,
      group: "1",
      sealers: Object.fromEntries(names.map((one) => [idOf(one), 1])),
      observers: [],
      peers: up.filter((other) => other !== name).map(idOf),
      genesisHash: "a".repeat(64),
    });
    const of = (name: string, letter: string): SealerResponse => {
      const running = { status: "running", restarts: 0 };
      switch (letter) {
        case "q":
          return { container: running, heights: {}, problem: "connection refused" };
        case "x":
          return { container: { status: "absent", restarts: 0 }, heights: {} };
        case "u":
          return { container: { status: "unknown", restarts: 0 }, heights: {}, problem: "no route to host" };
        default: {
          const readings = {
            first: responses(name, 40),
            last: responses(name, letter === "m" ? 49 : 40),
            seconds: 9,
          };
          return { container: running, heights: { "group 1": 7 }, readings };
        }
      }
    };
    const members = Object.fromEntries(names.map((name, nth) => [name, of(name, letters[nth] ?? "")]));
    const quorum = { members: names.map((name) => ({ name })) };
    return { quorums: [{ name: "fisco", quorum, health: { rules: sealerRules, members } }] };
  }

  describe("a chain of four", () => {
    test.each([
      { letters: "mmmm", state: "healthy", message: [] },
      {
        letters: "mmmx",
        state: "degraded",
        message: ["warn chain: degraded but available: 3 of 4 sealers active, 3 required"],
      },
      {
        letters: "ssxx",
        state: "quorum lost",
        message: [
          "bad chain: quorum lost: 0 of 4 sealers active, 3 required; transactions cannot commit",
          "bad node0: is connected to too few sealers: weight 2 with its own, 3 required",
          "bad node0: is stalled at height 7 and view 40",
          "bad node1: is connected to too few sealers: weight 2 with its own, 3 required",
          "bad node1: is stalled at height 7 and view 40",
        ],
      },
      {
        letters: "mmmu",
        state: "degraded",
        message: ["warn chain: degraded but available: 3 of 4 sealers active, 3 required"],
      },
    ])("is $state with node states $letters", ({ letters, state, message }) => {
      const chain = evaluateChainStatus(fisco, { ...seen(letters), outputs: { nodeIds } });
      expect(chain?.state).toBe(state);
      // Services that are down have already been reported.
      const unreachable = new Set(names.filter((_, nth) => "qxu".includes(letters[nth] ?? "")));
      const findings = chain ? chainFindings(chain, unreachable) : [];
      expect(findings.map(({ level, subject, message: text }) => `${level} ${subject}: ${text}`)).toEqual(
        message,
      );
    });

    test("reports a node with a different ID if the stack's outputs are available", () => {
      const others = { ...nodeIds, node3: "f".repeat(128) };
      const known = evaluateChainStatus(fisco, { ...seen("mmmm"), outputs: { nodeIds: others } });
      expect(known?.nodes.node3?.problems[0]).toMatch(/^reports ID 33333333…, expected ffffffff…/);
      expect(evaluateChainStatus(fisco, seen("mmmm"))?.state).toBe("healthy");
    });
  });

  test("without the stack's outputs, an unresponsive node is not reported as an undeclared sealer", () => {
    const chain = evaluateChainStatus(fisco, seen("mmmq"));
    expect([chain?.state, chain?.working]).toEqual(["degraded", 3]);
    expect(chain && chainFindings(chain, new Set(["node3"]))).toEqual([
      {
        level: "warn",
        subject: "chain",
        message: "degraded but available: 3 of 4 sealers active, 3 required",
      },
    ]);
  });

  test("there is no chain health if the stack has no chain or it was not probed", () => {
    expect(evaluateChainStatus(undefined, seen("mmmm"))).toBeUndefined();
    expect(evaluateChainStatus(fisco, { quorums: [] })).toBeUndefined();
  });
});

test("the restart of a sealer that is ahead in its view is the next command", () => {
  const health = observedChain("1 1 1 1", { version: "3.2.0", but: { all: { view: 1 }, 1: { view: 74 } } });
  const chain = evaluateChain({ version: "3.2.0", nodes: desiredOf("1 1 1 1") }, health);
  expect(chainFindings(chain, new Set()).flatMap(({ next }) => next ?? [])).toEqual([
    "npx consortium service restart 1",
  ]);
});
