/** Pulumi's mocks run no hook, so these tests call those of a WeFe member's database. */

import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test, vi } from "vitest";
import * as steps from "../../src/actions/registry.js";
import * as previousState from "../../src/program/previous-state.js";
import { withForgotten } from "../../src/state/forgotten.js";
import { statusIn } from "../../src/state/status.js";
import { prepareExample } from "./golden.js";
import { type Registration, runProgram } from "./program.js";

const callbacks = vi.hoisted(() => new Map<string, pulumi.ResourceHookFunction>());
vi.mock("@pulumi/pulumi", async (original) => {
  const sdk = await original<typeof pulumi>();
  class ResourceHook extends sdk.ResourceHook {
    constructor(...args: ConstructorParameters<typeof sdk.ResourceHook>) {
      super(...args);
      callbacks.set(args[0], args[1]);
    }
  }
  return { ...sdk, ResourceHook };
});

const volume = "wefe-demo-alpha-mysql-data-mysql-f0174f";
let all: Registration[];
let ran: { readonly step: string; readonly spec: unknown }[] = [];

async function stepsBeforeCreating(name: string) {
  ran = [];
  for (const hook of all.find((one) => one.name === name)?.beforeCreate ?? [])
    await callbacks.get(hook)?.({ name } as pulumi.ResourceHookArgs);
  return ran;
}

// The member was on a server that is lost, and has moved to m1.
beforeAll(async () => {
  const state = withForgotten({ deployment: { resources: [] } }, "m0", [], [volume]);
  vi.spyOn(previousState, "readPreviousStatus").mockResolvedValue(statusIn(state));
  vi.spyOn(steps, "loadAction").mockImplementation(async (step) => ({
    run: async (spec) => void ran.push({ step, spec }),
  }));
  const archives = mkdtempSync(join(tmpdir(), "archives-"));
  const { stack, raw } = await prepareExample("examples/Pulumi.wefe-demo.yaml", archives);
  all = await runProgram(stack, raw);
}, 120_000);

test("before a volume that was in use is created again, its loss is marked on the new server", async () => {
  expect(await stepsBeforeCreating(volume)).toMatchObject([
    { step: "mark-lost-volumes", spec: { server: { name: "m1" }, data: { volumes: [volume] } } },
  ]);
});

test("the markers are checked before the container is created, and the member's name accepts the loss", async () => {
  expect(await stepsBeforeCreating("wefe-demo-alpha-mysql")).toMatchObject([
    { step: "data-loss-check", spec: { server: { name: "m1" }, owners: { [volume]: "alpha" } } },
  ]);
});
