// @module-tag full
/** Changes of the state database, on real peers and a real CouchDB. The tests run in order. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab } from "../../dev/lab/lab.js";
import type { StateDatabase } from "../../src/protocols/fabric/state-database.js";
import { withAccepted } from "../support/accepted.js";
import { containers, onHost } from "./support/hosts.js";
import { LabStack } from "./support/stack.js";

const hosts = ["s1", "s2"];
const first = "peer0.org1.example.com";
let stack: LabStack;

function useDatabases(ofOrg1: StateDatabase, ofOrg5 = ofOrg1): Promise<void> {
  return stack.configure((config) => {
    const fabric = config["consortium:fabric"];
    const notes = { name: "notes", policy: "OR('Org1MSP.member','Org5MSP.member')" };
    const mycc = { image: "mycc", policy: "OR('Org1MSP.peer','Org5MSP.peer')", collections: [notes] };
    const channel = () => ({ organizations: ["Org1", "Org5"], chaincodes: { mycc: structuredClone(mycc) } });
    delete config["consortium:images"]?.registry;
    Object.assign(fabric.ordering, { orderers: { orderer0: "s1" }, batch: { timeout: "100ms" } });
    fabric.organizations = {
      Org1: { domain: "org1.example.com", peers: { peer0: "s1" }, stateDatabase: ofOrg1 },
      Org5: { domain: "org5.example.com", peers: { peer0: "s2" }, stateDatabase: ofOrg5 },
    };
    fabric.channels = { archive: channel(), trade: channel() };
  });
}

const call = (command: "invoke" | "query", channel: string, organization: string, ...args: string[]) =>
  stack.consortium<{ readonly block: number; readonly result: string }>(
    ...[
      "chaincode",
      command,
      "mycc",
      ...args,
      "--channel",
      channel,
      "--org",
      organization,
      "--user",
      "User1",
    ],
  );
const write = async (channel: string, ...args: string[]) =>
  (await call("invoke", channel, "Org5", ...args)).block;
async function writeNote(channel: string, value: string): Promise<number> {
  const file = join(stack.temporary, "note.json");
  await writeFile(file, JSON.stringify({ value }));
  return write(channel, "private", "notes", "doc", "--transient", file);
}
const read = async (...args: string[]) => (await call("query", "trade", "Org1", ...args)).result;

const failure = () => stack.up("--suppress-outputs").then(() => "the update succeeded", String);

/** Returns the error of an update that must stop no container. */
async function refusal(): Promise<string> {
  const started = () =>
    Promise.all(
      hosts.map((host) => onHost(host, "docker inspect -f '{{.Id}} {{.State.StartedAt}}' $(docker ps -q)")),
    );
  const before = await started();
  const message = await failure();
  console.log(message.slice(message.indexOf("Diagnostics")));
  expect(await started()).toEqual(before);
  return message;
}

beforeAll(async () => {
  await ensureImages("couchdb", console.log);
  await labUp(currentLab(), { names: hosts, disk: undefined, promise: undefined, logProgress: console.log });
  stack = await LabStack.create("databases", "Pulumi.dev.yaml");
  await useDatabases("goleveldb");
  await stack.up();
  await write("trade", "init", "A", "10");
});

test("a change of one organisation is refused", async () => {
  await useDatabases("goleveldb", "couchdb");
  expect(await refusal()).toContain("give Org1, Org5 the same stateDatabase, in one update");
});

test("a number that CouchDB would round is refused, and the change works once it is a string", async () => {
  const block = await writeNote("trade", '{"n":9007199254740993}');
  await useDatabases("couchdb");
  expect(await refusal()).toContain(
    `channel trade, block ${block}, chaincode mycc, collection notes, key "doc": CouchDB would round`,
  );
  await writeNote("trade", '{"n":"9007199254740993"}');
  expect((await stack.up()).text).toContain("the state of Org1, Org5 is rebuilt in couchdb");
  expect([await read("query", "A"), await read("private", "notes", "doc")]).toEqual([
    "10",
    '{"n":"9007199254740993"}',
  ]);
  await stack.up("--expect-no-changes");
});

test("a change back keeps what was written meanwhile", async () => {
  await write("trade", "init", "A", "11");
  await useDatabases("goleveldb");
  await stack.up();
  expect(await read("query", "A")).toBe("11");
});

test("a write during the change is refused before the next peer stops, and the remedies restore it on the first", async () => {
  const last = async () => (await containers(stack.name, ["s2"]))["peer0.org5.example.com"];
  const before = await last();
  await useDatabases("couchdb");
  const update = failure();
  await expect
    .poll(() => onHost("s1", "docker ps --format '{{.Names}}'"), { timeout: 300_000, interval: 300 })
    .toContain(`couchdb-${first}`);
  const conflict = `channel trade, block ${await write("trade", "init", "_late", "5")}, chaincode mycc, key "_late"`;
  expect(await update).toContain(conflict);
  expect(await last()).toEqual({ ...before, status: "running" });

  await useDatabases("goleveldb");
  expect(await refusal()).toContain(`pulumi up, and then: npx consortium recover node ${first} --with-data`);
  await withAccepted(stack.name, ["data-loss"], () => stack.up());
  await stack.consortium("recover", "node", first, "--with-data", "--accept=data-loss", "--yes");
  expect(await read("query", "_late")).toBe("5");

  await useDatabases("couchdb");
  expect(await refusal()).toContain(`${conflict}: CouchDB rejects a key that starts with _`);
});

test("a document with the field _id is refused before any peer stops, and a revert restarts nothing", async () => {
  const block = await writeNote("archive", '{"_id":"1"}');
  await useDatabases("couchdb");
  expect(await refusal()).toContain(
    `channel archive, block ${block}, chaincode mycc, collection notes, key "doc": CouchDB rejects a value with the field "_id"`,
  );
  await useDatabases("goleveldb");
  // The refused update has generated the passwords of the two databases.
  expect((await stack.up()).summary).toEqual({ deleted: 2, unchanged: expect.any(Number) });
});
