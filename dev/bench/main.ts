/**
 * Benchmarks Fabric deployments on 1, 4, 6 and 13 lab hosts, and a FISCO BCOS deployment on 4. Requires `npm run setup`.
 */

import { readFile, writeFile } from "node:fs/promises";
import { availableParallelism, cpus, totalmem } from "node:os";
import { resolve } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import manifest from "../../package.json" with { type: "json" };
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { currentCommit } from "../../test/faults/commit.js";
import { currentLab } from "../lab/lab.js";
import { ensureProgramsBundle } from "../scripts/setup/programs-bundle.js";
import { benchBackup } from "./backup.js";
import { benchCommands, benchMaintain } from "./commands.js";
import { consortium, destroy } from "./consortium.js";
import { ansible, pyinfra, recipe, shell } from "./contenders.js";
import { benchDemo, benchParallel } from "./demo.js";
import {
  type BenchEnvironment,
  createBenchEnvironment,
  loadImages,
  rejectOtherStacks,
  removeBenchEnvironment,
} from "./environment.js";
import { floor } from "./floor.js";
import { benchGossip } from "./gossip.js";
import { benchLedger } from "./ledger.js";
import { benchGrowth, benchLimits } from "./limits/report.js";
import { lineOf, measure } from "./measure.js";
import { benchMonitoring } from "./monitoring.js";
import type { ContenderOperations } from "./operation.js";
import { parseBlocks, parseContenders, parseRuns, parseServerCount, parseSizes } from "./options.js";
import { plotOf } from "./plot.js";
import { installPython } from "./python-on-hosts.js";
import { writeHosts, writeRecipe } from "./recipe.js";
import { reportOf } from "./report.js";
import { type Results, resumeResults, startResults } from "./results-store.js";
import { benchScale } from "./scale.js";
import {
  type ContenderName,
  contenders,
  isComplete,
  operationsOf,
  type Round,
  roundsOf,
  type Size,
  sizes,
} from "./schedule.js";
import { benchScript } from "./script.js";
import { benchSizes, type Dimension, largeSizes } from "./sizes.js";
import { benchThroughput } from "./throughput.js";
import { setUp } from "./tools.js";

const resultsFile = checkoutPath("dev", "bench", "results.csv");
const reportFile = checkoutPath("dev", "bench", "RESULTS.md");
const nodeFile = checkoutPath("dev", "bench", "results-node.txt");
const originFile = checkoutPath("dev", "bench", "results-origin.txt");
const plotFile = checkoutPath("dev", "bench", "results.svg");

const operationsByContender: Readonly<
  Record<ContenderName, (target: BenchEnvironment) => ContenderOperations>
> = {
  consortium,
  floor,
  shell,
  ansible,
  pyinfra,
};

/** Options of the command line. */
interface Options {
  readonly servers?: Size[];
  readonly contenders?: ContenderName[];
  readonly runs: number;
  readonly resume?: true;
}

async function bench({ resume, runs, ...requested }: Options): Promise<void> {
  const all = roundsOf({
    runs,
    servers: requested.servers ?? sizes,
    contenders: requested.contenders ?? contenders,
  });
  if (all.length === 0)
    throw new InvalidArgumentError(
      "there is nothing to measure: the shell contender needs --servers 6, 13 or 4-fisco, and ansible and pyinfra need --servers 13",
    );
  const results = resume ? await resumeResults(resultsFile) : undefined;
  const rounds = all.filter((round) => !isComplete(round, results?.measured ?? []));
  console.log(`${rounds.length} of ${all.length} rounds to measure`);
  const open = rounds.length === 0 ? results : await measureAll(rounds, results);
  const measured = open?.measured ?? [];
  await writeFile(plotFile, plotOf(measured));
  const node = measured.some(({ servers }) => servers === "4-fisco") ? await readFile(nodeFile, "utf8") : "";
  await writeFile(
    reportFile,
    reportOf(measured, `${(await readFile(originFile, "utf8")).trim()} ${node}`.trim()),
  );
  console.log(`\n${await readFile(reportFile, "utf8")}`);
}

async function measureAll(rounds: readonly Round[], resumed: Results | undefined): Promise<Results> {
  const origin = `${await machine()}\n`;
  if (resumed?.measured.length && origin !== (await readFile(originFile, "utf8")))
    throw new Error(
      "the existing results are from another commit or machine (see dev/bench/results-origin.txt). Run without --resume",
    );
  const servers = sizes.filter((size) => rounds.some((round) => round.servers === size));
  await setUp([...new Set(rounds.map(({ contender }) => contender))], console.log);
  // With a stale bundle, every step would load the sources, which doubles the time of a first up.
  await ensureProgramsBundle();
  await rejectOtherStacks(servers);
  // Start the file only after the checks above, so that a failed check keeps the previous results.
  const results = resumed ?? (await startResults(resultsFile, cachePath("bench", "results-before.csv")));
  await writeFile(originFile, origin);
  for (const size of servers)
    await measureSize(
      size,
      rounds.filter((round) => round.servers === size),
      results,
    );
  return results;
}

