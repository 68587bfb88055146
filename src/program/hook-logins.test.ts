import { afterEach, beforeEach, expect, test, vi } from "vitest";

beforeEach(() => void vi.resetModules().useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  { registration: "is pending", end: undefined, seconds: 60, isKept: true },
  { registration: "never ends", end: undefined, seconds: 121, isKept: false },
  { registration: "has ended", end: "resolve", seconds: 1, isKept: false },
  { registration: "has failed", end: "reject", seconds: 1, isKept: false },
] as const)("if a registration $registration, the logins are kept for $seconds s: $isKept", async (row) => {
  const { keepLoginsUntil, withHookLogins } = await import("./hook-logins.js");
  const registration = Promise.withResolvers<void>();
  keepLoginsUntil(registration.promise);
  const first = await withHookLogins(async (ssh) => ssh);
  if (row.end) registration[row.end]();
  await vi.advanceTimersByTimeAsync(row.seconds * 1000);
  expect((await withHookLogins(async (ssh) => ssh)) === first).toBe(row.isKept);
  registration.resolve();
});

test("an interrupt aborts a running hook and closes its logins before it ends the process", async () => {
  const { withHookLogins } = await import("./hook-logins.js");
  const killed = Promise.withResolvers();
  const kill = vi.spyOn(process, "kill").mockImplementation((_pid, signal) => killed.resolve(signal));
  const others = process.listeners("SIGINT");
  const closed = vi.fn(async () => expect(kill).not.toHaveBeenCalled());
  const hook = withHookLogins(async (ssh, signal) => {
    vi.spyOn(ssh, "close").mockImplementation(closed);
    process.listeners("SIGINT").find((one) => !others.includes(one))("SIGINT");
    signal.throwIfAborted();
  });
  await expect(hook).rejects.toThrow("cancelled. Run pulumi up again");
  expect(await killed.promise).toBe("SIGINT");
  expect(closed).toHaveBeenCalledOnce();
  expect(process.listeners("SIGINT")).toEqual(others);
  kill.mockRestore();
});
