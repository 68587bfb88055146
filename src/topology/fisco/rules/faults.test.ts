import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import { onServers, stackWith } from "../../../../test/support/topology/fisco/stack.js";
import { faultTolerance } from "../../../protocols/fisco/fault-tolerance.js";
import { runRules } from "../../rules/rule.js";
import { enoughSealers, sealerSurplus } from "./index.js";
import { serverFaults, singleServer, toleranceAccepted, zoneFaults } from "./spread.js";

test.each([
  { sealers: 1, mayFail: 0, needed: 1 },
  { sealers: 2, mayFail: 0, needed: 2 },
  { sealers: 3, mayFail: 0, needed: 3 },
  { sealers: 4, mayFail: 1, needed: 3 },
  { sealers: 5, mayFail: 1, needed: 4 },
  { sealers: 6, mayFail: 1, needed: 5 },
  { sealers: 7, mayFail: 2, needed: 5 },
  { sealers: 10, mayFail: 3, needed: 7 },
  { sealers: 13, mayFail: 4, needed: 9 },
])("a chain of $sealers nodes tolerates $mayFail failures and requires $needed nodes", (tolerance) => {
  expect(faultTolerance(Array(tolerance.sealers).fill(1))).toEqual({
    ...tolerance,
    weight: tolerance.sealers,
  });
});

/** `count` nodes, each on a server of its own. */
const spreadOut = (count: number, acceptNoFaultTolerance = false) => {
  const names = Array.from({ length: count }, (_, index) => `s${index}`);
  return stackWith(
    { agencies: onServers(...names), acceptNoFaultTolerance },
    { servers: serversOf(Object.fromEntries([...names, "spare"].map((name) => [name, undefined]))) },
  );
};

test.each([
  { count: 4, accept: false, refused: false },
  { count: 3, accept: false, refused: true },
  { count: 2, accept: false, refused: true },
  { count: 2, accept: true, refused: false },
  { count: 1, accept: true, refused: false },
  { count: 0, accept: true, refused: true },
])(
  "a chain of $count nodes with acceptNoFaultTolerance=$accept is validated (rejected: $refused)",
  ({ count, accept, refused }) => {
    const paths = runRules([enoughSealers], spreadOut(count, accept)).map(({ path }) => path);
    expect(paths).toEqual(refused ? ["fisco.agencies"] : []);
  },
);

test.each([
  { count: 2, better: [] },
  { count: 4, better: [] },
  { count: 5, better: ["4, or 7 to tolerate one more failure"] },
  { count: 6, better: ["4, or 7 to tolerate one more failure"] },
  { count: 7, better: [] },
  { count: 12, better: ["10, or 13 to tolerate one more failure"] },
])("suggests $better for a chain of $count nodes", ({ count, better }) => {
  expect(runRules([sealerSurplus], spreadOut(count)).map(({ allowed }) => allowed)).toEqual(better);
});

describe("the number of nodes per server or zone is limited", () => {
  const zones = { u1: "a", u2: "b", b1: "c", b2: "a" };

  test.each([
    { servers: ["u1", "u2", "b1", "b2"], accept: false, found: [] },
    { servers: ["u1", "u1", "b1", "b2"], accept: false, found: ["2 of 4 sealers: node0, node1"] },
    { servers: ["u1", "u1", "b1", "b2"], accept: true, found: [] },
    // Another rule covers fewer than 4 nodes.
    { servers: ["u1", "u1"], accept: false, found: [] },
    { servers: ["u1", "u1", "u2", "u2", "b1", "b1", "b2"], accept: false, found: [] },
    {
      servers: ["u1", "u1", "u1", "u2", "b1", "b1", "b2"],
      accept: false,
      found: ["3 of 7 sealers: node0, node1, node2"],
    },
  ])(
    "reports $found for servers $servers with acceptNoFaultTolerance=$accept",
    ({ servers, accept, found }) => {
      const stack = stackWith({ agencies: onServers(...servers), acceptNoFaultTolerance: accept });
      expect(runRules([serverFaults], stack).map((one) => one.found)).toEqual(found);
    },
  );

  test.each([
    { zones: {}, found: [] },
    { zones: { u1: "a", u2: "b", b1: "c", b2: "d" }, found: [] },
    { zones, found: ["2 of 4 sealers: node0, node3"] },
    { zones: { u1: "a", u2: undefined, b1: undefined, b2: undefined }, found: [] },
    { zones: { u1: "a", u2: "a", b1: "a", b2: "a" }, found: ["4 of 4 sealers: node0, node1, node2, node3"] },
  ])("reports $found for zones $zones", ({ zones: given, found }) => {
    const all = { u1: undefined, u2: undefined, b1: undefined, b2: undefined, ...given };
    expect(
      runRules([zoneFaults], stackWith({}, { servers: serversOf(all) })).map((one) => one.found),
    ).toEqual(found);
  });

  test.each([
    { tier: "production" as const, servers: ["u1", "u1"], accept: true, warned: true },
    { tier: "production" as const, servers: ["u1", "u2"], accept: true, warned: false },
    { tier: "production" as const, servers: ["u1", "u1"], accept: false, warned: false },
    { tier: "trial" as const, servers: ["u1", "u1"], accept: true, warned: false },
  ])(
    "the single-server rule evaluates servers $servers in tier $tier with acceptNoFaultTolerance=$accept (warning: $warned)",
    ({ tier, servers, accept, warned }) => {
      const stack = stackWith({ agencies: onServers(...servers), acceptNoFaultTolerance: accept }, { tier });
      expect(runRules([singleServer], stack).map(({ path }) => path)).toEqual(
        warned ? ["fisco.agencies"] : [],
      );
    },
  );

  test.each([
    { what: "4 nodes on separate servers", servers: ["u1", "u2", "b1", "b2"], zones: {}, warned: true },
    { what: "2 of 4 nodes on one server", servers: ["u1", "u1", "b1", "b2"], zones: {}, warned: false },
    { what: "2 of 4 nodes in one zone", servers: ["u1", "u2", "b1", "b2"], zones, warned: false },
    { what: "2 nodes", servers: ["u1", "u2"], zones: {}, warned: false },
  ])(
    "acceptNoFaultTolerance is checked for a chain with $what (reported as unnecessary: $warned)",
    ({ servers, zones: given, warned }) => {
      const all = { u1: undefined, u2: undefined, b1: undefined, b2: undefined, ...given };
      const stack = stackWith(
        { agencies: onServers(...servers), acceptNoFaultTolerance: true },
        { servers: serversOf(all) },
      );
      const paths = runRules([toleranceAccepted], stack).map(({ path }) => path);
      expect(paths).toEqual(warned ? ["fisco.acceptNoFaultTolerance"] : []);
    },
  );
});

