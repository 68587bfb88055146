import { common } from "@hyperledger/fabric-protos";
import { afterEach, expect, test, vi } from "vitest";
import { deliveredBlock, type TestWrite } from "../../../../test/support/protocols/delivered-block.js";
import { encode } from "../../../protocols/fabric/blocks/message.js";
import { acceptedIn } from "../../risks.js";
import { OrganizationClient } from "../organization-client.js";
import { type StateDatabaseCheckSpec, stateDatabaseCheck } from "./state-database-check.js";

afterEach(() => void vi.restoreAllMocks());

const node = { name: "p0", address: "127.0.0.1", port: 7051, server: "s1" };
const base: StateDatabaseCheckSpec = {
  adminContext: {
    stack: "dev",
    organization: { name: "Org1", mspId: "Org1MSP", tlsCaCertificate: "" },
    server: Object({ name: "s1" }),
    orderers: { tlsCaCertificate: "", nodes: [] },
    deadlineSeconds: 0,
  },
  node,
  peer: "p0",
  subject: "p0",
  channels: ["trade"],
  database: "couchdb",
  replay: "rebuild",
  isResumed: false,
  setting: "SETTING",
  checked: {},
  stage: "update",
};

/** Runs the check against a peer with one block for each write, or one that is down. */
function check(ledger: readonly TestWrite[] | "down", changes: Partial<StateDatabaseCheckSpec> = {}) {
  const read: number[] = [];
  vi.spyOn(OrganizationClient.prototype, "query").mockResolvedValue(
    ledger === "down"
      ? { failure: "unreachable", reason: "connection refused" }
      : { payload: Buffer.from(encode(common.BlockchainInfo, { height: ledger.length })) },
  );
  vi.spyOn(OrganizationClient.prototype, "deliverWithPrivateData").mockImplementation(
    async (_target, _channel, { first, last }, onBlock) => {
      for (const [number, write] of [...(ledger === "down" ? [] : ledger).entries()].slice(first, last + 1)) {
        read.push(number);
        if (onBlock(number, deliveredBlock(number, write)) === "stop") return;
      }
    },
  );
  return {
    read,
    result: stateDatabaseCheck.run(
      { ...base, ...changes },
      { adminCert: "", adminKey: "" },
      undefined,
      acceptedIn,
    ),
  };
}

const fine = { key: "a", value: "1" };
const bad = { key: "doc", value: '{"_id":"secret"}' };

test("the error names the setting, channel, block, chaincode and key, but not the value", async () => {
  const { read, result } = check([fine, { ...bad, collection: "notes" }, fine]);
  await expect(result).rejects.toThrow(
    new Error(`SETTING: p0 would not keep a committed write with couchdb
  channel trade, block 1, chaincode cc, collection notes, key "doc": CouchDB rejects a value with the field "_id"
  Set stateDatabase back to goleveldb for the organisations that you changed, and run pulumi up. A later write does not help, so couchdb needs a new channel`),
  );
  expect(read).toEqual([0, 1]);
});

test("a later stage reads only the new blocks", async () => {
  const { read, result } = check([fine, fine, fine], { stage: "stop", checked: { trade: 2 } });
  expect([await result, read]).toEqual([{ trade: 3 }, [2]]);
  await expect(check([fine, bad], { stage: "sync", checked: { trade: 1 } }).result).rejects.toThrow(
    "It was committed while p0 changed its database",
  );
});

test.each([
  { stage: "update", isResumed: false, isRefused: true },
  { stage: "update", isResumed: true, isRefused: false },
  { stage: "stop", isResumed: false, isRefused: false },
  { stage: "sync", isResumed: true, isRefused: true },
] as const)(
  "a peer that is down at the stage $stage (resumed: $isResumed) is refused: $isRefused",
  async ({ isRefused, ...spec }) => {
    const { result } = check("down", spec);
    if (isRefused) await expect(result).rejects.toThrow("the writes in channel trade cannot be checked");
    else expect(await result).toEqual({});
  },
);

test("data-loss accepts only a change to LevelDB, which keeps the peer's state", async () => {
  const invalid = [{ ...bad, code: "INVALID_WRITESET" }] as const;
  const toLevel = { database: "goleveldb" } as const;
  await expect(check(invalid, toLevel).result).rejects.toThrow(
    "run CONSORTIUM_ACCEPT=dev:data-loss pulumi up, and then: npx consortium recover node p0 --with-data",
  );
  vi.stubEnv("CONSORTIUM_ACCEPT", "dev:data-loss");
  expect(await check(invalid, toLevel).result).toEqual({ trade: 1 });
  await expect(check([bad]).result).rejects.toThrow("would not keep");
  await expect(check(invalid, { ...toLevel, replay: "join", subject: "p1" }).result).rejects.toThrow(
    "Leave p1 out of the channel",
  );
});
