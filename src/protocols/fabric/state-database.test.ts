import { expect, test } from "vitest";
import { deliveredBlock, type TestWrite } from "../../../test/support/protocols/delivered-block.js";
import { ConflictSearch, type Replay, type StateDatabase } from "./state-database.js";

/** Reads one block for each write, from block 1. */
function conflictIn(
  writes: readonly TestWrite[],
  database: StateDatabase = "couchdb",
  replay: Replay = "rebuild",
) {
  const search = new ConflictSearch(database, replay);
  const rejected = writes.flatMap((write, index) => search.add(deliveredBlock(index + 1, write)) ?? []);
  return rejected[0] ?? search.altered;
}

const notUtf8 = Buffer.from([0xff]);
const withBadByte = (text: string) => Buffer.from(text.replace("?", "\xff"), "latin1");

const rejected = [
  { key: "_a", value: "1", reason: "rejects a key that starts with _" },
  { key: "_deleted", reason: "rejects a key that starts with _" },
  { key: "", value: "1", reason: "rejects an empty key" },
  { key: "a", value: '{"_id":"1"}', reason: 'rejects a value with the field "_id"' },
  { key: "a", value: ' \n{"b":1,"_other":null}', reason: 'the field "_other"' },
  { key: "a", value: '{"~version":"1"}', reason: 'the field "~version"' },
  { key: "a", value: '{"\\u005frev":"1"}', reason: 'the field "_rev"' },
  { key: "a", value: '{"__proto__":1}', reason: 'the field "__proto__"' },
  { key: "a", value: withBadByte('{"_id":"?"}'), reason: 'the field "_id"' },
];

test.each(rejected)(
  "CouchDB rejects the key $key with $value, also if it is overwritten",
  ({ reason, ...write }) => {
    const later = { key: write.key, value: "1" };
    const found = {
      chaincode: "cc",
      key: JSON.stringify(write.key),
      block: 2,
      reason: expect.stringContaining(reason),
      isRejected: true,
    };
    expect(conflictIn([{ key: "ok", value: "1" }, write, later])).toEqual(found);
    expect(conflictIn([{ ...write, collection: "secrets" }])).toEqual({
      ...found,
      block: 1,
      collection: "secrets",
    });
  },
);

test("a key that is not UTF-8 is shown in hexadecimal", () => {
  expect(conflictIn([{ key: notUtf8, value: "1" }])).toMatchObject({
    key: "0xff",
    reason: expect.stringContaining("not UTF-8"),
  });
});

test.each([
  { key: "a_", value: '{"a":{"_id":1},"b":"_id","~other":1}' },
  { key: "\0composite\0_a\0", value: '[{"_id":1}]' },
  { key: "a", value: '{"_id":' },
  { key: "a", value: '\ufeff{"_id":1}' },
  { key: "a", value: notUtf8 },
  { key: "a" },
  { key: "a", value: "9007199254740993" },
  { key: "a", value: '{"n":[9007199254740992,0.1,1.50,-0,1e21,2E-7,1700000000000000000]}' },
  { key: "a", value: '{"n":"9007199254740993","\\"9007199254740993":"\\\\"}' },
])("CouchDB keeps the key $key with $value", (write) => {
  expect(conflictIn([write])).toBeUndefined();
});

test.each([
  { value: '{"n":9007199254740993}', reason: "round a number" },
  { value: '{"a":"\\\\","n":[{"m":-0.12345678901234567891}]}', reason: "round a number" },
  { value: withBadByte('{"a":"?"}'), reason: "not UTF-8" },
])("CouchDB alters $value, until a later write replaces it", ({ value, reason }) => {
  const write = { key: "a", value };
  expect(conflictIn([write, { key: "b" }])).toMatchObject({
    key: '"a"',
    block: 1,
    reason: expect.stringContaining(reason),
  });
  expect(conflictIn([write, { key: "a", collection: "secrets" }])).toBeDefined();
  expect(conflictIn([write, { key: "a", value: "{}" }])).toBeUndefined();
  expect(conflictIn([write, { key: "a" }])).toBeUndefined();
});

test.each([
  { database: "couchdb", code: "VALID", isConflict: true },
  { database: "couchdb", code: "MVCC_READ_CONFLICT", isConflict: false },
  { database: "couchdb", code: "INVALID_WRITESET", isConflict: false },
  { database: "goleveldb", code: "VALID", isConflict: false },
  { database: "goleveldb", code: "INVALID_WRITESET", isConflict: true },
] as const)(
  "for $database, a $code write of _a is a conflict: $isConflict",
  ({ database, code, isConflict }) => {
    for (const replay of ["rebuild", "join"] as const)
      expect(conflictIn([{ key: "_a", value: "1", code }], database, replay) !== undefined).toBe(isConflict);
  },
);

test("a peer that joins is not refused for another peer's private data or numbers", () => {
  const writes = [
    { key: "_a", value: "1", collection: "secrets" },
    { key: "a", value: '{"n":9007199254740993}' },
  ];
  expect(conflictIn(writes, "couchdb", "join")).toBeUndefined();
});

test("a block without validation results is an error, not a block without writes", () => {
  const delivered = deliveredBlock(7, { key: "_a" });
  delivered.getBlock()?.clearMetadata();
  expect(() => new ConflictSearch("couchdb", "rebuild").add(delivered)).toThrow(
    "block 7 has no validation results",
  );
});
