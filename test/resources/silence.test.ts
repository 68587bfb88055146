import type * as pulumi from "@pulumi/pulumi";
import { expect, onTestFinished, test, vi } from "vitest";
import { runCheck } from "../../src/program/action.js";
import { silenceHooks } from "../../src/program/service/silence.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

vi.mock("../../src/program/action.js", () => ({ runCheck: vi.fn(async () => {}) }));
vi.mock("@pulumi/pulumi", () => ({
  log: {},
  ResourceHook: class {
    constructor(_name: string, callback: unknown) {
      Object.assign(this, { callback });
    }
  },
}));

test("an update renews a silence of 40 s, announces no outage, and can exit meanwhile", async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const timers = vi.spyOn(globalThis, "setTimeout");
  const plan = fabricPlanOf(
    { ...referenceStack(), monitoring: { server: "p1", externalPrometheus: true } },
    "dev",
  );
  const [hook] = silenceHooks(plan, (resource, { name }) => resource === name);
  await hook?.callback({ name: "kafka1" } as pulumi.ResourceHookArgs);
  expect(timers.mock.results.map(({ value }) => value.hasRef())).toEqual([false]);
  await vi.advanceTimersByTimeAsync(15_000);
  expect(vi.mocked(runCheck).mock.calls.map(([{ spec }]) => spec)).toMatchObject(
    [40_000, 50_000].map((until) => ({
      signals: { "monitoring.maintenance.kafka1": until, "monitoring.outage.kafka1": 0 },
    })),
  );
});