async function measureSize(size: Size, rounds: readonly Round[], results: Results): Promise<void> {
  const target = await createBenchEnvironment(size, console.log);
  const others = rounds.filter(({ contender }) => contender !== "consortium" && contender !== "floor");
  if (others.some(({ contender }) => contender === "ansible"))
    await installPython(currentLab(), target.hosts, console.log);
  if (target.node) {
    await writeFile(nodeFile, `The FISCO BCOS chain ran on ${target.node.description}.\n`);
    await writeHosts(recipe, target.inventory);
  } else if (others.length > 0) {
    console.log("deploying once to record the recipe (not measured)");
    await loadImages(target);
    await target.stack.up();
    await writeRecipe(recipe, target);
    await destroy(target.stack);
  }
  for (const round of rounds) await measureRound(round, target, results);
  await removeBenchEnvironment(target, console.log);
}

async function measureRound(round: Round, target: BenchEnvironment, results: Results): Promise<void> {
  const works = operationsByContender[round.contender](target);
  for (const operation of operationsOf(round.contender, round.servers)) {
    const work = works[operation];
    if (!work)
      throw new Error(`the contender ${round.contender} does not support the operation ${operation}`);
    await work.before?.();
    const measured = await measure({ ...round, operation }, target.hosts, work.measured);
    console.log(lineOf(measured));
    await results.add(measured);
    await work.after?.();
  }
}

async function machine(): Promise<string> {
  const release = await readFile("/etc/os-release", "utf8");
  const system = /^PRETTY_NAME="(.*)"/m.exec(release)?.[1] ?? "unknown system";
  const memory = Math.round(totalmem() / 1024 ** 3);
  return (
    `Version ${manifest.version}, commit ${await currentCommit(checkoutPath())}. ` +
    `One machine ran both the deployment tools and all hosts: ${availableParallelism()} CPUs ` +
    `(${cpus()[0]?.model.trim() ?? "unknown"}), ${memory} GiB, ${system}, Node ${process.version}. ` +
    "The benchmark used the fallback providers in `dev/providers/` and the images that the lab builds."
  );
}

const details = `
The benchmark creates lab hosts and removes them afterwards. It fails if another stack runs on one of these hosts.
4-fisco is a FISCO BCOS 3.x chain on 4 servers. It runs on a stub, unless CONSORTIUM_FISCO3_IMAGE names an image archive.
The floor runs on every size, the shell contender on 6, 13 and 4-fisco, and ansible and pyinfra on 13. Each measurement is written to dev/bench/results.csv immediately.
At the end, dev/bench/RESULTS.md and dev/bench/results.svg are generated from that file. Requires: npm run setup.

Examples:
  npm run bench                                                run everything five times
  npm run bench -- --resume                                    continue after an interruption, or only write the report
  npm run bench -- --servers 13 --contenders consortium,shell --runs 2
  npm run bench -- --resume --servers 4                        add the missing results for 4 servers

Exit status: 0 success, 1 failure (earlier measurements are kept: continue with --resume), 2 usage error.`;

const program = new Command("bench")
  .description(
    "Time the preview, first deployment, second run, changes and teardown of a network, and compare with other tools that create the same containers.",
  )
  .option("--servers <sizes>", `numbers of servers, any of ${sizes.join(",")} (default: all)`, parseSizes)
  .option("--contenders <names>", `any of ${contenders.join(",")} (default: all)`, parseContenders)
  .option("--runs <number>", "number of runs", parseRuns, 5)
  .option("--resume", "keep dev/bench/results.csv and run only the missing measurements")
  .addHelpText("after", details)
  .exitOverride((end) => process.exit(end.exitCode === 0 ? 0 : 2))
  .enablePositionalOptions()
  .action(bench);

/** Runs a separate measurement, and writes its report to `results-NAME.md`. */
async function record(name: string, title: string, report: () => Promise<string>): Promise<void> {
  await setUp([], console.log);
  await ensureProgramsBundle();
  const source = `Generated by \`npm run bench -- ${name}\`. Method: [README.md](README.md).`;
  const text = `# ${title}\n\n${source}\n\n${await machine()}\n\n${await report()}\n`;
  await writeFile(checkoutPath("dev", "bench", `results-${name}.md`), text);
  console.log(`\n${text}`);
}

