import { expect, test, vi } from "vitest";
import * as steps from "../../src/actions/registry.js";
import * as previousState from "../../src/program/previous-state.js";
import { recordName } from "../../src/state/records.js";
import { channelRecord } from "../../src/topology/fabric/changes/history/records.js";
import { storedRecord, storedStatus } from "../support/state/stored.js";
import { type Registration, runProgram } from "./program.js";
import { couchdbStack } from "./stack.js";

const peer = "peer0.org1.example.com";
const databases = {
  [peer]: "goleveldb",
  "bar.org5.example.com": "couchdb",
  "foo27.org5.example.com": "couchdb",
};

test("a peer's ledger is read before the preflight, and from there on before the peer or its CouchDB changes", async () => {
  const facts = {
    kind: "application",
    ordering: ["OrdererMSP"],
    brokers: [],
    version: "2.5",
    consensus: "kafka",
  };
  const applied = { ...facts, organizations: ["Org1MSP", "Org5MSP"], members: {}, databases };
  vi.spyOn(previousState, "readPreviousStatus").mockResolvedValue(
    storedStatus([storedRecord(recordName(channelRecord, "mychannel"), { applied })]),
  );
  const registered: Registration[] = [];
  const checks: object[] = [];
  const watched = ["gate:Preflight", "Org1-ready", `-couchdb-${peer}`, `test-${peer}`];
  vi.spyOn(steps, "loadAction").mockImplementation(async (step) => ({
    async run(spec: object, secrets: object) {
      if (step !== "state-database-check") return {};
      const after = watched.filter((end) =>
        registered.some(({ name, type }) => name.endsWith(end) || type.endsWith(end)),
      );
      checks.push({ ...spec, ...secrets, after });
      return { mychannel: 7 };
    },
  }));
  await runProgram("test", couchdbStack(), {}, registered);
  const common = {
    peer,
    database: "couchdb",
    channels: ["mychannel"],
    adminKey: `KEY of ${peer}-identity-key`,
  };
  expect(checks).toMatchObject([
    { ...common, stage: "update", checked: {}, after: [] },
    { ...common, stage: "stop", checked: { mychannel: 7 }, after: ["gate:Preflight", "Org1-ready"] },
  ]);
}, 120_000);
