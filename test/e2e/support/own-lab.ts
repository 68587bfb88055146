/** Gives each file its own empty lab and state backend, so that two networks can run at once. */
import { rm } from "node:fs/promises";
import { basename } from "node:path";
import { afterAll, beforeAll, expect, TestRunner } from "vitest";

// Not VITEST_POOL_ID: two workers can have the same. The name is short because it is part of socket paths.
// The files must differ in these letters, as machines and macos do, or one removes the hosts of the other.
const file = basename(expect.getState().testPath ?? expect.unreachable());
process.env.CONSORTIUM_LAB = `${process.env.CONSORTIUM_LAB ?? ""}${file.slice(0, 4)}`;
// Checkpoints matter only to a command that is killed, and `LabStack` enables them for those.
process.env.PULUMI_SKIP_CHECKPOINTS = "true";

// These modules read the lab's name when they are loaded.
const { down } = await import("../../../dev/lab/down.js");
const { currentLab } = await import("../../../dev/lab/lab.js");
const { stateFolder } = await import("../../../dev/tools/environment.js");
const { measureLab } = await import("./lab-cpu-time.js");

const { meta } = TestRunner.getCurrentSuite().file;
let stopMeasuring: ReturnType<typeof measureLab> | undefined;

beforeAll(async () => {
  await down(currentLab(), () => {});
  await rm(stateFolder, { recursive: true, force: true });
  stopMeasuring = measureLab();
});

afterAll(async () => {
  try {
    meta.labCpuSeconds = (await stopMeasuring?.()) ?? 0;
  } finally {
    await down(currentLab(), () => {});
  }
});
