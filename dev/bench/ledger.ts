/** Measures how the cost of commands and operations depends on the length of the ledger. */

import { Findings } from "../../test/faults/result.js";
import { foo, runLongLedger } from "../../test/faults/scenarios/long-ledger.js";
import { TestEnvironment } from "../../test/faults/test-environment.js";
import { timedCommand } from "./measure.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

async function measureCommands(testEnv: TestEnvironment, runs: number): Promise<Record<string, number>> {
  const { stack } = testEnv;
  const costs: Record<string, number> = {};
  const add = async (title: string, count: number, start: () => ReturnType<typeof stack.spawnPulumi>) => {
    const all = [];
    for (let nth = 0; nth < count; nth++) all.push(await timedCommand(start()));
    costs[`\`${title}\`, s`] = median(all.map(({ seconds }) => seconds));
    costs[`\`${title}\`, MiB`] = median(all.map(({ peakMiB }) => peakMiB));
  };
  await add("backup create", 1, () => stack.spawnConsortium("backup", "create", "--yes"));
  await testEnv.loseDisk(foo);
  await add("restore PEER", 1, () => stack.spawnConsortium("backup", "restore", "latest", foo, "--yes"));
  await add("pulumi up", runs, () =>
    stack.spawnPulumi("up", "--yes", "--skip-preview", "--expect-no-changes", "--stack", stack.name),
  );
  for (const command of ["status", "ledger verify"])
    await add(command, runs, () => stack.spawnConsortium(...command.split(" ")));
  console.log(costs);
  return costs;
}

/** Returns the report. @throws Error if the scenario finds a problem */
export async function benchLedger(blocks: number, runs: number): Promise<string> {
  const testEnv = await TestEnvironment.create("couchdb", console.log);
  const findings = new Findings(console.log);
  const costs: Record<string, number>[] = [];
  const seconds = await runLongLedger({ testEnv, findings }, blocks, async () => {
    costs.push(await measureCommands(testEnv, runs));
  }).finally(() => testEnv.remove());
  const { problems, notes } = findings.result("ledger", 0);
  if (problems.length > 0) throw new Error(problems.join("\n"));
  const [short = {}, long = {}] = costs;
  const row = (title: string, base = Number.NaN, value = Number.NaN) => [
    title,
    base.toFixed(1),
    value.toFixed(1),
    (value / base).toFixed(2),
  ];
  return [
    tableOf(
      ["without load", "20 blocks", `${blocks} blocks`, "ratio"],
      Object.keys(short).map((title) => row(title, short[title], long[title])),
    ),
    tableOf(
      ["under load", "replay, s", "s", "ratio"],
      ["restore of a peer", "peer from its sibling"].map((step) =>
        row(step, seconds["state rebuild"], seconds[step]),
      ),
    ),
    "The scenario `long-ledger` on the same ledger, in which no transaction was lost:",
    notes.map((note) => `- ${note}`).join("\n"),
  ].join("\n\n");
}
