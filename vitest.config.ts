import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { temporaryFiles } from "./test/support/temporary-files.js";

const cpuTime = "test/support/cpu-time.ts";

/** Settings of all tests that do not use the lab. The timeouts only detect hangs. */
const withoutLab = {
  // Loading the same modules for each file would take most of the time.
  isolate: false,
  globalSetup: "test/support/temporary-files.ts",
  setupFiles: [cpuTime, "test/support/clean-environment.ts"],
  env: { TMPDIR: temporaryFiles },
  testTimeout: 60_000,
  hookTimeout: 60_000,
};

const generated = ["node_modules/**", ".cache/**", "dist/**"];
/** These files run the program or mock modules, so each needs its own module instances. */
const mocked = [
  "test/resources/**/*.test.ts",
  ...["components", "src", "test", "dev"]
    .flatMap((folder) =>
      readdirSync(join(import.meta.dirname, folder), { recursive: true }).map((file) => `${folder}/${file}`),
    )
    .filter((file) => file.endsWith(".test.ts"))
    .filter((file) => /\bvi\.(mock|doMock)\(/.test(readFileSync(join(import.meta.dirname, file), "utf8"))),
];
/** These tests start the CLI, or programs that `npm run setup` installs, such as OpenSSH and the Fabric binaries. */
const integration = "**/*.integration.test.ts";
/** These tests require Docker and root. */
const e2e = ["test/e2e/**/*.test.ts", "dev/providers/conformance/**/*.test.ts"];
/** Those of them that deploy a network to a lab, the slowest first. */
const networks = [
  "lifecycle",
  "shipped",
  "fabric",
  "kubernetes",
  "tutorial",
  "wefe",
  "upgraded-wefe",
  "cluster-upgraded",
  "fisco3",
  "machines",
  "destroy",
  "exports",
  "engine-settings",
  "state-database",
  "online",
  "macos",
  "openssh",
].map((name) => `test/e2e/${name}.test.ts`);
/** These tests boot a virtual machine, which is too slow for every CI run. */
const vm = "test/vm/**/*.test.ts";

/** One queue for `npm run test:e2e`. A single network leaves two CPUs idle for a third of the time, and three time out. */
const twoAtOnce = { maxWorkers: 2, sequence: { groupOrder: 1 } };

/** Starts the slowest files first, so that the workers finish together. A fresh checkout has no recorded times. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const first = [
      ...networks,
      "test/integration/simulated.integration.test.ts",
      "test/upgrade/upgrade.integration.test.ts",
    ].flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(path)));
    return [...new Set([...first, ...(await super.sort(files))])];
  }
}

/** `npm test` runs the first two projects, `npm run test:e2e` the next three, and `npm run test:vm` the last. */
export default defineConfig({
  test: {
    maxWorkers: "100%",
    // Tests read what the mocks recorded in `beforeAll`.
    clearMocks: false,
    tags: [{ name: "full", description: "Too slow for every CI run. `npm run test:full` includes it." }],
    sequence: { sequencer: SlowestFirst },
    projects: [
      {
        test: {
          name: "unit",
          include: ["**/*.test.ts"],
          exclude: [...generated, ...mocked, integration, ...e2e, vm],
          ...withoutLab,
        },
      },
      {
        // As in tsconfig.json: the example imports this package by name.
        resolve: { alias: { consortium: join(import.meta.dirname, "components/public.ts") } },
        test: {
          name: "program",
          include: mocked,
          exclude: generated,
          ...withoutLab,
          setupFiles: [...withoutLab.setupFiles, "test/support/reset-modules.ts"],
        },
      },
      {
        test: {
          name: "integration",
          include: [integration],
          ...twoAtOnce,
          exclude: generated,
          ...withoutLab,
        },
      },
      {
        test: {
          name: "docker",
          include: e2e,
          setupFiles: cpuTime,
          ...twoAtOnce,
          exclude: [...generated, ...networks],
          testTimeout: 900_000,
          hookTimeout: 900_000,
        },
      },
      {
        test: {
          name: "e2e",
          include: networks,
          setupFiles: [cpuTime, "test/e2e/support/own-lab.ts"],
          ...twoAtOnce,
          testTimeout: 1_200_000,
          hookTimeout: 900_000,
        },
      },
      {
        test: {
          name: "vm",
          include: [vm],
          fileParallelism: false,
          exclude: generated,
          // The server is emulated, and therefore much slower than a real one.
          env: { CONSORTIUM_TIMEOUT_FACTOR: "10" },
          testTimeout: 3_600_000,
          hookTimeout: 3_600_000,
        },
      },
    ],
  },
});
