import { expect, test } from "vitest";
import {
  storedAction,
  storedRecord,
  storedResource,
  storedStatus,
} from "../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import type { StateDatabase } from "../../../protocols/fabric/state-database.js";
import { recordName } from "../../../state/records.js";
import type { StateResource } from "../../../state/resources.js";
import { settingsOutput, settingsType } from "../../../state/settings.js";
import { summaryRows } from "../../changes/summary/text.js";
import { planNetwork } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";
import { channelRecord } from "./history/records.js";
import { databaseChanges, databaseJoins } from "./state-database.js";

const [peer0, bar, foo27] = ["peer0.org1.example.com", "bar.org5.example.com", "foo27.org5.example.com"];
const level = "goleveldb";
const couch = "couchdb";
/** The databases of Org1 and Org5. */
type Pair = readonly [StateDatabase, StateDatabase];

function planned([first, second]: Pair) {
  const settings = settingsWith({
    "fabric.organizations.Org1.stateDatabase": first,
    "fabric.organizations.Org5.stateDatabase": second,
  });
  return { settings, plan: planNetwork(settings, { stack: "prod" }) };
}

function channel(applied: object, more: object = {}, name = "mychannel"): StateResource {
  const facts = { ordering: [], brokers: [], version: "2.5", consensus: "kafka", members: {} };
  return storedRecord(recordName(channelRecord, name), {
    applied: { ...facts, kind: "application", organizations: ["Org1MSP", "Org5MSP"], ...applied },
    ...more,
  });
}

const databasesOf = ([first, second]: Pair) => ({ [peer0]: first, [bar]: second, [foo27]: second });
const deployed = (pair: Pair) => [channel({ databases: databasesOf(pair) })];
const lastUpdate = (pair: Pair) =>
  storedResource(settingsType, "settings", {
    gzip: settingsOutput({ settings: {}, written: {}, plan: planned(pair).plan }),
  });
/** Org1 has CouchDB, in a state whose record has no databases. */
const released = [
  channel({ peers: [peer0, bar, foo27] }),
  storedAction("gate:CouchDB", {}, {}, `couchdb-${peer0}-ready`),
  ...[peer0, bar, foo27].map((peer) => storedAction("gate:InSync", {}, {}, `${peer}-in-sync`)),
];

test.each<{ what: string; state: StateResource[]; to: Pair; checks: string[] }>([
  { what: "a new network", state: [], to: [couch, couch], checks: [] },
  {
    what: "no change",
    state: [...deployed([couch, level]), lastUpdate([couch, level])],
    to: [couch, level],
    checks: [],
  },
  {
    what: "to CouchDB",
    state: deployed([couch, level]),
    to: [couch, couch],
    checks: ["bar couchdb", "foo27 couchdb"],
  },
  { what: "to LevelDB", state: deployed([couch, level]), to: [level, level], checks: ["peer0 goleveldb"] },
  {
    what: "an earlier release",
    state: released,
    to: [couch, couch],
    checks: ["bar couchdb", "foo27 couchdb"],
  },
  { what: "an earlier release, unchanged", state: released, to: [couch, level], checks: [] },
  {
    what: "an earlier release's teardown",
    state: released.slice(0, 1),
    to: [couch, level],
    checks: ["peer0 couchdb resumed"],
  },
  {
    what: "a failed change",
    state: [...deployed([level, couch]), lastUpdate([couch, couch])],
    to: [couch, couch],
    checks: ["peer0 couchdb resumed"],
  },
  {
    what: "its revert",
    state: [...deployed([level, couch]), lastUpdate([couch, couch])],
    to: [level, couch],
    checks: ["peer0 goleveldb resumed"],
  },
])("$what: the ledgers to read are $checks", ({ state, to, checks }) => {
  const found = databaseChanges(planned(to).plan, storedStatus(state));
  expect(
    found.map((one) => `${one.peer.split(".")[0]} ${one.database}${one.isResumed ? " resumed" : ""}`),
  ).toEqual(checks);
  for (const { channels } of found) expect(channels).toEqual(["mychannel"]);
});

test("a removed channel is read with a change, but is no reason for one", () => {
  const old = { databases: databasesOf([level, level]) };
  const others = [
    channel(old, { removed: true }, "removed"),
    channel(old, { removed: true, deleted: true }, "gone"),
  ];
  const { plan } = planned([couch, couch]);
  expect(databaseChanges(plan, storedStatus([...deployed([level, couch]), ...others]))).toMatchObject([
    { peer: peer0, channels: ["mychannel", "removed"] },
  ]);
  expect(databaseChanges(plan, storedStatus([...deployed([couch, couch]), ...others]))).toEqual([]);
});

test.each<{ what: string; applied: object; to: Pair; checks: object[] }>([
  {
    what: "a channel with its own database",
    applied: { databases: { [peer0]: couch } },
    to: [couch, couch],
    checks: [],
  },
  {
    what: "a LevelDB peer's history",
    applied: { databases: { [peer0]: level, [bar]: couch } },
    to: [level, couch],
    checks: [{ peer: peer0, subject: foo27, database: couch, channels: ["mychannel"], replay: "join" }],
  },
  {
    what: "a CouchDB peer's history, after a pause",
    applied: { peers: [peer0, bar, foo27], paused: [foo27], databases: { [peer0]: couch, [bar]: level } },
    to: [couch, level],
    checks: [{ peer: peer0, subject: foo27, database: level }],
  },
])("a peer that joins $what", ({ applied, to, checks }) => {
  expect(databaseJoins(planned(to).plan, storedStatus([channel(applied)]))).toMatchObject(checks);
});

test.each<{ what: string; state: StateResource[]; to: Pair; isRefused: boolean }>([
  { what: "a new mixed channel", state: [], to: [couch, level], isRefused: true },
  { what: "a new uniform channel", state: [], to: [couch, couch], isRefused: false },
  {
    what: "a change of one organisation",
    state: deployed([level, level]),
    to: [couch, level],
    isRefused: true,
  },
  { what: "a change of all", state: deployed([level, level]), to: [couch, couch], isRefused: false },
  { what: "a deployed mixed channel", state: deployed([couch, level]), to: [couch, level], isRefused: false },
  { what: "that of an earlier release", state: released, to: [couch, level], isRefused: false },
  {
    what: "a new mixed channel beside a deployed one",
    state: [channel({ databases: databasesOf([couch, level]) }, {}, "other")],
    to: [couch, level],
    isRefused: true,
  },
  {
    what: "an organisation that brings the other database",
    state: [channel({ organizations: ["Org1MSP"], databases: { [peer0]: level } })],
    to: [level, couch],
    isRefused: true,
  },
])("$what is refused: $isRefused", ({ state, to, isRefused }) => {
  const refusals = updateRefusals({ ...planned(to), written: {}, status: storedStatus(state) });
  expect(refusals.some(({ rule }) => rule === "state-database-uniform")).toBe(isRefused);
});

test("the summary of a change says that the state is rebuilt", () => {
  const none = {
    created: new Set<string>(),
    restarted: new Map(),
    removed: [],
    deletedKeys: [],
    transactions: [],
  };
  const changes = { ...none, settings: ["stateDatabase"], previous: storedStatus(deployed([level, level])) };
  expect(summaryRows(planned([couch, couch]).plan, changes)?.data).toEqual([
    "the state of Org1, Org5 is rebuilt in couchdb; pulumi up first reads the ledgers, and refuses if a record would differ",
  ]);
});
