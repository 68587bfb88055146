/**
 * Gives each test file new instances of this project's modules, without the mocks of earlier files. Dependencies stay
 * loaded: in a process for each file, Pulumi's SDK alone would take 2 s each time.
 */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { afterAll, expect, vi } from "vitest";

const file = expect.getState().testPath ?? expect.unreachable();
const { prepareStackTrace, stackTraceLimit } = Error;

afterAll(() => {
  // Vitest has no function that removes all module mocks.
  for (const [, path = ""] of readFileSync(file, "utf8").matchAll(/\bvi\.(?:mock|doMock)\(\s*"([^"]+)"/g))
    vi.doUnmock(path.startsWith(".") ? resolve(dirname(file), path) : path);
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.useRealTimers();
  vi.resetModules();
  // A program that is refused never returns from `underMocks`, which changes them.
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
});
