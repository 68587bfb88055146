/** Records the CPU time of each test file for CI's summary: its imports, its tests and the processes that they ran. */
import { existsSync, readFileSync } from "node:fs";
import { afterAll, TestRunner } from "vitest";
import { parseStat, ticksPerSecond } from "../../dev/tools/processes.js";

declare module "vitest" {
  interface TaskMeta {
    cpuSeconds?: number;
    labCpuSeconds?: number;
  }
}

const stat = "/proc/self/stat";

function cpuSeconds(): number {
  const { ticks = 0, waitedTicks = 0 } = parseStat(readFileSync(stat, "utf8")) ?? {};
  return (ticks + waitedTicks) / ticksPerSecond;
}

if (existsSync(stat)) {
  const before = cpuSeconds();
  const { file } = TestRunner.getCurrentSuite();
  afterAll(() => {
    file.meta.cpuSeconds = cpuSeconds() - before;
  });
}
