import { expect, test, vi } from "vitest";
import { CreationGuard } from "./creation-guard.js";

// The engine runs the hooks, so these tests call their callbacks directly.
vi.mock("@pulumi/pulumi", () => ({ ResourceHook: class {} }));

function guardWith(query: () => Promise<void>) {
  const requested = vi.fn(query);
  return { asked: requested, guard: new CreationGuard("kafka", requested) };
}

test("the quorum is checked only once when several members are recreated without a spec change", async () => {
  const { asked, guard } = guardWith(async () => {});
  await Promise.all([guard.checkCreation(), guard.checkCreation()]);
  expect(asked).toHaveBeenCalledTimes(1);
});

test("no member is created when the check fails", async () => {
  const { guard } = guardWith(async () => {
    throw new Error("kafka is formed, and data of its members is gone");
  });
  await expect(guard.checkCreation()).rejects.toThrow("data of its members is gone");
  await expect(guard.checkCreation()).rejects.toThrow("data of its members is gone");
});

test("the creation check is skipped if the quorum's gate has already run", async () => {
  const { asked, guard } = guardWith(async () => {
    throw new Error("asked twice");
  });
  guard.recordGatePassed();
  await guard.checkCreation();
  expect(asked).not.toHaveBeenCalled();
});

test("the check is skipped in a run that creates no member", () => {
  expect(guardWith(async () => {}).asked).not.toHaveBeenCalled();
});
