import { expect, test } from "vitest";
import { hostOfProcess } from "./process-tree.js";

// 1: init, 10: the host's init, 11: its dockerd, 12: a service in one of its containers, 20: outside the host.
const parents = new Map([
  [1, 0],
  [10, 1],
  [11, 10],
  [12, 11],
  [20, 1],
  [30, 31],
  [31, 30],
]);

test.each([
  { pid: 10, host: "k1" },
  { pid: 12, host: "k1" },
  { pid: 20, host: undefined },
  { pid: 1, host: undefined },
  { pid: 99, host: undefined },
  // A parent's PID may be reused between two reads.
  { pid: 30, host: undefined },
])("hostOfProcess returns $host for PID $pid", ({ pid, host }) => {
  expect(hostOfProcess(pid, parents, new Map([[10, "k1"]]))).toBe(host);
});
