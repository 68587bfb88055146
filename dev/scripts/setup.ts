import { Command, Option } from "commander";
import { messageOf } from "../../src/runtime/ssh/errors.js";
import { demos } from "./demos.js";
import { textReporter } from "./setup/run-steps.js";
import { SetUp, type SourceOptions, sourceOptions } from "./setup/set-up.js";
import { groups, parseGroups, selectSteps } from "./setup/step.js";
import { allSteps, demoSteps } from "./setup/steps.js";

interface Options extends SourceOptions {
  readonly only?: string;
  readonly demo?: string;
  readonly json?: true;
}

const program = new Command("setup")
  .description(
    "Install or build everything that the demo, the lab and the tests need. A second run takes seconds.",
  )
  .option("--only <groups>", `run only these comma-separated groups: ${groups.join(",")}`)
  .addOption(
    new Option("--demo <network>", "set up only what this demo uses")
      .choices(Object.keys(demos))
      .conflicts("only"),
  )
  .addOption(sourceOptions.offline)
  .addOption(sourceOptions.plugins)
  .option("--json", "print the result as JSON on standard output, and progress on standard error")
  .addHelpText(
    "after",
    "\nExit status: 0 on success, 1 if a prerequisite is missing or a step failed (the output shows the remedy), 2 on a usage error.",
  )
  .exitOverride((end) => process.exit(end.exitCode === 0 ? 0 : 2))
  .parse();

async function main(options: Options): Promise<number> {
  const startedAt = Date.now();
  const write = options.json ? console.error : console.log;
  const selected = parseGroups(options.only);
  const setUp = await SetUp.decide(options);
  write(`${await setUp.selfCheck()}\n`);
  const demo = demos[options.demo ?? ""];
  const steps = demo ? demoSteps(demo, setUp.choices) : selectSteps(allSteps(setUp.choices), selected);
  const failure = await setUp.run(steps, textReporter(write), write).catch(messageOf);
  const seconds = Math.round((Date.now() - startedAt) / 100) / 10;
  if (failure === undefined) write(`ready in ${seconds} s`);
  else console.error(`\n${await setUp.selfCheck()}\n\n${failure}`);
  const result = {
    complete: failure === undefined,
    seconds,
    ...setUp.decision,
    ...setUp.choices,
    steps: setUp.results,
  };
  if (options.json) console.log(JSON.stringify(result, undefined, 2));
  return failure === undefined ? 0 : 1;
}

try {
  process.exitCode = await main(program.opts<Options>());
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = error instanceof RangeError ? 2 : 1;
}
// The connection to a proxy that never answered would keep the process alive.
process.exit();
