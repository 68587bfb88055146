import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { temporaryFiles } from "./test/support/temporary-files.js";

/** Against hanging only: a machine that is taken away for half of the time is no failure. */
const limits = { testTimeout: 60_000, hookTimeout: 60_000 };

/** For the fast tests only: what the lab makes, such as its ssh agent, outlives a run. */
const ownTemporaryFiles = { globalSetup: "test/support/temporary-files.ts", env: { TMPDIR: temporaryFiles } };

const notOurs = ["node_modules/**", ".cache/**", "dist/**"];

/** What needs the lab: Docker and root. */
const onTheLab = ["test/e2e/**/*.test.ts", "dev/providers/conformance/**/*.test.ts"];

/** Files that make Pulumi's program under mocks: those are of the whole process. */
const programs = "test/resources/**/*.test.ts";

/** Fast tests run on every machine; the `e2e` project runs one file at a time. */
export default defineConfig({
  test: {
    // The default leaves one core unused.
    maxWorkers: "100%",
    projects: [
      {
        test: {
          name: "unit",
          include: ["**/*.test.ts"],
          exclude: [...notOurs, programs, ...onTheLab],
          // Isolation reloads the same modules for each file, which dominates the run time.
          isolate: false,
          ...ownTemporaryFiles,
          ...limits,
        },
      },
      {
        // As in tsconfig.json: the example imports this package by its name.
        resolve: { alias: { consortium: join(import.meta.dirname, "components/public.ts") } },
        test: {
          name: "program",
          include: [programs],
          exclude: notOurs,
          ...ownTemporaryFiles,
          ...limits,
        },
      },
      {
        test: {
          name: "e2e",
          include: onTheLab,
          exclude: notOurs,
          fileParallelism: false,
          // Runs after the fast tests, so that they do not compete for CPUs.
          sequence: { groupOrder: 1 },
          testTimeout: 900_000,
          hookTimeout: 900_000,
        },
      },
    ],
  },
});
