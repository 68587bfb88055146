/** What may happen to the data, with the real engine on simulated hosts. The tests run in order. */

import { beforeAll, expect, test, vi } from "vitest";
import { forgetServer } from "../../src/state/edits.js";
import { resourcesOf } from "../../src/state/resources.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

const settings = { ...generatedNetwork({ servers: 4, organizations: 1, channels: 1 }), tier: "trial" };
let stack: SimulatedStack;

const urns = async () => resourcesOf(await stack.exportState()).map(({ urn }) => urn);
const shell = (command: string) => stack.run(["sh", "-c", `${command} --yes --skip-preview`]);

/** Runs a plain destroy, which must leave every resource in the state. @returns its output */
async function refusedDestroy(): Promise<string> {
  const before = await urns();
  const { code, stdout } = await shell("pulumi destroy --stack sim");
  expect(code, stdout).not.toBe(0);
  expect(await urns()).toEqual(before);
  return stdout;
}

beforeAll(async () => {
  stack = await SimulatedStack.create("destroy", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await stack.configure(settings);
  await stack.up();
});

test("a stack file that has left the trial tier is not destroyed without an acceptance", async () => {
  await stack.configure({ ...settings, tier: "production" });
  expect(await refusedDestroy()).toContain("CONSORTIUM_ACCEPT=sim:data-loss");
});

test("with data: keep, a plain destroy deletes nothing, and the command in its error keeps only the data", async () => {
  await stack.configure({ ...settings, data: "keep" });
  await stack.up();
  const [, command = "false"] = /keep the ledgers and keys: (.*)/.exec(await refusedDestroy()) ?? [];
  const durable = (all: string[]) => all.filter((urn) => /:Volume::|-ca-key$/.test(urn));
  const before = await urns();
  expect(await shell(command)).toMatchObject({ code: 0 });
  const after = await urns();
  expect(after.filter((urn) => urn.includes(":Container::"))).toEqual([]);
  expect(durable(after)).toEqual(durable(before));
  expect(durable(after)).toHaveLength(6);
});

test("if a server is lost after that destroy, its only peer is checked before it starts", async () => {
  await stack.importState(forgetServer(await stack.exportState(), "s3").state);
  const { stdout } = await shell("FAILING_STEP=empty-start-check pulumi up --stack sim");
  expect(stdout).toContain("simulated failure");
  const nodes = (await urns()).flatMap((urn) => /:Container::sim-(orderer|peer)/.exec(urn)?.[1] ?? []);
  expect(nodes).toEqual(["orderer", "orderer", "orderer"]);
});
