import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  membersOf,
  type Observed,
  observedChain,
} from "../../../../../test/support/topology/fisco/health.js";
import { notInSync } from "../../../health/quorum/in-sync.js";
import { mayRestart, obstaclesToStopping } from "../../../health/quorum/may-restart.js";
import { consensusOf, hasQuorum } from "./consensus.js";
import { sealerRules } from "./sealer.js";

describe("consensus", () => {
  test.each([
    ["1 1 1 1 o f", "1234", true],
    ["1 1 1 1z", "123", true],
    ["1 1 1z 1z", "12", false],
    ["1 1 1x 1x o o", "", false],
    ["1g 1 1 1", "234", true],
    ["1b 1 1 1a", "23", false],
    ["3 2 1x 1x", "12", true],
    ["3x 2 1 1", "", false],
  ])("in state %s has the active sealers %j (quorum: %s)", (now, active, quorum) => {
    const health = observedChain(now);
    const consensus = consensusOf(membersOf(health), health);
    expect([[...consensus.active].join(""), hasQuorum(consensus)]).toEqual([active, quorum]);
  });

  test.each<[string, Observed["but"], string]>([
    ["1g 1 1 1", { 1: { height: 900 } }, "1"],
    // A new node comes first in the list of members.
    ["og 1", { 1: { height: 0 } }, "1"],
    ["1 1 1 1", { 2: { nodeId: "1" } }, "2"],
  ])(
    "in state %s with %j ignores node %s, which has another genesis block or a used ID",
    (now, but, idle) => {
      const health = observedChain(now, { but: but ?? {} });
      expect([...consensusOf(membersOf(health), health).idle.keys()]).toEqual([idle]);
    },
  );

  test.each([
    ["1 1 1 1 2 3", ["6", "5"]],
    ["1 1 1 1x 2 3", ["6", "5"]],
    // The frozen member's ID is unknown, so it is assumed to be the heaviest.
    ["1 1 1 1z 2 3", ["5", "4"]],
    ["1 1 1 1 2x 3", ["6"]],
  ])("of the first four nodes of %s counts the external sealers %j", (now, external) => {
    const members = ["1", "2", "3", "4"].map((name) => ({ name }));
    expect(consensusOf({ members }, observedChain(now)).external).toEqual(external);
  });
});

function verdict(now: string, stopping: string): string {
  const health = observedChain(now);
  const permission = mayRestart(membersOf(health), health, [...stopping]);
  if (!permission.ok) return permission.refused.replace(/^.*now: /, "");
  return permission.warnings.length > 0 ? "interrupted" : "ok";
}

test.each([
  ["1 1 1 1 o f", "123456", "ok"],
  ["1 1 1 1x o f", "56", "ok"],
  ["1 1 1 1 ox", "1", "ok"],
  ["1 1 1 1x o", "1", "2 of 4 sealers would be left, but 3 must agree on a block"],
  ["1 1 1 1z o", "1", "2 of 4 sealers would be left, but 3 must agree on a block"],
  ["1 1 1 1g", "1", "2 of 4 sealers would be left, but 3 must agree on a block"],
  ["1 1 1 1g", "41", "ok"],
  // With two of four down, only a broken sealer may restart.
  ["1 1 1x 1x", "1", "1 of 4 sealers would be left, but 3 must agree on a block"],
  ["1 1 1x 1x", "341", "ok"],
  ["1a 1 1x 1x", "1", "ok"],
  ["2 2 1 1 1x", "3", "ok"],
  ["2 2 1 1 1x", "1", "a weight of 4 out of 7 would be left, but 5 must agree on a block"],
  ["2 2x 1 1 1", "21", "ok"],
  ["3 2 1 1", "234", "ok"],
  ["3 2 1 1", "1", "interrupted"],
  ["1 o", "2", "ok"],
  ["1 o", "1", "interrupted"],
])("in state %s, restarting %s in turn gives: %s", (now, stopping, message) => {
  expect(verdict(now, stopping)).toBe(message);
});

test("a running sealer restarts without a warning if and only if more than two thirds of the weight remain", async () => {
  const node = fc.tuple(
    fc.constantFrom("o", "f", "1", "1", "2", "5"),
    fc.constantFrom("", "", "", "", ..."xzuab"),
  );
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 3 }), fc.array(node, { maxLength: 8 }), (own, others) => {
      const weightOf = (nodes: typeof others) =>
        nodes.reduce((sum, [weight]) => sum + (Number(weight) || 0), 0);
      const total = own + weightOf(others);
      const left = weightOf(others.filter(([, fault]) => fault === ""));
      fc.pre(3 * (left + own) > 2 * total);
      const now = [own, ...others.map((one) => one.join(""))].join(" ");
      expect(verdict(now, "1") === "ok").toBe(3 * left > 2 * total);
    }),
    { numRuns: 1000 },
  );
});

