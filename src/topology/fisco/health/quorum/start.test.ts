import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareLedgers, foreignNodes, nodeToCompare, planStart, type StoredHeight } from "./start.js";

/** Returns a sealer list from one weight per node, e.g. `3 1 0`. */
const listOf = (weights: string) =>
  Object.fromEntries(
    weights.split(" ").flatMap((one, index) => (one === "0" ? [] : [[`id${index}`, Number(one)]])),
  );

/**
 * `5`: stopped at height 5; `r5`: running; `-`: an empty volume; `?`: unreadable.
 * @param weights the sealer list at a height. Default: every node has weight 1
 */
function nodes(states: string, weights = (_height: number) => states.replace(/\S+/g, "1")): StoredHeight[] {
  return states.split(" ").map((state, index) => {
    const node = { name: `node${index}`, container: `demo-node${index}`, server: `f${index}` };
    if (state === "?") return { ...node, running: false, problem: "unreachable" };
    const height = Number(state.replace(/^\D/, ""));
    return {
      ...node,
      running: state.startsWith("r"),
      id: `id${index}`,
      height,
      sealers: listOf(weights(height)),
      ...(state === "-" ? { empty: true } : {}),
    };
  });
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
  expect(planStart(nodes("5 5"), "demo", recorded).refused).toContain(
    "wake --accept lower-heights --stack demo",
  );
  expect(planStart(nodes("5 9"), "demo", recorded).refused).toBeUndefined();
});

test.each([
  // Observers do not count.
  { states: "5 5 5 9 9 9 9", weights: "1 1 1 1 0 0 0", targets: ["node0"] },
  { states: "5 5 9", weights: "1 1 0", targets: ["node0"] },
  { states: "5 5 5 9", weights: "0 1 1 0", targets: ["node1"] },
  { states: "5 5 ?", weights: "1 1 0", refused: "may have newer blocks" },
  { states: "5 9", weights: "1 0", refused: "copy the data volume of node1" },
  { states: "9 9", weights: "1 0" },
  { states: "- - - 9 9", weights: "0 0 1 1 1" },
  // Of weight 7, 5 is a quorum.
  { states: "5 5 9 9", weights: "3 2 1 1", targets: ["node0"] },
  { states: "9 5 5 5", weights: "3 2 1 1" },
  { states: "- - 9 9", weights: "3 2 1 1", refused: "too many nodes have no data" },
  { states: "? 9 9 9", weights: "3 2 1 1" },
  // Block 9 changed the sealers. A node that is behind still uses the old list.
  { states: "5 5 5 9 9 9 9", before: "1 1 1 1 0 0 0", weights: "1 1 1 1 1 1 1", targets: ["node0"] },
  { states: "- - - 9 9 9 9", before: "1 1 1 1 0 0 0", weights: "1 1 1 1 1 1 1", refused: "have no data" },
  { states: "5 5 5 9 9 9", before: "1 1 1 1 0 0", weights: "0 0 1 1 1 1", targets: ["node2"] },
  { states: "5 9 9 9", before: "9 1 1 1", weights: "1 1 1 1", refused: "copy the data volume of node1" },
])("a start at heights $states counts the weights $weights (before: $before)", (row) => {
  const { states, weights, before = weights, targets, refused } = row;
  const plan = planStart(
    nodes(states, (height) => (height < 9 ? before : weights)),
    "demo",
  );
  expect(plan.sync?.targets).toEqual(targets);
  expect(plan.refused).toEqual(refused && expect.stringContaining(refused));
});

