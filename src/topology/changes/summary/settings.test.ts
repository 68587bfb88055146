import { expect, test } from "vitest";
import { type ReferenceStack, referenceStack } from "../../../../test/support/topology/stack.js";
import { secretPlaceholder } from "../../../config/errors/redact.js";
import { loadStack } from "../../../config/load.js";
import { changedSettingLines, comparableSettings, withoutIgnoredChanges } from "./settings.js";

function comparable(edit: (stack: ReferenceStack) => unknown) {
  const raw = referenceStack();
  edit(raw);
  const { settings, findings } = loadStack(raw, { stack: "prod", directory: "." });
  if (!settings || findings.length > 0) throw new Error(JSON.stringify(findings));
  // The state stores it as JSON.
  return JSON.parse(JSON.stringify(comparableSettings(settings, raw)));
}

const peer = ({ fabric }: ReferenceStack, entry: object) => {
  const peers = fabric.organizations.Org1?.peers ?? {};
  Object.assign(peers, { peer0: { server: peers.peer0, ...entry } });
};

test.each<{ title: string; edit: (stack: ReferenceStack) => unknown; lines: string[] }>([
  { title: "the long form of an entry is no change", edit: (stack) => peer(stack, {}), lines: [] },
  {
    title: "a new key is compared with its default",
    edit: (stack) => peer(stack, { logLevel: "debug" }),
    lines: ["fabric.organizations.Org1.peers.peer0.logLevel: info → debug"],
  },
  {
    title: "values have the units of the stack file",
    edit: ({ fabric }) => Object.assign(fabric.ordering, { batch: { timeout: "500ms" } }),
    lines: ["fabric.ordering.batch.timeout: 2s → 500ms"],
  },
  {
    title: "a default that is written out is no change",
    edit: ({ fabric }) => Object.assign(fabric.ordering, { batch: { timeout: "2s" } }),
    lines: [],
  },
  {
    title: "a password is masked, even if the stack file shows it",
    edit: ({ images }) =>
      Object.assign(images ?? {}, { credentials: { address: "r.test", username: "u", password: "hunter2" } }),
    lines: ["images.credentials: unset → {address: r.test, username: u, password: [secret]}"],
  },
])("$title", ({ edit, lines }) => {
  expect(
    changedSettingLines(
      comparable(() => {}),
      comparable(edit),
    ),
  ).toEqual(lines);
});

const many = Array.from({ length: 30 }, (_, nth) => `Org${nth}`);

test.each([
  { before: ["A"], after: ["A", "B"], line: "key: [A] → [A, B]" },
  { before: many, after: [...many.slice(2), "New"], line: "key: added New; removed Org0, Org1" },
  { before: many, after: many.with(3, "New"), line: "key[3]: Org3 → New" },
  { before: undefined, after: { many }, line: "key: added" },
  { before: { port: 1 }, after: undefined, line: "key: removed (it was {port: 1})" },
  { before: "hunter2", after: "[secret]", line: "key: changed" },
  { before: 1, after: undefined, line: "key: 1 → unset" },
])("a change is shown as $line", ({ before, after, line }) => {
  expect(changedSettingLines({ key: before }, { key: after })).toEqual([line]);
});

test("a comparison with the deployed settings omits secrets and ignored paths", () => {
  const before = { tier: "trial", servers: { s1: "a" }, cas: [{ key: secretPlaceholder }] };
  const after = { tier: "economy", servers: { s1: "b" }, cas: [{ key: "plain" }] };
  expect(changedSettingLines(before, withoutIgnoredChanges(before, after, /^servers$/))).toEqual([
    "tier: trial → economy",
  ]);
});

test("a command in a new entry is always shown", () => {
  expect(changedSettingLines({}, { Org: { many, signer: { command: ["sh", "-c", "env"] } } })).toEqual([
    "Org: added",
    "Org.signer.command: unset → [sh, -c, env]",
  ]);
});
