import { afterEach, expect, test, vi } from "vitest";
import type { Runtime } from "../../runtime/runtime.js";
import { runContainerAction } from "./container-action.js";

afterEach(() => vi.useRealTimers());

test.each([
  { error: "bind: address already in use", failures: 2, calls: 3, outcome: "started" },
  { error: "bind: address already in use", failures: 99, calls: 31, outcome: "failed" },
  { error: "no such container", failures: 1, calls: 1, outcome: "failed" },
])("a start that fails $failures times with $error has $outcome after $calls calls", async (one) => {
  vi.useFakeTimers();
  let calls = 0;
  const perform = async () => {
    if (++calls <= one.failures) throw new Error(one.error);
  };
  const runtime = { to: async () => ({ perform }) } as unknown as Runtime;
  const outcome = runContainerAction("start", {} as never, runtime).then(
    () => "started",
    () => "failed",
  );
  await vi.runAllTimersAsync();
  expect([await outcome, calls]).toEqual([one.outcome, one.calls]);
});
