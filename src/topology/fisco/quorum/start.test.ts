import fc from "fast-check";
import { expect, test } from "vitest";
import { planStart, type StoredHeight } from "./start.js";

/** `5`: stopped at height 5; `r5`: running; `-`: an empty volume; `?`: unreadable. */
function nodes(states: string): StoredHeight[] {
  return states.split(" ").map((state, index) => ({
    name: `node${index}`,
    container: `demo-node${index}`,
    server: `f${index}`,
    running: state.startsWith("r"),
    ...(state === "?"
      ? { problem: "unreachable" }
      : state === "-"
        ? { height: 0, empty: true }
        : { height: Number(state.replace("r", "")) }),
  }));
}

test.each([
  ["9 9 9 9", undefined],
  ["5 5 9 9", undefined],
  ["- - r9 r9", undefined],
  ["- - - -", undefined],
  ["9 ?", undefined],
  ["5 9", undefined],
  ["5 5 5 9", { source: "node3", targets: ["node0"], height: 9 }],
  ["5 r5 r6 9", { source: "node3", targets: ["node1"], height: 9 }],
  ["- - 5 r9", { source: "node3", targets: ["node2"], height: 9 }],
  ["r5 r5 5 r9", { source: "node3", targets: ["node0"], height: 9 }],
  ["5 5 5 5 5 5 9", { source: "node6", targets: ["node0", "node1"], height: 9 }],
])("nodes at heights %s may start; required synchronisation: %j", (states, sync) => {
  const plan = planStart(nodes(states), "demo");
  expect([plan.refused, plan.sync]).toEqual([undefined, sync]);
});

test.each([
  ["5 5 5 ?", "on f0: docker start demo-node0"],
  ["r5 r5 5 ?", "node3: unreachable"],
  ["- - - ?", "may have newer blocks"],
  ["5 ? ?", "may have newer blocks"],
  ["- - - r9", "too many nodes have no data"],
])("nodes at heights %s are not started", (states, text) => {
  expect(planStart(nodes(states), "demo").refused).toContain(text);
});

test("the start is rejected unless at least one node has reached the height recorded at hibernation", () => {
  const recorded = { node0: { "group 1": 9 } };
  expect(planStart(nodes("5 5"), "demo", recorded).refused).toContain("wake --force --stack demo");
  expect(planStart(nodes("5 9"), "demo", recorded).refused).toBeUndefined();
});

test("the quorum size is computed from the sealer count in the nodes' ledgers", () => {
  const fewer = nodes("5 5 5 9 9 9 9").map((node) => ({ ...node, sealers: 4 }));
  expect(planStart(fewer, "demo").sync?.targets).toEqual(["node0"]);
});

test.each([
  { states: "5 5 9", sealers: 2, targets: ["node0"], refused: undefined },
  { states: "5 5 ?", sealers: 2, targets: undefined, refused: "may have newer blocks" },
  { states: "5 9", sealers: 1, targets: undefined, refused: "copy the data volume of node1" },
  { states: "9 9", sealers: 1, targets: undefined, refused: undefined },
])(
  "a start at heights $states counts only the $sealers sealers, not the observer",
  ({ states, sealers, targets, refused }) => {
    const plan = planStart(
      nodes(states).map((node) => (node.problem ? node : { ...node, sealers })),
      "demo",
    );
    expect(plan.sync?.targets).toEqual(targets);
    expect(plan.refused).toEqual(refused && expect.stringContaining(refused));
  },
);

test("nodes without the newest block never form a quorum, during or after synchronisation", () => {
  const state = fc.constantFrom("-", "1", "2", "3", "r1", "r2", "r3");
  const sizes = fc.constantFrom({ size: 4, needed: 3 }, { size: 6, needed: 5 }, { size: 7, needed: 5 });
  fc.assert(
    fc.property(sizes, fc.array(state, { minLength: 7, maxLength: 7 }), ({ size, needed }, states) => {
      const all = nodes(states.slice(0, size).join(" "));
      fc.pre(all.filter(({ running }) => running).length < needed);
      const { refused, sync } = planStart(all, "demo");
      if (refused) return;
      const behind = all.filter(({ height = 0 }) => all.some((other) => (other.height ?? 0) > height));
      const synced = ({ name }: StoredHeight) => sync?.targets.includes(name);
      expect(behind.filter((node) => node.running || synced(node)).length).toBeLessThan(needed);
      expect(behind.filter((node) => !synced(node)).length).toBeLessThan(needed);
    }),
    { numRuns: 1000 },
  );
});
