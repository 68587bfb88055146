/** Pulumi's mocks run no hook, so these tests call the hooks that the program has bound to a resource. */

import { generateKeyPairSync } from "node:crypto";
import type * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test, vi } from "vitest";
import * as steps from "../../src/actions/registry.js";
import * as previousState from "../../src/program/previous-state.js";
import { storedStatus } from "../support/state/stored.js";
import { stored } from "../support/test-ca.js";
import { onServers } from "../support/topology/fisco/stack.js";
import { type Registration, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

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

let all: Registration[];
const named = (name: string) => all.find((one) => one.name === name);

async function beforeCreating(name: string): Promise<void> {
  for (const hook of named(name)?.beforeCreate ?? [])
    await callbacks.get(hook)?.({ name } as pulumi.ResourceHookArgs);
}

// A Raft network and a chain. orderer1 has a second TLS key, which no channel has yet.
beforeAll(async () => {
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const publicKeyPem = publicKey.export({ type: "spki", format: "pem" });
  vi.spyOn(previousState, "readPreviousStatus").mockResolvedValue(
    storedStatus([stored("orderer1.example.com-tls-key-2", { publicKeyPem })]),
  );
  vi.spyOn(steps, "loadAction").mockImplementation(async (step) => ({
    async run() {
      if (["start-check", "fisco-prepare", "rotate-consenter", "pull-image"].includes(step))
        throw new Error(`${step} failed`);
      return {};
    },
  }));
  const { fabric, images, ...stack } = referencedStack();
  const { organization, orderers } = fabric.ordering;
  all = await runProgram("test", {
    ...stack,
    accept: [],
    images: { references: { ...images?.references, "fisco-bcos-air": images?.references?.mycc } },
    fabric: { ...fabric, ordering: { type: "etcdraft", organization, orderers } },
    fisco: { version: "3.7.3", acceptNoFaultTolerance: true, agencies: onServers("k1", "k2", "k3", "k4") },
  });
}, 120_000);

test.each([
  { node: "orderer0.example.com", step: "start-check" },
  { node: "orderer2.example.com", step: "start-check" },
  { node: "node0", step: "fisco-prepare" },
  { node: "node3", step: "fisco-prepare" },
])("an update does not create the container of $node if $step fails", async ({ node, step }) => {
  await expect(beforeCreating(`test-${node}`)).rejects.toThrow(`${step} failed`);
});

test("an update pulls each image itself, before the Docker provider looks for it", async () => {
  const images = all.filter(({ type }) => type.endsWith(":RemoteImage"));
  expect(images.length).toBeGreaterThan(4);
  for (const { name } of images) await expect(beforeCreating(name)).rejects.toThrow("pull-image failed");
});

test("a consenter's new key is recorded as deployed first, and as known only after the channels have it", async () => {
  const known = "orderer1.example.com-consenter-key";
  expect(named(known)?.dependsOn).toContain("orderer1.example.com-deployed-key");
  await expect(beforeCreating(known)).rejects.toThrow("rotate-consenter failed");
});
