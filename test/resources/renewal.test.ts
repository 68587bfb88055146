/** A renewal registers the resources of the last update from the state alone. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MockMonitor } from "@pulumi/pulumi/runtime/mocks.js";
import { expect, test, vi } from "vitest";
import { pidScope } from "../../src/runtime/process-id.js";
import { formatRecord } from "../../src/state/records.js";
import { settingsType } from "../../src/state/settings.js";
import { storedJournal, storedRecord, storedResource } from "../support/state/stored.js";
import { prepareExample } from "./golden.js";
import { pinsOf } from "./pins.js";
import { mockOutputs, revealed, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

async function deployAndRenew(stack: string, raw: Parameters<typeof runProgram>[1], afterUpdate = () => {}) {
  const outputs = vi.spyOn(MockMonitor.prototype, "registerResourceOutputs");
  vi.resetModules();
  const deployed = await runProgram(stack, raw);
  afterUpdate();

  const [record] = outputs.mock.calls.findLast(([request]) => request.getUrn().includes(settingsType)) ?? [];
  const update = { scope: "renewal", host: pidScope(), pid: process.pid } as const;
  const state = [
    storedRecord(formatRecord.name, formatRecord.input),
    storedResource(settingsType, "settings", Object(revealed(record.getOutputs().toJavaScript()))),
    storedJournal("renewal", "update", { update }),
    ...deployed
      .filter(({ type }) => /:(Revision|\w*Preflight)$/.test(type))
      .map((one) => storedResource(one.type, one.name, mockOutputs(one.type, one.name, one.inputs))),
  ];
  const { invoke } = MockMonitor.prototype;
  const reads = vi.spyOn(MockMonitor.prototype, "invoke").mockImplementation(async function (
    this: MockMonitor,
    request,
    done,
  ) {
    if (!request.getTok().endsWith("readStackResourceOutputs")) return invoke.call(this, request, done);
    const found = { outputs: Object.fromEntries(state.map((one) => [one.urn, one])) };
    done(null, { getReturn: () => ({ toJavaScript: () => found }) });
  });
  vi.resetModules();
  const renewed = await runProgram(stack, { tier: "an unfinished edit" }).finally(() => reads.mockRestore());
  return { deployed, renewed };
}

test.each(["kubernetes", "wefe-demo"])(
  "%s needs no settings, archives or package",
  { timeout: 240_000 },
  async (name) => {
    const archives = mkdtempSync(join(tmpdir(), "archives-"));
    const { stack, raw, paths } = await prepareExample(`examples/Pulumi.${name}.yaml`, archives);
    const { deployed, renewed } = await deployAndRenew(stack, raw, () =>
      rmSync(archives, { recursive: true }),
    );
    expect(pinsOf(renewed, paths)).toBe(pinsOf(deployed, paths));
  },
);

test("a Fabric CA waits for the nodes only in a renewal", { timeout: 240_000 }, async () => {
  const raw = referencedStack();
  Object.assign(raw.fabric.organizations?.Org1 ?? {}, { fabricCa: "p1" });
  const { deployed, renewed } = await deployAndRenew("test", raw);
  const waits = [deployed, renewed].map((all) =>
    all
      .find(({ name }) => name === "test-fabric-ca.org1.example.com")
      ?.dependsOn.includes("peers-Org1-healthy"),
  );
  expect(waits).toEqual([false, true]);
});
