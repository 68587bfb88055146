import { expect, test } from "vitest";
import { readCounters } from "./stats.js";

test.each([
  [
    1,
    "cpuacct/cpuacct.usage:1000000000",
    [
      "cpuacct/cpuacct.usage:1500000000",
      "memory/memory.usage_in_bytes:900",
      "memory/memory.stat:inactive_file 100",
      "memory/memory.stat:total_inactive_file 100",
      "blkio/blkio.throttle.io_service_bytes:8:0 Read 5",
      "blkio/blkio.throttle.io_service_bytes:8:0 Write 7",
      "pids/pids.current:9",
    ],
  ],
  [
    2,
    "cpu.stat:usage_usec 1000000",
    [
      "cpu.stat:usage_usec 1500000",
      "memory.current:900",
      "memory.stat:inactive_file 100",
      "io.stat:8:0 rbytes=5 wbytes=3",
      "io.stat:8:1 rbytes=0 wbytes=4",
      "pids.current:9",
    ],
  ],
])("cgroup v%d counters are parsed", (_, before, after) => {
  expect(
    readCounters(["/proc/uptime:10.5 3", before, "later", "/proc/uptime:12.5 4", ...after].join("\n")),
  ).toEqual({
    cpuPercent: 25,
    memoryBytes: 800,
    blockReadBytes: 5,
    blockWrittenBytes: 7,
    processes: 9,
  });
});
