import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { StoredResource } from "../../../../test/support/state/stored.js";
import {
  storedAction,
  storedCommand,
  storedJournal,
  storedResource,
  storedStatus,
} from "../../../../test/support/state/stored.js";
import {
  type FiscoInput,
  genesisRecordOf,
  serversOf,
  settingsOf,
} from "../../../../test/support/topology/fisco/chain.js";
import { planNetwork } from "../../plan/plan.js";
import type { ChainRecord } from "../state.js";
import { movingNodes, nextRecord, rekeyedNodes, withHistory, withRetired } from "./history.js";
import { unsupportedChanges } from "./refusals.js";

type Nodes = FiscoInput["agencies"][string]["nodes"];

const servers = serversOf(Object.fromEntries([..."abcdefghijklmnop"].map((name) => [name, undefined])));
const initial: Nodes = { n1: "a", n2: "b", n3: "c", n4: "d" };

/** Plans an update. `failed` is the state if it fails before any node changes, and `done` if it succeeds. */
function update(state: readonly StoredResource[], nodes: Nodes, more: Partial<FiscoInput> = {}) {
  const input = { version: "3.2.0", agencies: { bank: { nodes } }, ...more };
  const planned = planNetwork(settingsOf(input, { servers }), { stack: "prod" });
  const { fisco } = planned.networks;
  if (!fisco) throw new Error("no chain");
  const plan = withHistory(planned, fisco, storedStatus(state));
  const record = nextRecord(plan.networks.fisco ?? fisco, storedStatus(state));
  const recorded = storedAction("fisco:ChainRecord", record);
  const checks = plan.services.map(({ name, server, volumes }) =>
    storedCommand("request-deletion", {
      quorum: "fisco",
      member: { name, server: { name: server }, volumes: [volumes[0]?.name] },
    }),
  );
  return {
    plan,
    fisco,
    record,
    errors: unsupportedChanges(planned, fisco, storedStatus(state)),
    moving: movingNodes(planned, storedStatus(state)).map(({ name }) => name),
    failed: [recorded, ...state.filter(({ name }) => name !== recorded.name)],
    done: [
      recorded,
      ...checks,
      storedAction("fisco:ConsensusMembership", {
        revision: 0,
        chain: input,
        rotatedKeys: plan.networks.fisco?.rotatedKeys,
      }),
    ],
  };
}

const created = update([], initial);
const onDisk = { server: "b", dataDirectory: "/mnt/b" };
const changedIn = ({ nodes, revision }: ChainRecord) =>
  Object.keys(nodes).filter((name) => nodes[name]?.changed === revision);

describe.each<{
  change: string;
  nodes: Nodes;
  more?: Partial<FiscoInput>;
  names: string[];
  moving?: string[];
}>([
  { change: "an added node", nodes: { ...initial, n0: "e" }, names: ["n0"] },
  { change: "a removed node", nodes: { n1: "a", n3: "c", n4: "d" }, names: ["n2"] },
  { change: "a new weight", nodes: { ...initial, n2: { server: "b", weight: 2 } }, names: ["n2"] },
  { change: "a new server", nodes: { ...initial, n2: "e" }, names: ["n2"], moving: ["n2"] },
  { change: "a new disk", nodes: { ...initial, n2: onDisk }, names: ["n2"], moving: ["n2"] },
  {
    change: "an upgrade",
    nodes: initial,
    more: { version: "3.7.3", compatibilityVersion: "3.7.2" },
    names: [],
  },
])("$change", ({ nodes, more, names, moving = [] }) => {
  const changed = update(created.done, nodes, more);

  test("is accepted, and gets a new revision that marks only the changed nodes", () => {
    expect(changed).toMatchObject({ errors: [], moving, record: { revision: 2 } });
    expect(changedIn(changed.record)).toEqual(names);
  });

  test.each(["done", "failed"] as const)(
    "gives the same record and plan when it is repeated (%s)",
    (outcome) => {
      const again = update(changed[outcome], nodes, more);
      expect([again.record, again.plan, again.errors]).toEqual([changed.record, changed.plan, []]);
      expect(again.moving).toEqual(outcome === "done" ? [] : moving);
    },
  );

  test("can be reverted after a failure, with a new revision that reconciles the membership", () => {
    const reverted = update(changed.failed, initial);
    expect(reverted).toMatchObject({ errors: [], moving: [], record: { revision: 3, version: "3.2.0" } });
    expect(changedIn(reverted.record)).toEqual(names);
    const roles = Object.entries(reverted.record.nodes).map(([name, { role, weight }]) => [
      name,
      role,
      weight,
    ]);
    expect(roles).toEqual([
      ...Object.keys(initial).map((name) => [name, "sealer", 1]),
      ...("n0" in nodes ? [["n0", "free", 0]] : []),
    ]);
  });
});

test("a new disk changes no file of any node", () => {
  const { plan } = update(created.done, { ...initial, n2: onDisk });
  expect(plan.services.map(({ files }) => files)).toEqual(created.plan.services.map(({ files }) => files));
});

