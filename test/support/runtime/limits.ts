import { afterEach, beforeEach } from "vitest";
import { limits } from "../../../src/runtime/limits.js";

/** Overrides limits for the calling test file, to shorten waits. Other files use the defaults. */
export function useLimits(short: { readonly [limit in keyof typeof limits]?: number }): void {
  const usual = { ...limits };
  beforeEach(() => void Object.assign(limits, short));
  afterEach(() => void Object.assign(limits, usual));
}
