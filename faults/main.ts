/** `npm run faults`: injects faults on lab hosts and reports how the network and the next update handle them. */
import { readFile, writeFile } from "node:fs/promises";
import { availableParallelism, totalmem } from "node:os";
import { Command, InvalidArgumentError } from "commander";
import { messageOf } from "../hosts/ssh/errors.js";
import { requireEngine } from "../lab/docker.js";
import { source } from "../ops/checkout.js";
import { Bed } from "./bed.js";
import { beds } from "./beds.js";
import { chanceOf } from "./chance.js";
import { choose } from "./choose.js";
import { merge, reportOf } from "./report.js";
import { Findings, type TrialResult } from "./result.js";
import { shapes } from "./shapes.js";
import type { Trial } from "./trial.js";
import { trials } from "./trials.js";

const rawFile = source("faults", "results.json");
const reportFile = source("faults", "RESULTS.md");

const details = `
Requires the lab (npm run setup). Recreates the lab hosts b1 to b5, s1 to s4 and zk1 to p3, or the lab cluster, and fails
if another stack runs on them. The Kafka scenarios take about 65 minutes on 2 CPUs. Results are merged by name into
faults/results.json and faults/RESULTS.md; with --no-record they are only printed.

Examples:
  npm run faults -- --list
  npm run faults -- --only disk-full host-cut
  npm run faults -- --only random-raft --seed 3 --steps 40
  npm run faults -- --few 2 --seed 7 --no-record

Exit status: 0 all survived, 1 a scenario failed, 2 usage error or a named scenario cannot run here.`;

interface Options {
  readonly list?: true;
  readonly only: readonly string[];
  readonly few?: number;
  readonly seed: number;
  readonly steps: number;
  readonly record: boolean;
  readonly keep?: true;
}

// A closed pipe (`| head`) is not a failure.
process.stdout.on("error", () => process.exit(0));

const say = (line: string) => console.log(`${new Date().toISOString().slice(11, 19)} ${line}`);

const program = new Command("faults")
  .description(
    "Run fault scenarios on lab hosts in sequence and check their invariants.",
  )
  .option("--list", "list the scenarios and their invariants")
  .option("--only <name...>", "run only these scenarios", [])
  .option(
    "--few <count>",
    "run a random sample of the scenarios for a running four-host Kafka network, or of those given with --only",
    whole,
  )
  .option(
    "--seed <number>",
    "random seed (default: different for each run)",
    whole,
    Date.now() % 100_000,
  )
  .option("--steps <count>", "number of steps in a randomised scenario", whole, 20)
  .option("--no-record", "do not update the result files")
  .option("--keep", "keep the hosts and the network afterwards")
  .addHelpText("after", details)
  .showHelpAfterError()
  .action(main);

async function main(options: Options): Promise<void> {
  if (options.list) return list();
  const chance = chanceOf(options.seed);
  const chosen = choose(trials, options, chance);
  await requireEngine();
  say(`seed ${options.seed}: ${chosen.map(({ name }) => name).join(", ")}`);
  if (options.few !== undefined)
    say(
      `skipped: ${trials
        .filter((trial) => !chosen.includes(trial))
        .map(({ name }) => name)
        .join(", ")}`,
    );
  const results: TrialResult[] = [];
  for (const name of new Set(chosen.map(({ bed }) => bed))) {
    const here = chosen.filter(({ bed }) => bed === name);
    const lacks = shapes[name].lacks?.();
    if (lacks !== undefined) {
      say(`not run: ${here.map((trial) => trial.name).join(", ")}; ${lacks}`);
      if (options.only.length > 0) process.exitCode = 2;
      continue;
    }
    const bed = await Bed.make(name, say);
    for (const trial of here) {
      const result = await runTrial(trial, bed, options);
      results.push(result);
      if (options.record) await record(results);
    }
    if (options.keep) continue;
    await bed.nothing().catch((error: unknown) => say(`destroy: ${messageOf(error)}`));
    await bed.remove();
  }
  const lost = results.filter(({ problems }) => problems.length > 0);
  for (const { name, problems, seconds } of results)
    say(`${problems.length === 0 ? "survived" : "FAILED  "} ${name} (${seconds} s)`);
  say(`${results.length - lost.length} survived, ${lost.length} not`);
  if (lost.length > 0) process.exitCode = 1;
}

async function runTrial(trial: Trial, bed: Bed, { seed, steps }: Options): Promise<TrialResult> {
  say(`== ${trial.name}: ${trial.title}`);
  const findings = new Findings((line) => say(`   ${line}`));
  try {
    if (trial.starts === "network") await bed.network();
    // Each scenario gets its own generator, so it behaves the same when run alone.
    await trial.run({ bed, findings, seed, steps, chance: chanceOf(seed) });
  } catch (error) {
    findings.problem(messageOf(error));
    bed.unsure();
  }
  return findings.result(trial.name, seed);
}

async function record(results: readonly TrialResult[]): Promise<void> {
  const earlier = JSON.parse(await readFile(rawFile, "utf8").catch(() => "[]")) as TrialResult[];
  const merged = merge(trials, earlier, results);
  await writeFile(rawFile, `${JSON.stringify(merged, undefined, 2)}\n`);
  await writeFile(reportFile, reportOf(trials, merged, machine()));
}

function machine(): string {
  const memory = Math.round(totalmem() / 1024 ** 3);
  return `Lab hosts on a machine with ${availableParallelism()} CPUs and ${memory} GiB.`;
}

function list(): void {
  for (const { name, title, holds, bed } of trials)
    console.log(`${name}  (${beds[bed]})\n    ${title}\n    must hold: ${holds}`);
}

function whole(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("expected a non-negative integer");
  return Number(text);
}

await program.parseAsync().catch((error: unknown) => {
  console.error(`faults: ${messageOf(error)}`);
  process.exitCode = 2;
});