program
  .command("demo")
  .description(
    "compare the operations on the demo with the floor, and measure a preview on 48 simulated servers",
  )
  .option("--baseline <checkout>", "compare with this checkout, after npm ci and npm run setup", (path) =>
    resolve(path),
  )
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs, baseline }: { runs: number; baseline?: string }) =>
    record("demo", "The demo, the floor and 48 servers", async () => {
      await rejectOtherStacks([4]);
      return benchDemo(runs, baseline);
    }),
  );

program
  .command("commands")
  .description("time the commands on six servers, also with a round trip of 80 ms and with a server off")
  .option("--baseline <checkout>", "compare with this checkout, after npm ci and npm run setup", (path) =>
    resolve(path),
  )
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs, baseline }: { runs: number; baseline?: string }) =>
    record("commands", "Commands on six servers", async () => {
      await rejectOtherStacks([6]);
      return benchCommands(runs, baseline);
    }),
  );

program
  .command("script")
  .description(
    "compare a first up on six servers with the script, as it is and tuned, also with a round trip of 80 ms",
  )
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) =>
    record("script", "A first update and the script", async () => {
      await rejectOtherStacks([6]);
      return benchScript(runs);
    }),
  );

program
  .command("maintain")
  .description("compare maintain, with nothing due but the backup, with backup create")
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) =>
    record("maintain", "The daily run", async () => {
      await rejectOtherStacks([6]);
      return benchMaintain(runs);
    }),
  );

program
  .command("gossip")
  .description("compare the peers' gossip settings with Fabric's, 300 ms apart and with 50 channels")
  .option("--runs <number>", "number of restarts", parseRuns, 5)
  .action(({ runs }: { runs: number }) =>
    record("gossip", "Gossip", async () => {
      await rejectOtherStacks([6]);
      return benchGossip(runs);
    }),
  );

program
  .command("parallel")
  .description("compare values of pulumi up --parallel on six servers, with a round trip of 80 ms")
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) =>
    record("parallel", "Six servers, with a round trip of 80 ms", async () => {
      await rejectOtherStacks([6]);
      return benchParallel(runs);
    }),
  );

program
  .command("scale")
  .description("deploy a large network to simulated hosts")
  .option("--servers <number>", "number of servers, from 8 to 250", parseServerCount, 200)
  .action(({ servers }: { servers: number }) =>
    record("scale", "A large network", () => benchScale(servers)),
  );

program
  .command("sizes")
  .description("deploy 20 organisations, 50 channels, 500 users and 100 chaincodes to simulated hosts")
  .option("--baseline <checkout>", "compare with this checkout, after npm ci and npm run setup", (path) =>
    resolve(path),
  )
  .addOption(
    new Option("--only <dimensions...>").choices(Object.keys(largeSizes)).default(Object.keys(largeSizes)),
  )
  .action(({ only, baseline }: { only: Dimension[]; baseline?: string }) =>
    record("sizes", "Large networks, one dimension at a time", () => benchSizes(only, baseline)),
  );

program
  .command("growth")
  .description("measure validate and plan at the usual size and at ten times that, in each dimension")
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) =>
    record("growth", "The growth of validate and plan", () => benchGrowth(runs)),
  );

program
  .command("limits")
  .description("measure validate and plan near the limits, and the refusal of input past each limit")
  .action(() => record("limits", "Limits", benchLimits));

program
  .command("throughput")
  .description("measure transactions per second with Caliper")
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) => record("throughput", "Throughput", () => benchThroughput(runs)));

program
  .command("backup")
  .description("compare the backup and the restore of a 2 GiB volume with plain restic")
  .option("--runs <number>", "number of runs", parseRuns, 3)
  .action(({ runs }: { runs: number }) => record("backup", "Backup and restore", () => benchBackup(runs)));

program
  .command("ledger")
  .description(
    "compare commands on a short and a long ledger, and a restore with a replay; takes about 2 hours and 30 GB",
  )
  .option("--blocks <number>", "length of the long ledger", parseBlocks, 20_000)
  .option("--runs <number>", "number of runs of status, verify and up", parseRuns, 3)
  .action(({ blocks, runs }: { blocks: number; runs: number }) =>
    record("ledger", "A long ledger", () => benchLedger(blocks, runs)),
  );

program
  .command("monitoring")
  .description("measure the memory of monitoring, and the time to open a block at heights 10 and 2,000")
  .option("--runs <number>", "how often each block is opened", parseRuns, 9)
  .action(({ runs }: { runs: number }) =>
    record("monitoring", "Monitoring and dashboard", () => benchMonitoring(runs)),
  );

program.parseAsync().catch((error: unknown) => {
  console.error(`bench: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = error instanceof InvalidArgumentError ? 2 : 1;
});