test("nodes without the newest block are never a quorum of any node's list, during or after synchronisation", async () => {
  const chains = fc.integer({ min: 2, max: 7 }).chain((size) => {
    const each = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: size, maxLength: size });
    const list = fc.oneof(each(fc.constant(1)), each(fc.constantFrom(0, 1, 1, 2, 3)));
    return fc.tuple(each(fc.constantFrom("-", "1", "2", "3", "r1", "r2", "r3")), list, list);
  });
  await fc.assert(
    fc.property(chains, ([states, before, after]) => {
      const all = nodes(states.join(" "), (height) => (height < 2 ? before : after).join(" "));
      const isQuorum = (group: readonly StoredHeight[]) =>
        all.some(({ sealers = {} }) => {
          const weightOf = (some: readonly StoredHeight[]) =>
            some.reduce((sum, { id = "" }) => sum + (sealers[id] ?? 0), 0);
          return 3 * weightOf(group) > 2 * weightOf(all);
        });
      fc.pre(!isQuorum(all.filter(({ running }) => running)));
      const { refused, sync } = planStart(all, "demo");
      const behind = all.filter(({ height = 0 }) => all.some((other) => (other.height ?? 0) > height));
      if (refused) return void expect(isQuorum(behind)).toBe(true);
      const synced = ({ name }: StoredHeight) => sync?.targets.includes(name);
      expect(isQuorum(behind.filter((node) => node.running || synced(node)))).toBe(false);
      expect(isQuorum(behind.filter((node) => !synced(node)))).toBe(false);
    }),
    { numRuns: 1000 },
  );
});

test.each([
  ["9 9 9 9", "start"],
  ["5 5 9 9", "start"],
  ["5 5 5 9", "sync"],
  ["- - - 9", "refused"],
  ["- - - -", "refused"],
  ["-", "start"],
  ["5", "start"],
])("a stack with %s of 5 sealers, whose other owners may be behind: %s", (states, expected) => {
  const { refused, sync } = planStart(
    nodes(states, () => "1 1 1 1 1"),
    "demo",
    {},
    "several",
  );
  expect(refused ? "refused" : sync ? "sync" : "start").toBe(expected);
});

test.each([
  ["5 9 9 5", "node1"],
  ["9 9 r5 9", "node2"],
  ["- ? 5 5", "node2"],
  ["- ?", undefined],
])("of nodes at heights %s, %s fetches the partners' blocks", (states, name) => {
  expect(nodeToCompare(nodes(states))?.name).toBe(name);
});

test("of equal ledgers, that of the lightest node is compared, so that it cannot seal alone", () => {
  const sealers = { a: 5, b: 1 };
  const all = ["a", "b"].map((id) => ({
    id,
    name: id,
    container: id,
    server: id,
    running: false,
    height: 9,
    sealers,
  }));
  expect(nodeToCompare(all)?.name).toBe("b");
});

test.each([
  { own: ["a", "b"], role: "observer", sealers: "ab", required: ["shop/n1"] },
  { own: ["a", "b"], role: "free", sealers: "ab", required: [] },
  { own: ["a", "b"], role: "free", sealers: "abp", required: ["shop/n1"] },
  { own: ["a", "b"], role: "free", sealers: "abx", required: ["node x…, which is not in the stack file"] },
  { own: ["a", undefined], role: "free", sealers: "ab", required: [] },
] as const)("with a $role partner node and the sealers $sealers, $required must respond", (row) => {
  const sealers = Object.fromEntries([...row.sealers].map((id) => [id, 1]));
  const own = row.own.map((id) => ({
    name: "n",
    container: "n",
    server: "s",
    running: false,
    ...(id && { id, height: 9, sealers }),
  }));
  const found = foreignNodes(own, [{ name: "shop/n1", id: "p", role: row.role }]);
  expect(found.map(({ name }) => name)).toEqual(row.required);
});

test.each([
  { announced: { a: 9, b: 8 }, unreachable: [], ahead: [], reached: ["a", "b"] },
  { announced: { a: 0, b: 10 }, unreachable: [], ahead: ["b"], reached: [] },
  { announced: { a: 0, own: 99 }, unreachable: ["b"], ahead: [], reached: [] },
])("a node at height 9 that hears $announced lacks $unreachable and $ahead", ({ announced, ...expected }) => {
  const compared = compareLedgers(
    { height: 9, peerHeights: announced as Record<string, number>, peerHashes: { a: "aa", b: "bb" } },
    ["a", "b"].map((id) => ({ id, name: id })),
  );
  const names = Object.entries(compared).map(([key, all]) => [key, all.map(({ name }) => name)]);
  expect(Object.fromEntries(names)).toEqual(expected);
});

test("an observer that was deleted from the stack file must still respond", () => {
  const own = { name: "n", container: "n", server: "s", running: false, id: "a", height: 9 };
  expect(foreignNodes([{ ...own, sealers: { a: 1 }, observers: ["x"] }], [])).toEqual([
    { id: "x", name: "node x…, which is not in the stack file" },
  ]);
});