test("a chain from a release without records keeps its files", () => {
  const { fisco, plan } = update([], initial, { version: "2.9.1" });
  const old = [storedAction("fisco:GenesisRecord", { genesisSettings: genesisRecordOf(fisco) })];
  expect(update(old, initial, { version: "2.9.1" })).toMatchObject({ record: { revision: 0 }, plan });
  const added = update(old, { ...initial, n0: "e" }, { version: "2.9.1" });
  expect(added.plan.services.slice(1)).toEqual(plan.services);
});

describe("a change gets one error, whose remedy is accepted:", () => {
  const upgraded = update(created.done, initial, { version: "3.7.3" }).done;
  const withoutN4 = update(created.done, { n1: "a", n2: "b", n3: "c" }).done;
  const inShop = (name: string) => ({
    agencies: { bank: { nodes: { n1: "a", n2: "b", n3: "c" } }, shop: { nodes: { [name]: "e" } } },
  });

  test("a downgrade", () => {
    expect(update(upgraded, initial, { version: "3.2.7" }).errors).toMatchObject([
      { path: "fisco.version", remedy: "restore version 3.7.3 and its image" },
    ]);
    expect(update(upgraded, initial, { version: "3.7.3" }).errors).toEqual([]);
  });

  test("a downgrade of a chain whose creation failed", () => {
    const { failed } = update([], initial, { version: "3.7.3" });
    expect(update(failed, initial).errors).toMatchObject([{ path: "fisco.version" }]);
  });

  test.each([created.done, withoutN4].map((state) => ({ state })))(
    "a node in another agency (%#)",
    ({ state }) => {
      expect(update(state, {}, inShop("n4")).errors).toMatchObject([
        {
          path: "fisco.agencies.shop.nodes.n4",
          remedy: "list n4 under bank, or use a new name for the node of shop",
        },
      ]);
      expect([...update(state, initial).errors, ...update(state, {}, inShop("n5")).errors]).toEqual([]);
    },
  );

  test("two moves", () => {
    const both = { ...initial, n1: "e", n2: onDisk };
    expect(update(created.done, both).errors).toMatchObject([
      { found: "n1, n2", remedy: "move n1 first and the others in later updates" },
    ]);
    const first = update(created.done, { ...initial, n1: "e" });
    expect([...first.errors, ...update(first.done, both).errors]).toEqual([]);
  });
});

test("after any updates, one node of each pair dials the other, and a new node changes no other node", async () => {
  const edit = fc.record({
    index: fc.nat(7),
    removes: fc.boolean(),
    outcome: fc.constantFrom("done", "done", "failed"),
  });
  await fc.assert(
    fc.property(fc.constantFrom("2.9.1", "3.7.3"), fc.array(edit, { maxLength: 8 }), (version, edits) => {
      // Each node has two servers of its own, between which it moves.
      const homes = "abcdefgh";
      const spares = "ijklmnop";
      let nodes: Nodes = { n3: "d", n4: "e" };
      let last = update([], nodes, { version });
      let state = last.done;
      for (const { index, removes, outcome } of edits) {
        const name = `n${index}`;
        const { [name]: was, ...others } = nodes;
        const server = (was === homes[index] ? spares : homes).charAt(index);
        nodes = removes && was && Object.keys(others).length > 0 ? others : { ...others, [name]: server };
        const next = update(state, nodes, { version });
        const { services, quorums, networks } = next.plan;
        const dials = (from: string, { address, p2pPort }: { address: string; p2pPort: number }) =>
          JSON.stringify(services.find((one) => one.name === from)?.files).includes(`${address}:${p2pPort}`);
        for (const a of networks.fisco?.nodes ?? [])
          for (const b of networks.fisco?.nodes ?? []) {
            expect(Number(dials(a.name, b)) + Number(dials(b.name, a))).toBe(a === b ? 0 : 1);
            expect(a.dials.includes(b.name)).toBe(dials(a.name, b));
          }
        if (was === undefined)
          expect(services.filter((one) => one.name !== name)).toEqual(last.plan.services);
        if (name in nodes) expect(quorums[0]?.members[0]).toEqual(services.find((one) => one.name === name));
        [last, state] = [next, next[outcome]];
      }
    }),
    { numRuns: 60 },
  );
});

describe("a node without a container in the state", () => {
  const withoutNodes = created.done.filter(({ name }) => name !== "request-deletion");
  const volume = storedResource("docker:index/volume:Volume", "prod-n2-data");

  test.each([
    { n2: "e", found: "e" },
    { n2: onDisk, found: "b:/mnt/b" },
  ])("cannot move to $found while its volume is retained", ({ n2, found }) => {
    const { errors } = update([...withoutNodes, volume], { ...initial, n2 });
    expect(errors).toMatchObject([{ path: "fisco.agencies.bank.nodes.n2", found, allowed: "b" }]);
  });

  test("can be recreated in place, or elsewhere after its server was forgotten", () => {
    expect(update([...withoutNodes, volume], initial).errors).toEqual([]);
    expect(update(withoutNodes, { ...initial, n2: "e" }).errors).toEqual([]);
  });
});

