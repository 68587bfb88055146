import { expect, test } from "vitest";
import { z } from "zod";
import { requireFormat } from "./format.js";
import { readRecords } from "./read.js";
import { storedResource, storedStatus } from "./testing.js";

const stash = (urn: string, input: unknown) => ({ urn, type: "pulumi:index:Stash", outputs: { input } });
const command = (create: string) => storedResource("command:local:Command", "command", { create });
const action = (name: string) => command(`node -e "import('consortium/step')" ${name}`);
const kind = { name: "ledger", schema: z.strictObject({ height: z.int() }) };

test.each([
  { what: "an empty state", state: [] },
  { what: "a first update that was killed before its preflight", state: [action("genesis")] },
  { what: "a user's own command", state: [command("make preflight")] },
  { what: "the current format", state: [action("revision"), stash("::status-format", { format: 6 })] },
])("$what is accepted", ({ state }) => {
  expect(() => requireFormat({ deployment: { resources: state } }, "the state")).not.toThrow();
});

test.each([
  { state: [action("revision")], reason: "Use commit 3b87ab20" },
  { state: [command("node steps/run.mjs preflight")], reason: "Use commit 3b87ab20" },
  { state: [stash("::status-format", { format: 7 })], reason: "the state has format 7" },
  { state: [stash("::status-format", { format: 1 })], reason: "Use commit cbb5acf8" },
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
