import { expect, test } from "vitest";
import { connectedPorts, databaseFailureIn } from "./examine-peers.js";

test("only the process's own established connections count, because the host network is shared", () => {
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

test.each([
  [
    "INFO starting\npanic: Error opening leveldb: manifest corrupted",
    "panic: Error opening leveldb: manifest corrupted",
  ],
  ["INFO [leveldbhelper] DB is empty\npanic: no MSP", undefined],
])("%j", (log, line) => {
  expect(databaseFailureIn(log)).toBe(line);
});