test.each<[string, Observed, string[]]>([
  ["1 1 1 1", {}, []],
  ["o 1 1 1", {}, []],
  ["fa 1 1 1", {}, []],
  ["ob 1 1 1", {}, ["group 1: height 9 of 20"]],
  ["oa 1 1 o", {}, ["is not connected to 2, 3"]],
  ["1i 1 1 1", {}, ["does not take part in consensus: height and view are stalled"]],
  ["1 1 1 1", { seconds: 2, but: { 1: { viewChange: "idle" } } }, ["has not joined the current view"]],
  // A new sealer of an idle chain stays in a view change until it leads.
  ["1 1 1 1", { seconds: 11, but: { 1: { viewChange: "idle" } } }, []],
])("on a 3.x chain in state %s with %j, node 1 is in sync unless it: %j", (now, options, unmet) => {
  const health = observedChain(now, options);
  const conditions = notInSync(membersOf(health), "1", health, { "group 1": 20 });
  expect(conditions.map(({ condition }) => condition)).toEqual(unmet);
});

describe("after most sealers have restarted", () => {
  const restarted = { view: 0, viewChange: "idle", timeouts: 1 } as const;
  const survivor = { view: 74, viewChange: "none", timeouts: 0 } as const;
  const one = { all: restarted, 1: survivor };

  test.each<[string, Observed, string[]]>([
    ["1 1 1 1x", { but: one }, ["1"]],
    ["1 1 1 1", { but: { all: { view: 1 }, 1: survivor } }, ["1"]],
    ["1 1 1 1", { but: { all: { view: 69 }, 1: survivor } }, []],
    // Node 1 was read later than the others.
    ["1 1 1 1x", { but: { 1: { view: 14, height: 30 } } }, []],
    ["1 1 1 1x", { but: { ...one, 2: survivor } }, []],
    ["2 1 1 1", { but: one }, []],
    // The view of a connected sealer that does not respond is unknown.
    ["1 1 1 1z", { but: one }, []],
    // It must keep running until the others have its blocks.
    ["1 1b 1b 1b", { but: one }, []],
    ["1 1 1 1x", { but: { all: restarted, 1: { timeouts: 10 } } }, ["1"]],
    // A new sealer of an idle chain times out until it leads.
    ["1 1 1 1", { but: { all: { view: 1 }, 1: { ...restarted, timeouts: 10 } } }, []],
    ["1 1 1 1", { version: "2.9.1", but: { 1: { view: 900 } } }, []],
  ])("in state %s with %j, the sealers %j are too far ahead", (now, options, ahead) => {
    const health = observedChain(now, options);
    expect(consensusOf(membersOf(health), health).ahead).toEqual(ahead);
  });

  test("a start that needs the remaining sealer asks for its restart, which is allowed", () => {
    const health = observedChain("1 1 1 1x", { but: one });
    const condition =
      "has a higher view than the restarted sealers can adopt; run npx consortium service restart 1";
    expect(notInSync(membersOf(health), "2", health, {})).toEqual([
      { member: "1", condition, needsAction: true },
    ]);
    const starting = observedChain("1 1 1 1s", { but: one });
    expect(notInSync(membersOf(starting), "2", starting, {})).toMatchObject([{ needsAction: false }]);
    expect(mayRestart(membersOf(health), health, ["1"]).ok).toBe(true);
  });

  test("a quorum without the remaining sealer tolerates no restart of another", () => {
    const health = observedChain("1 1 1 1", { but: { all: { view: 1 }, 1: survivor } });
    expect(notInSync(membersOf(health), "2", health, {})).toEqual([]);
    expect(mayRestart(membersOf(health), health, ["2"]).ok).toBe(false);
  });
});

test.each([
  ["3.2.0", "1 1 1 1 o", 0],
  ["3.2.0", "1i 1 1 1", 9000],
  ["2.9.1", "1 1 1 1 oi", 0],
  ["2.9.1", "1i 1 1 1", 9000],
])("a %s chain in state %s is probed for another %i ms", (version, now, ms) => {
  const health = observedChain(now, { version });
  expect(sealerRules.probeTimeoutMs?.(membersOf(health), health)).toBe(ms);
});

test.each([
  ["1 1 1 1 f", []],
  ["1 1 1 1 o", []],
  ["1 1 1 1 1", ["is still a sealer of the chain"]],
])("in state %s, deleting the removed node 5 has the obstacles %j", (now, conditions) => {
  const members = ["1", "2", "3", "4"].map((name) => ({ name }));
  expect(obstaclesToStopping({ members }, observedChain(now), "5").map(({ condition }) => condition)).toEqual(
    conditions,
  );
});
