import { expect, test } from "vitest";
import { connectedPorts, diagnoseCrash, diagnoseUnloadedLedger } from "./examine-nodes.js";

test("only the peer process's established connections count, because the host network is shared", () => {
  const socket = (port: string, state: string, inode: number) =>
    `   1: 0401F40A:D2F0 EE3C600A:${port} ${state} 00000000:00000000 02:000004B4 00000000  1000        0 ${inode} 2 0000 20 4`;
  const printed = [
    "7 -> socket:[11]",
    "8 -> socket:[12]",
    socket("1B8B", "01", 11),
    socket("1B8A", "02", 12),
    socket("1B8A", "01", 1),
  ];
  expect(connectedPorts(printed.join("\n"))).toEqual([7051]);
});

const rebuild = "npx consortium service restart n --rebuild-state";
const manifest = "panic: Error opening leveldb: leveldb: manifest corrupted (field 'comparer'): missing";

test.each([
  { role: "peer", log: `INFO starting\n${manifest}`, found: [{ next: rebuild }] },
  { role: "orderer", log: manifest, found: [{ next: rebuild }] },
  {
    role: "peer",
    log: "panic: Could not open current file for detecting last block in the file: error peeking -6000 bytes",
    found: [{ next: rebuild }],
  },
  {
    role: "orderer",
    log: "panic: tocommit(12) is out of range [lastIndex(9)]",
    found: [{ next: "npx consortium recover node n --with-data" }],
  },
  { role: "peer", log: "Error: couchdb is down", found: [{ alarm: "state-database" }] },
  { role: "peer", log: "INFO [leveldbhelper] DB is empty\npanic: no MSP", found: [] },
])("a crash of the $role with the log $log gives $found", ({ role, log, found }) => {
  expect(diagnoseCrash({ name: "n", role }, log)).toMatchObject(found);
});

const unloaded = "ERRO [peer] Initialize -> Failed to load ledger mychannel(";
const corruption = `${unloaded}leveldb/table: corruption on data-block (pos=40101): checksum mismatch`;
const frame = "github.com/hyperledger/fabric/core/ledger/";

test.each([
  {
    given: "a damaged private data store",
    log: [corruption, `${frame}pvtdatastorage.(*Store).ResetLastUpdatedOldBlocksList`],
    next: "npx consortium recover node n --with-data",
  },
  { given: "another damaged database", log: [corruption, `${frame}kvledger.newKVLedger`], next: rebuild },
  { given: "another error", log: [`${unloaded}too many open files`], next: undefined },
  { given: "no error", log: [], next: undefined },
])("the repair of a running peer with $given is $next", async ({ log, next }) => {
  const searchLog = async (words: string) => log.filter((line) => line.includes(words)).join("\n");
  expect((await diagnoseUnloadedLedger("n", { searchLog }))?.next).toBe(next);
});
