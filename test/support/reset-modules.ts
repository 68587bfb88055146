/**
 * Gives each test file new instances of this project's modules, which no longer refer to the mocks of earlier files.
 * Dependencies stay loaded: in a process for each file, Pulumi's SDK alone would take 2 s each time.
 */
import { createRequire } from "node:module";
import { afterAll, vi } from "vitest";

const { prepareStackTrace, stackTraceLimit } = Error;

// A file that fails to load runs no hook. Its helpers would stay loaded, and so not register their mocks for the next file.
vi.resetModules();

afterAll(() => {
  vi.resetModules();
  // A program that is refused never returns from `underMocks`, which changes them.
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  // The SDK would stay in the last test's preview.
  createRequire(import.meta.url)("@pulumi/pulumi/runtime/settings")._setIsDryRun(false);
});