/** 4 to 13 nodes, each on one of up to 13 servers, each server in one of up to 6 zones or in none. */
const placements = fc
  .record({ nodes: fc.integer({ min: 4, max: 13 }), servers: fc.integer({ min: 1, max: 13 }) })
  .chain(({ nodes, servers }) =>
    fc.record({
      on: fc.array(fc.integer({ min: 0, max: servers - 1 }), { minLength: nodes, maxLength: nodes }),
      zones: fc.array(fc.option(fc.constantFrom("a", "b", "c", "d", "e", "f"), { nil: undefined }), {
        minLength: servers,
        maxLength: servers,
      }),
    }),
  );

function stackOf({ on, zones }: { on: readonly number[]; zones: readonly (string | undefined)[] }) {
  return stackWith(
    { agencies: onServers(...on.map((index) => `s${index}`)) },
    { servers: serversOf(Object.fromEntries(zones.map((zone, index) => [`s${index}`, zone]))) },
  );
}

/** Checks by counting whether at least n - f nodes remain after a loss. */
function survives(on: readonly number[], lost: (server: number) => boolean): boolean {
  const left = on.filter((server) => !lost(server)).length;
  const mayFail = [0, 0, 0, 0, 1, 1, 1, 2, 2, 2, 3, 3, 3, 4][on.length] ?? 0;
  return left >= on.length - mayFail;
}

test("a server without a zone is reported if and only if its loss stops the chain", async () => {
  await fc.assert(
    fc.property(placements, ({ on, zones }) => {
      const complained = runRules([serverFaults], stackOf({ on, zones: zones.map(() => undefined) })).length;
      const stopping = [...new Set(on)].filter((lost) => !survives(on, (one) => one === lost));
      expect(complained).toBe(stopping.length);
    }),
    { numRuns: 200 },
  );
});

test("each zone, or server without a zone, is reported once if its loss stops the chain, and otherwise not", async () => {
  await fc.assert(
    fc.property(placements, (placement) => {
      const { on, zones } = placement;
      const complained = runRules([serverFaults, zoneFaults], stackOf(placement)).length;
      const domainOf = (server: number) => zones[server] ?? server;
      const stopping = [...new Set(on.map(domainOf))].filter(
        (lost) => !survives(on, (server) => domainOf(server) === lost),
      );
      expect(complained).toBe(stopping.length);
    }),
    { numRuns: 200 },
  );
});

test("acceptNoFaultTolerance is reported as unnecessary exactly when it suppresses nothing", async () => {
  await fc.assert(
    fc.property(placements, (placement) => {
      const stack = stackOf(placement);
      const complained = runRules([serverFaults, zoneFaults], stack).length > 0;
      const accepting = { ...stack, fisco: { ...stack.fisco, acceptNoFaultTolerance: true } };
      expect(runRules([serverFaults, zoneFaults], accepting)).toEqual([]);
      expect(runRules([toleranceAccepted], accepting).length).toBe(complained ? 0 : 1);
    }),
    { numRuns: 200 },
  );
});
