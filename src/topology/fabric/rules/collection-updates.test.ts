import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import {
  storedJournal,
  storedRecord,
  storedResource,
  storedStatus,
} from "../../../../test/support/state/stored.js";
import { stackWith } from "../../../../test/support/topology/rules/stack.js";
import type { CollectionSettings } from "../../../config/fabric/schema.js";
import { loadStack } from "../../../config/load.js";
import { desiredDefinition, normalCollection } from "../../../protocols/fabric/definition.js";
import { recordName } from "../../../state/records.js";
import type { State } from "../../../state/resources.js";
import { settingsOutput, settingsType } from "../../../state/settings.js";
import { networkHistory } from "../../changes/deployed.js";
import { planNetwork } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";
import { chaincodeRecord } from "../changes/history/records.js";

const directory = mkdtempSync(join(tmpdir(), "collections-"));
afterAll(() => rmSync(directory, { recursive: true }));

const mycc = "fabric.channels.mychannel.chaincodes.mycc";
const prices = { name: "prices", policy: "OR('Org1MSP.member')" };
const open = { memberOnlyRead: false, memberOnlyWrite: false };
const closed = { memberOnlyRead: true, memberOnlyWrite: true };
const repair = storedJournal("recover node", "rebuild");

type Values = Partial<CollectionSettings>;

/** Returns the record of sequence 1, committed with Fabric's defaults for the values that are not given. */
function committed(values: Values = {}) {
  const definition = { name: "mycc", version: "1.0", sequence: 1, policy: "OR('Org1MSP.peer')" };
  const applied = desiredDefinition({ ...definition, collections: [{ ...prices, ...values }] });
  return storedRecord(recordName(chaincodeRecord, "mychannel/mycc"), { applied });
}

interface Case {
  readonly values?: Values;
  readonly state?: State;
  readonly sequence?: number;
  readonly form?: "file" | "shared";
}

function update({ values, state = [], sequence, form }: Case) {
  const collections = [{ ...prices, ...values }];
  writeFileSync(join(directory, "c.json"), JSON.stringify(collections));
  const written = stackWith({
    [`${mycc}.sequence`]: sequence,
    ...(form === "file"
      ? { [`${mycc}.collectionsFile`]: "c.json" }
      : { [`${mycc}.collections`]: collections }),
    ...(form === "shared" && {
      "fabric.partners": { Insurer: { bundle: "insurer.json", fingerprint: "0".repeat(64) } },
      "fabric.channels.mychannel.organizations": ["Org1", "Org5", "Insurer"],
    }),
  });
  const loaded = loadStack(written, { stack: "test", directory });
  expect(loaded.findings).toEqual([]);
  const settings = loaded.settings ?? expect.unreachable();
  const status = storedStatus(state);
  const plan = planNetwork(settings, { stack: "test", packages: networkHistory(status) });
  const [planned = prices] = plan.networks.fabric?.channels[0]?.chaincodes[0]?.collections ?? [];
  const findings = updateRefusals({ settings, written, plan, status });
  return { plan, planned, findings: findings.filter(({ rule }) => rule.startsWith("collection-")) };
}

/** Returns the record of an update that has planned this case. */
function attempted(attempt: Case) {
  const gzip = settingsOutput({ settings: {}, written: {}, plan: update(attempt).plan });
  return storedResource(settingsType, "settings", { gzip });
}

