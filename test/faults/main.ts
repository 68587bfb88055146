/** `npm run faults`: injects faults on lab hosts and reports how the network and the next update handle them. */

import { copyFile, readFile, writeFile } from "node:fs/promises";
import { availableParallelism, totalmem } from "node:os";
import { join } from "node:path";
import { Command, InvalidArgumentError } from "commander";
import { requireEngine } from "../../dev/lab/docker.js";
import { generatedFiles } from "../../dev/scripts/generated.js";
import { ensureProgramsBundle } from "../../dev/scripts/setup/programs-bundle.js";
import { withLock } from "../../dev/tools/lock.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { messageOf } from "../../src/runtime/ssh/errors.js";
import { currentCommit } from "./commit.js";
import { environmentSpecs } from "./environment-specs.js";
import { environmentDescriptions } from "./environments.js";
import { labNode } from "./fisco/environment.js";
import { merge, renderReport } from "./report.js";
import { Findings, type RecordedResult, type ScenarioResult } from "./result.js";
import type { Scenario } from "./scenario.js";
import { scenarios } from "./scenarios.js";
import { seededRandom } from "./seeded-random.js";
import { selectScenarios, shardsOf } from "./select.js";
import { artifactDirectory, TestEnvironment } from "./test-environment.js";

const testedPage = "docs/reference/tested.md";
const rawFile = checkoutPath("test", "faults", "results.json");
const reportFile = checkoutPath("test", "faults", "RESULTS.md");

const details = `
Requires the lab (npm run setup). Each scenario recreates its lab hosts or the lab cluster, and fails if another stack
runs on them. Results are merged by scenario and program into test/faults/results.json, test/faults/RESULTS.md and
the matrix in docs/reference/tested.md.

The FISCO BCOS scenarios run on a stub, unless CONSORTIUM_FISCO3_IMAGE names the archive of a node image.
CONSORTIUM_FISCO3_UPGRADE_IMAGE may name that of a newer version.

Examples:
  npm run faults -- --list
  npm run faults -- --only disk-full revoked
  npm run faults -- --only random-raft --seed 3 --steps 40

Exit status: 0 if all scenarios passed, 1 if a scenario failed, 2 for a usage error or if a scenario given with --only
cannot run on this machine.`;

interface Options {
  readonly list?: true;
  readonly only: readonly string[];
  readonly shards?: true;
  readonly report?: true;
  readonly seed: number;
  readonly steps?: number;
  readonly record: boolean;
  readonly keep?: true;
}

// A closed pipe (`| head`) is not a failure.
process.stdout.on("error", () => process.exit(0));

const logProgress = (line: string) => console.log(`${new Date().toISOString().slice(11, 19)} ${line}`);

const program = new Command("faults")
  .description("Run fault scenarios on lab hosts in sequence and check their invariants.")
  .option("--list", "list the scenarios and their invariants")
  .option("--only <name...>", "run only these scenarios", [])
  .option("--shards", "print the scenarios that this machine can run as a JSON list of values for --only")
  .option("--report", "only rewrite RESULTS.md from results.json")
  .option(
    "--seed <number>",
    "random seed (default: different for each run)",
    parseInteger,
    Date.now() % 100_000,
  )
  .option(
    "--steps <count>",
    "number of steps in a randomised scenario (default: 10 to 30, by scenario)",
    parseInteger,
  )
  .option("--no-record", "do not update the result files")
  .option("--keep", "keep the hosts and the network afterwards")
  .addHelpText("after", details)
  .showHelpAfterError()
  .action(main);

