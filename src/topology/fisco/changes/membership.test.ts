import * as fc from "fast-check";
import { expect, test } from "vitest";
import { chainOf, desiredOf } from "../../../../test/support/topology/fisco/health.js";
import { changeText, planChanges, quorumObstacle } from "./membership.js";

/** Plans and simulates the changes between two chains. Nodes with the fault `x` in `from` are inactive. */
function plan(from: string, to: string) {
  const active = new Set(
    from.split(" ").flatMap((word, index) => (word.endsWith("x") ? [] : String(index + 1))),
  );
  const changes = planChanges(chainOf(from), desiredOf(to), active);
  return { changes, obstacle: quorumObstacle(chainOf(from), changes, active) };
}

test.each([
  ["1 o f", "1 o f", []],
  ["1 f", "1 o", ["2: free → observer"]],
  ["1 f", "1 3", ["2: free → observer", "2: observer → sealer (weight 3)"]],
  ["1 1 1 o", "1 2 o f", ["2: sealer → sealer (weight 2)", "4: observer → free", "3: sealer → observer"]],
  // The only sealer is replaced.
  ["1 f", "f 1", ["2: free → observer", "2: observer → sealer", "1: sealer → free"]],
  // An inactive sealer leaves before an active one.
  ["1 1 1 1x", "f 1 1 f", ["4: sealer → free", "1: sealer → free"]],
  // Nodes that the stack does not know are left unchanged.
  ["1 1 o", "1", []],
])("from %s to %s, the changes are %j", (from, to, texts) => {
  const { changes, obstacle } = plan(from, to);
  expect([changes.map(changeText), obstacle]).toEqual([texts, undefined]);
});

test.each([
  ["1", "o", '"1: sealer → observer" would leave the chain with no sealer'],
  [
    "1 1 1 1x",
    "f 1 1 1",
    '"1: sealer → free" would leave the chain with an active weight of 2 out of 3, but 3 is required',
  ],
  [
    "1 1 1 1x",
    "1 1 1 2",
    '"4: sealer → sealer (weight 2)" would leave the chain with an active weight of 3 out of 5, but 4 is required',
  ],
  [
    "1 1 1x 1x",
    "1 1 f f",
    "the chain cannot commit transactions: it has an active weight of 2 out of 4, but 3 is required",
  ],
  ["1 1 1 1 ox", "1 1 1 1 1", '"5: observer → sealer" requires 5 to be running'],
  ["1 fx", "1 o", '"2: free → observer" requires 2 to be running'],
  ["1 ox", "1 f", undefined],
  ["1 1 1x 1x", "1 1 1 1", undefined],
])("from %s to %s, the obstacle is: %s", (from, to, obstacle) => {
  expect(plan(from, to).obstacle).toBe(obstacle);
});

test("a node that the stack file has not changed keeps the role that it was given in the console", () => {
  const desired = desiredOf("1 1 2").map((node) => ({ ...node, settled: node.name !== "3" }));
  expect(planChanges(chainOf("1 f 1"), desired, new Set("123")).map(({ name }) => name)).toEqual(["3"]);
});

test("the planned order keeps a quorum if and only if any order does", async () => {
  const standing = fc.constantFrom("f", "o", "1", "1", "2", "3", "7");
  const node = fc
    .record({ from: standing, to: standing, active: fc.constantFrom(true, true, false) })
    // A node must be running to join or to be promoted, in any order.
    .filter(({ from, to, active }) => active || Number(from) > 0 || to === "f");
  const outcomes = new Set<string>();
  await fc.assert(
    fc.property(fc.array(node, { minLength: 1, maxLength: 6 }), (nodes) => {
      const indices = nodes.flatMap(({ from, to }, index) => (from === to ? [] : index));
      fc.pre(indices.length > 0);
      const hasQuorum = (done: readonly number[]) => {
        const weights = nodes.map((one, index) => Number(done.includes(index) ? one.to : one.from) || 0);
        const total = weights.reduce((sum, weight) => sum + weight, 0);
        const active = weights.reduce((sum, weight, index) => sum + (nodes[index]?.active ? weight : 0), 0);
        return 3 * active > 2 * total;
      };
      const completes = (done: readonly number[]): boolean =>
        hasQuorum(done) &&
        (done.length === indices.length ||
          indices.some((next) => !done.includes(next) && completes([...done, next])));
      const { changes, obstacle } = plan(
        nodes.map(({ from, active }) => (active ? from : `${from}x`)).join(" "),
        nodes.map(({ to }) => to).join(" "),
      );
      expect(obstacle === undefined).toBe(completes([]));
      const order = [...new Set(changes.map(({ id }) => Number(id) - 1))];
      expect(order.toSorted()).toEqual(indices);
      const keepsQuorum = (some: readonly number[]) =>
        some.every((_, nth) => hasQuorum(some.slice(0, nth + 1)));
      if (obstacle === undefined) expect(keepsQuorum(order)).toBe(true);
      outcomes.add(obstacle ? "impossible" : keepsQuorum(indices) ? "possible" : "depends on the order");
    }),
    { numRuns: 2000 },
  );
  expect(outcomes.size).toBe(3);
});