test.each<Case & { title: string; planned: Values }>([
  {
    title: "a new one admits only members, and reaches every peer",
    planned: { ...closed, maxPeerCount: 1000 },
  },
  { title: "stated values win", values: { ...open, maxPeerCount: 2 }, planned: { ...open, maxPeerCount: 2 } },
  { title: "one in a file has Fabric's count", form: "file", values: closed, planned: { maxPeerCount: 1 } },
  { title: "a shared one has Fabric's count", form: "shared", values: closed, planned: { maxPeerCount: 1 } },
  { title: "a deployed one keeps its access", state: [committed()], planned: open },
  {
    title: "a derived sequence gets the new count",
    state: [committed(closed)],
    planned: { maxPeerCount: 1000 },
  },
  {
    title: "the committed sequence keeps its count",
    state: [committed()],
    sequence: 1,
    planned: { maxPeerCount: 1 },
  },
  {
    title: "the next sequence gets the new count",
    state: [committed()],
    sequence: 2,
    planned: { maxPeerCount: 1000 },
  },
  { title: "a repair keeps the count", state: [committed(), repair], planned: { ...open, maxPeerCount: 1 } },
  {
    title: "a repair continues an interrupted update, which may have committed",
    state: [committed(closed), attempted({}), repair],
    planned: { maxPeerCount: 1000 },
  },
  {
    title: "a commit that was not recorded keeps its access",
    state: [attempted({ values: open })],
    planned: open,
  },
])("the plan of a collection: $title", ({ planned, ...given }) => {
  expect(normalCollection(update(given).planned)).toMatchObject({ requiredPeerCount: 0, ...planned });
});

test("a repair plans a collection of an earlier release exactly as it is written", () => {
  expect(update({ state: [committed(), repair] }).planned).toStrictEqual(prices);
});

test.each<Case & { title: string }>([
  { title: "new" },
  { title: "deployed with the defaults", state: [committed({ ...closed, maxPeerCount: 1000 })] },
  { title: "deployed for members only", state: [committed(closed)] },
])("an inline collection that is $title needs no values", (given) => {
  expect(update(given).findings).toEqual([]);
});

describe.each<Case & { title: string; line: string }>([
  {
    title: "deployed without the flags",
    state: [committed()],
    line: "memberOnlyRead: false, memberOnlyWrite: false",
  },
  {
    title: "deployed with one flag",
    values: { memberOnlyRead: true },
    state: [committed({ memberOnlyRead: true })],
    line: "memberOnlyWrite: false",
  },
  { title: "new in a file", form: "file", line: '"memberOnlyRead": true, "memberOnlyWrite": true' },
  {
    title: "deployed from a file",
    form: "file",
    state: [committed()],
    line: '"memberOnlyRead": false, "memberOnlyWrite": false',
  },
  {
    title: "new in a shared channel",
    form: "shared",
    sequence: 1,
    line: "memberOnlyRead: true, memberOnlyWrite: true",
  },
  {
    title: "deployed with the defaults before a partner joins",
    form: "shared",
    sequence: 1,
    state: [committed({ ...closed, maxPeerCount: 1000 })],
    line: "memberOnlyRead: true, memberOnlyWrite: true, maxPeerCount: 1000",
  },
])("a collection that is $title", ({ line, ...given }) => {
  test("is refused with the line to add", () => {
    expect(update(given).findings).toMatchObject([
      {
        rule: "collection-unstated",
        remedy: expect.stringContaining(`add \`${line}\` to collection prices`),
      },
    ]);
  });

  test("is accepted with that line, and has the same definition", () => {
    const stated = update({ ...given, values: { ...given.values, ...parse(`{${line}}`) } });
    expect(stated.findings).toEqual([]);
    expect(normalCollection(stated.planned)).toEqual(normalCollection(update(given).planned));
  });
});

test("the remedy names the sequence that closing a collection needs", () => {
  const [finding] = update({ state: [committed()], sequence: 1 }).findings;
  expect(finding?.remedy).toContain("write true instead, in a definition with sequence: 2");
});

const ofClients = { ...closed, policy: "OR('Org1MSP.client')" };

test.each<Case & { title: string; refused: string[] }>([
  { title: "new", refused: ["collection-unreplicated"] },
  { title: "deployed with another policy", state: [committed(closed)], refused: ["collection-unreplicated"] },
  { title: "deployed with it", state: [committed(ofClients)], refused: [] },
  { title: "shared", form: "shared", sequence: 1, refused: [] },
])(
  "a policy without peers in a collection that is $title is refused by $refused",
  ({ refused, ...given }) => {
    expect(update({ ...given, values: ofClients }).findings.map(({ rule }) => rule)).toEqual(refused);
  },
);
