import { afterEach, expect, test, vi } from "vitest";
import { withoutStackTraces } from "./stack-traces.js";

afterEach(() => vi.unstubAllEnvs());

function stackOfFailure() {
  try {
    return withoutStackTraces(() => JSON.parse("{"));
  } catch (error) {
    return (error as Error).stack;
  }
}

test("an unexpected error names the variable that restores its frames", () => {
  expect(stackOfFailure()).toMatch(/^SyntaxError.*\nFor the stack trace.* PULUMI_DEBUG_PROMISE_LEAKS=1$/);
  vi.stubEnv("PULUMI_DEBUG_PROMISE_LEAKS", "1");
  expect(stackOfFailure()).toContain("at stackOfFailure");
});

test("the process keeps its own limit, also after an error", () => {
  const { stackTraceLimit } = Error;
  expect(withoutStackTraces(() => Error.stackTraceLimit)).toBe(0);
  stackOfFailure();
  expect(Error.stackTraceLimit).toBe(stackTraceLimit);
});