describe("key rotation", () => {
  const rotated = update(created.done, initial, { rotatedKeys: { n1: 2 } });
  const [restoring = [], restored = []] = ["start", "rotate-keys"].map((phase) => [
    ...created.done,
    storedJournal("restore", phase),
  ]);
  const all = { n1: 2, n2: 2, n3: 2, n4: 2 };
  const allRotated = update(created.done, initial, { rotatedKeys: all });
  const restoringOne = [...rotated.failed, storedJournal("restore-service", "start")];

  test.each([
    { given: "one node", state: created.done, keys: { n1: 2 }, rekeyed: ["n1"], errors: [] },
    { given: "an SDK", state: created.done, keys: { "sdk@bank": 2 }, rekeyed: [], errors: [] },
    { given: "a new chain", state: [], keys: all, rekeyed: [], errors: [] },
    { given: "a failed rotation", state: rotated.failed, keys: { n1: 2 }, rekeyed: ["n1"], errors: [] },
    { given: "a failed rotation, reverted", state: rotated.failed, keys: {}, rekeyed: [], errors: [] },
    { given: "a completed rotation", state: rotated.done, keys: { n1: 2 }, rekeyed: [], errors: [] },
    { given: "a restore", state: restoring, keys: { n1: 2 }, rekeyed: [], errors: ["fisco.rotatedKeys.n1"] },
    { given: "a restored chain that runs", state: restored, keys: { n1: 2 }, rekeyed: ["n1"], errors: [] },
    { given: "a misspelt name", state: created.done, keys: { m1: 2 }, errors: ["fisco.rotatedKeys.m1"] },
    { given: "the restore of one node", state: restoringOne, keys: { n1: 2 }, rekeyed: ["n1"], errors: [] },
    {
      given: "a completed rotation, reverted",
      state: rotated.done,
      keys: {},
      errors: ["fisco.rotatedKeys.n1"],
    },
    {
      given: "all sealers",
      state: created.done,
      keys: all,
      rekeyed: ["n1", "n2", "n3"],
      errors: ["fisco.rotatedKeys.n4"],
    },
    { given: "all sealers, again", state: allRotated.done, keys: all, rekeyed: ["n4"], errors: [] },
  ])("with $given, the findings are $errors", ({ state, keys, rekeyed, errors }) => {
    const next = update(state, initial, { rotatedKeys: keys });
    expect(next.errors.map(({ path }) => path)).toEqual(errors);
    if (rekeyed)
      expect(rekeyedNodes(next.plan.networks.fisco ?? next.fisco, storedStatus(state))).toEqual(rekeyed);
  });

  test("a retired certificate keeps the date of the update that replaced it", () => {
    const certificate = (key: string) => ({
      name: "n1",
      issuer: "bank",
      serial: key,
      key,
      notBefore: "",
      notAfter: "",
    });
    const first = withRetired([certificate("b")], [certificate("a")], new Date(0));
    expect(
      withRetired([certificate("c")], first, new Date(1000)).map(({ key, date }) => [key, date]),
    ).toEqual([
      ["c", undefined],
      ["b", "1970-01-01T00:00:01.000Z"],
      ["a", "1970-01-01T00:00:00.000Z"],
    ]);
  });
});

test("an upgrade warns that the compatibility version stays", () => {
  expect(update(created.done, initial, { version: "3.16.4" }).errors).toMatchObject([
    { path: "fisco.compatibilityVersion", severity: "warning" },
  ]);
});

test.each([
  { genesis: "3.2.0", to: "3.16.4", found: ['error: set it to "3.2.7"'] },
  { genesis: "3.2.7", to: "3.3.0", found: ['error: set it to "3.2.7"'] },
  { genesis: "3.2.0", to: undefined, found: ['warning: set it to "3.2.7"'] },
  { genesis: "3.2.0", to: "3.2.7", found: [] },
  { genesis: "3.2.0", to: "3.16.4", permissionControl: false, found: [] },
  { genesis: "3.7.3", to: "3.16.4", found: [] },
])("an upgrade from $genesis with a raise to $to keeps permission control: $found", (one) => {
  const { genesis: version, to: compatibilityVersion, permissionControl = true } = one;
  const genesis = { permissionControl };
  const { fisco, done } = update([], initial, { version, genesis });
  const state = [...done, storedAction("fisco:GenesisRecord", { genesisSettings: genesisRecordOf(fisco) })];
  const { errors } = update(state, initial, { version: "3.16.4", genesis, compatibilityVersion });
  expect(errors.map(({ severity, remedy = "" }) => `${severity}: ${/set it to ".+"/.exec(remedy)}`)).toEqual(
    one.found,
  );
});
