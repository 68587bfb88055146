import type * as pulumi from "@pulumi/pulumi";
import { beforeEach, expect, test, vi } from "vitest";
import { InPlaceUpdates } from "./updates.js";

/** The hook callbacks, in registration order. */
const hooks: (() => void)[] = [];
vi.mock("@pulumi/pulumi", () => ({
  ResourceHook: class {
    constructor(_name: string, callback: () => void) {
      hooks.push(callback);
    }
  },
  RunError: class extends Error {},
}));
beforeEach(() => void hooks.splice(0));

const container = {
  urn: { apply: (reported: (urn: string) => void) => reported("urn") },
} as unknown as pulumi.Resource;

test("the check runs after a container is restarted in place, and a failed check stops the run", async () => {
  const updates = new InPlaceUpdates("peers-Org1");
  hooks[0]?.();
  const check = vi.fn(async () => {
    throw new Error("peer0 restarts again and again");
  });
  await expect(updates.verify([container], check)).rejects.toThrow("peer0 restarts again and again");
  expect(check).toHaveBeenCalledTimes(1);
});

test("a run that updates no container skips the check", async () => {
  const check = vi.fn(async () => {});
  await new InPlaceUpdates("peers-Org1").verify([container], check);
  expect(check).not.toHaveBeenCalled();
});