async function main(options: Options): Promise<void> {
  if (options.list) return list();
  if (options.report) return record([]);
  const chosen = selectScenarios(scenarios, options.only);
  if (options.shards) return printShards(chosen);
  const origin = { commit: await currentCommit(checkoutPath()), machine: describeMachine() };
  await requireEngine();
  await withLock("setup", logProgress, ensureProgramsBundle);
  logProgress(`commit ${origin.commit}, seed ${options.seed}: ${chosen.map(({ name }) => name).join(", ")}`);
  const results: RecordedResult[] = [];
  for (const scenario of chosen) {
    const { stack, missingPrerequisite } = environmentSpecs[scenario.testEnv];
    const missing = missingPrerequisite?.();
    if (missing !== undefined) {
      logProgress(`not run: ${scenario.name}; ${missing}`);
      if (options.only.length > 0) process.exitCode = 2;
      continue;
    }
    // All labs share the project directory of a stack.
    const result = {
      ...(await withLock(`stack-${stack}`, logProgress, () => runScenario(scenario, options))),
      ...origin,
    };
    results.push(result);
    if (options.record) await withLock("results", logProgress, () => record([result]));
  }
  const lost = results.filter(({ problems }) => problems.length > 0);
  for (const { name, problems, seconds } of results)
    logProgress(`${problems.length === 0 ? "survived" : "FAILED  "} ${name} (${seconds} s)`);
  logProgress(`${results.length - lost.length} survived, ${lost.length} failed`);
  if (lost.length > 0) process.exitCode = 1;
}

/** Runs a scenario on new hosts, so that it cannot affect the next one. */
async function runScenario(
  scenario: Scenario,
  { seed, steps, keep }: Options,
): Promise<ScenarioResult & Pick<RecordedResult, "program">> {
  logProgress(`== ${scenario.name}: ${scenario.title}`);
  const findings = new Findings((line) => logProgress(`   ${line}`));
  let testEnv: TestEnvironment | undefined;
  let program = environmentSpecs[scenario.testEnv].program ?? "Fabric";
  try {
    testEnv = await TestEnvironment.create(scenario.testEnv, logProgress);
    if (environmentSpecs[scenario.testEnv].network === "fisco") {
      const node = await labNode();
      findings.note(node.description);
      program = node.program;
    }
    if (scenario.starts === "network") {
      await testEnv.up();
      await testEnv.waitUntilHealthy();
    }
    // Each scenario gets its own random number generator, so that it behaves the same when run alone.
    await scenario.run({ testEnv, findings, seed, steps, chance: seededRandom(seed) });
    if (!keep)
      await testEnv.reset().catch((error: unknown) => findings.problem(`destroy: ${messageOf(error)}`));
  } catch (error) {
    findings.problem(messageOf(error));
    for (const frame of (error as Error).stack?.match(/at .*test\/faults.*/g) ?? [])
      logProgress(`      ${frame}`);
  }
  if (testEnv) await copyFile(testEnv.stack.log, join(artifactDirectory, `${scenario.name}.log`));
  if (!keep) await testEnv?.remove();
  return { ...findings.result(scenario.name, seed), program };
}

async function record(results: readonly RecordedResult[]): Promise<void> {
  const earlier = JSON.parse(await readFile(rawFile, "utf8").catch(() => "[]")) as RecordedResult[];
  const merged = merge(scenarios, earlier, results);
  await writeFile(rawFile, `${JSON.stringify(merged, undefined, 2)}\n`);
  await writeFile(reportFile, renderReport(scenarios, merged));
  await writeFile(checkoutPath(testedPage), generatedFiles()[testedPage] ?? "");
}

function describeMachine(): string {
  const memory = Math.round(totalmem() / 1024 ** 3);
  return `${availableParallelism()} CPUs and ${memory} GiB`;
}

function printShards(chosen: readonly Scenario[]): void {
  const runnable = chosen.filter(({ name, testEnv }) => {
    const missing = environmentSpecs[testEnv].missingPrerequisite?.();
    if (missing !== undefined) console.error(`not run: ${name}; ${missing}`);
    return missing === undefined;
  });
  console.log(JSON.stringify(shardsOf(runnable).map((names) => names.join(" "))));
}

function list(): void {
  for (const { name, title, holds, testEnv } of scenarios)
    console.log(`${name}  (${environmentDescriptions[testEnv]})\n    ${title}\n    must hold: ${holds}`);
}

function parseInteger(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("expected a non-negative integer");
  return Number(text);
}

await program.parseAsync().catch((error: unknown) => {
  console.error(`faults: ${messageOf(error)}`);
  process.exitCode = 2;
});
