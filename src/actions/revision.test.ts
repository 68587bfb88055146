import { expect, test } from "vitest";
import { type RevisionStore, requireCurrent, StaleStateError } from "./revision.js";

const state = { stack: "prod", network: "ours", revision: { serial: 5, timeMs: 1000 } };
const store = (read: RevisionStore["read"]): RevisionStore => ({ name: "s1", read, write: async () => {} });
const at = (serial: number, timeMs = 1000, network = "ours") =>
  store(async () => ({ network, record: { serial, timeMs } }));
const down = store(() => Promise.reject(new Error("s1 is unreachable")));

test.each([
  ["the servers agree", [at(5), at(5)], 2],
  ["a killed run did not reach every server", [at(5), at(4, 900)], 2],
  ["the servers have no revision yet", [store(async () => ({ network: "ours" }))], 1],
  ["one server is down", [down, at(5)], 1],
  ["the record belongs to another network", [at(9, 1000, "theirs")], 0],
])("a state is current when %s", async (_title, stores, writable) => {
  expect(await requireCurrent(state, stores)).toHaveLength(writable);
});

test.each([
  ["one server is ahead", state, [down, at(5), at(6)]],
  ["another copy of the state reached the same serial", state, [at(5, 2000)]],
  ["it has no revision but a server has one", { ...state, revision: undefined }, [at(1)]],
])("a state is stale when %s", async (_title, spec, stores) => {
  await expect(requireCurrent(spec, stores)).rejects.toThrow(StaleStateError);
});

test("the check fails closed when no server responds", async () => {
  await expect(requireCurrent(state, [down, down])).rejects.toThrow(
    "cannot check whether the state is current",
  );
});
