// @module-tag full
/** What recoveries assume about the engine, with the real one on simulated hosts. The tests run in order. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { createMachines, serversToReplace } from "../../src/operations/recovery/new-machines.js";
import { resolveStack } from "../../src/operations/stack/locate.js";
import { openStack } from "../../src/operations/stack/open.js";
import { runPulumi } from "../../src/operations/stack/pulumi.js";
import { observeUpdate } from "../../src/operations/stack/state-lock.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { forgetServer } from "../../src/state/edits.js";
import { machineTarget } from "../../src/state/machines.js";
import { statusIn } from "../../src/state/status.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 });

const listed = generatedNetwork({ servers: 4, organizations: 1, channels: 1 });
const servers = Object.fromEntries(Object.keys(listed.servers).map((name) => [name, { zone: name }]));
let stack: SimulatedStack;

const inProject = (name: string) => join(stack.folder, name);
const stackRef = () => resolveStack({ stack: "sim", cwd: stack.folder });

/** Returns the changes of the machines since the last call. */
async function cloudChanges(): Promise<string[]> {
  const text = await readFile(inProject("cloud.log"), "utf8");
  await writeFile(inProject("cloud.log"), "");
  return text.split("\n").filter(Boolean);
}

beforeAll(async () => {
  stack = await SimulatedStack.create("recovery");
  for (const [name, value] of Object.entries(stack.env)) vi.stubEnv(name, value);
  await stack.useProgram(await readFile(checkoutPath("test/support/simulated/machines.mjs"), "utf8"));
  await stack.configure({ ...listed, servers, tier: "trial", data: "delete" });
  await writeFile(inProject("cloud.json"), "{}");
});

afterAll(() => void vi.unstubAllEnvs());

test("the lock tells an update that waits for its machines from one that was killed", async () => {
  await writeFile(inProject("steps.jsonl"), "");
  const env = { ...process.env, HANGING_STEP: "server:Machine" };
  const options = { cwd: stack.folder, env, detached: true, stdio: "ignore" } as const;
  const child = spawn("pulumi", ["up", "-yf", "--stack", "sim"], options);
  const exited = once(child, "exit");
  const observe = async () => observeUpdate(await stackRef(), await stack.exportState(), false);
  const holder = expect.stringContaining(`process ${child.pid} `);
  try {
    const steps = () => readFile(inProject("steps.jsonl"), "utf8");
    await expect.poll(steps, { timeout: 300_000 }).toMatch(/(server:Machine.*){4}/s);
    expect(await observe()).toEqual({ state: "running", holder });
  } finally {
    process.kill(-Number(child.pid), "SIGKILL");
    await exited;
  }
  expect(await observe()).toEqual({ state: "killed", holder });
  await stack.pulumi("cancel", "--yes");
  expect(await observe()).toBeUndefined();
});

test("a machine that has never booted is replaced by the command in the error", async () => {
  await cloudChanges();
  const target = machineTarget({ resource: "command:local:Command::s1-vm" });
  expect(await stack.run(["sh", "-c", `pulumi up -yf --stack sim --replace ${target}`])).toMatchObject({
    code: 0,
  });
  expect(await cloudChanges()).toEqual(["delete s1", "create s1"]);
  const machine = statusIn(await stack.exportState()).machines.get("s1") ?? expect.unreachable();
  expect(machineTarget(machine)).toBe(target);
});

test("a lost machine is replaced without a change of the network, also after a failed attempt", async () => {
  const lost = forgetServer(await stack.exportState(), "s3").state;
  await stack.importState(lost);
  const ref = await stackRef();
  const { plan } = await openStack(ref).desired();
  expect(await serversToReplace(ref, plan)).toEqual(["s3"]);
  vi.stubEnv("FAILING_STEP", "server:Machine");
  await expect(createMachines(ref, plan, ["s3"])).rejects.toThrow(/s3 are not ready.*simulated failure/s);
  vi.stubEnv("FAILING_STEP", "");
  await createMachines(ref, plan, ["s3"]);
  expect(await cloudChanges()).toEqual(["delete s3", "create s3"]);
  expect([...statusIn(await stack.exportState()).workloads.keys()]).toEqual([
    ...statusIn(lost).workloads.keys(),
  ]);
  expect(await serversToReplace(ref, (await openStack(await stackRef()).desired()).plan)).toEqual([]);
});

test("an update that fails in a hook ends with that cause", async () => {
  const options = { ...(await stackRef()), env: { FAILING_STEP: "empty-start-check" } };
  const args = ["up", "--yes", "--skip-preview", "--non-interactive", "--suppress-outputs"];
  await expect(runPulumi(args, options)).rejects.toThrow(
    /\(exit status 1\)\n {2}error: .*simulated failure$/,
  );
});
