import { expect, test } from "vitest";
import { z } from "zod";
import { storedResource, storedStatus } from "../../test/support/state/stored.js";
import { requireFormat } from "./format.js";
import { readRecords } from "./read.js";

const stash = (urn: string, input: unknown) => ({ urn, type: "pulumi:index:Stash", outputs: { input } });
const revision = storedResource("consortium:index:Revision", "revision", {});
const kind = { name: "ledger", schema: z.strictObject({ height: z.int() }) };

test.each([
  { what: "an empty state", state: [] },
  { what: "a user's own command", state: [storedResource("command:local:Command", "preflight", {})] },
  { what: "the format of 0.2.0 and 0.3.0", state: [revision, stash("::status-format", { format: 6 })] },
  { what: "the current format", state: [revision, stash("::status-format", { format: 7 })] },
])("$what is accepted", ({ state }) => {
  expect(() => requireFormat({ deployment: { resources: state } }, "the state")).not.toThrow();
});

test.each([
  { state: [revision], reason: "status-format in the state is missing" },
  { state: [stash("::status-format", { format: "7" })], reason: "status-format in the state is invalid" },
  { state: [stash("::status-format", { format: 8 })], reason: "the state has format 8" },
  { state: [stash("::status-format", { format: 5 })], reason: "reads only the formats 6 to 7" },
])("another format is refused: $reason", ({ state, reason }) => {
  expect(() => requireFormat({ deployment: { resources: state } }, "the state")).toThrow(reason);
});

test("an invalid or missing record is an error", () => {
  expect(() => readRecords([stash("::a-ledger-status", { height: "1" })], kind)).toThrow(
    'a-ledger-status in the state is invalid at "height"',
  );
  expect(() => readRecords([], kind, ["a"])).toThrow("a-ledger-status in the state is missing");
});

test("the other resources of a user's program are not records", () => {
  const own = stash("consortium:index:Consortium$pulumi:index:Stash::a-ledger-status", { height: 1 });
  const records = storedStatus([own, stash("::b-ledger-status", "up")]).part((state) =>
    readRecords(state, kind),
  );
  expect([...records]).toEqual([["a", { height: 1 }]]);
});
