import { afterEach, beforeEach } from "vitest";

/**
 * Collects the program's errors, which the SDK reports as unhandled rejections that would terminate the process.
 * @returns a function that returns their messages so far
 */
export function collectRejections(): () => string[] {
  const reasons: unknown[] = [];
  const collect = (reason: unknown) => reasons.push(reason);
  const before = process.listeners("unhandledRejection");
  beforeEach(() => {
    reasons.length = 0;
    process.removeAllListeners("unhandledRejection");
    process.on("unhandledRejection", collect);
  });
  afterEach(() => {
    process.removeAllListeners("unhandledRejection");
    for (const listener of before) process.on("unhandledRejection", listener);
  });
  return () => reasons.map((reason) => (reason instanceof Error ? reason.message : String(reason)));
}
