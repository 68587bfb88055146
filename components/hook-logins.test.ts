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
