import * as fc from "fast-check";
import { expect, test } from "vitest";
import { dispatch, encodeCall, encodeValues, Values } from "./abi.js";
import { cnsMethods } from "./cns.js";
import { encodeFrame, frameReader } from "./frames.js";
import { logFileName, logLine } from "./log.js";
import { isQuorum, quorumSize, toleratedFailures } from "./quorum.js";
import { evaluateConnection } from "./sessions.js";

test.each([
  { sealers: 1, f: 0, need: 1 },
  { sealers: 2, f: 0, need: 2 },
  { sealers: 3, f: 0, need: 3 },
  { sealers: 4, f: 1, need: 3 },
  { sealers: 7, f: 2, need: 5 },
])("$sealers sealers tolerate $f failures and need a quorum of $need", ({ sealers, f, need }) => {
  expect([toleratedFailures(sealers), quorumSize(sealers)]).toEqual([f, need]);
});

test.each([
  { ids: ["a", "b", "c"], quorum: true },
  { ids: ["b", "c", "d", "observer", "unregistered"], quorum: false },
])("a quorum counts weight: $ids is $quorum", ({ ids, quorum }) => {
  expect(isQuorum(new Map(Object.entries({ a: 3, b: 1, c: 1, d: 2, observer: 0 })), ids)).toBe(quorum);
});

const limits = { maxNodes: 2, blacklist: ["bad"], whitelist: [] };
test.each([
  ["own", [], {}, "self"],
  ["x", [], {}, "keep"],
  ["x", ["x"], {}, "duplicate"],
  ["x", ["y", "z"], {}, "full"],
  ["bad", [], {}, "turned away"],
  ["x", [], { whitelist: ["y"] }, "turned away"],
] as const)(
  'a new connection to node "%s", given sessions %j and limits %j, is evaluated as "%s"',
  (id, sessions, more, expected) => {
    expect(evaluateConnection("own", id, new Set(sessions), { ...limits, ...more })).toBe(expected);
  },
);

test("strings are ABI-encoded as solc encodes them", async () => {
  expect(encodeValues("ab")).toBe(
    `0x${"20".padStart(64, "0")}${"2".padStart(64, "0")}${"6162".padEnd(64, "0")}`,
  );
  await fc.assert(
    fc.property(fc.array(fc.string(), { minLength: 1, maxLength: 5 }), (texts) => {
      const values = new Values(encodeValues(...texts));
      expect(texts.map((_, position) => values.text(position))).toEqual(texts);
    }),
  );
  expect(() => new Values("0x20").text(0)).toThrow(RangeError);
});

test("a call reaches the method that its selector names", () => {
  const call = encodeCall(cnsMethods.byName, "X");
  const methods = { [cnsMethods.byName]: (values: Values) => values.text(0) };
  expect(call.slice(0, 10)).toBe("0x819a3d62");
  expect([call, "0xdeadbeef", call.slice(0, 80)].map((input) => dispatch(input, methods))).toEqual([
    "X",
    undefined,
    undefined,
  ]);
});

test("frames are reassembled from chunks of any size", async () => {
  const frames = ["{}", "", "Ä".repeat(100)].map((content) => ({
    kind: 0x12,
    sequence: "s".repeat(32),
    result: 0,
    content,
  }));
  const bytes = Buffer.concat(frames.map(encodeFrame));
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: bytes.length }), (size) => {
      const read = frameReader();
      const got = [];
      for (let at = 0; at < bytes.length; at += size) got.push(...read(bytes.subarray(at, at + size)));
      expect(got).toEqual(frames);
    }),
  );
  expect(() => frameReader()(Buffer.from([0, 0, 0, 1]))).toThrow(RangeError);
});

test("negative numbers are encoded as Solidity int256", () => {
  expect(encodeValues(-1)).toBe(`0x${"f".repeat(64)}`);
  expect(new Values(encodeValues(-51200)).number(0)).toBe(-51200);
});

test("log file names and lines match section 7.4 of WeFe's deployment manual", () => {
  const at = new Date(2024, 3, 28, 9, 40, 6, 121);
  expect(logFileName(at)).toBe("log_2024042809.40.log");
  expect(logLine("info", at, "[P2P][Service] heartBeat,connected count=0")).toBe(
    "info|2024-04-28 09:40:06.121000|[P2P][Service] heartBeat,connected count=0\n",
  );
});
