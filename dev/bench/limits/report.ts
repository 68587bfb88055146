/** Measures how `validate` and `plan` grow with a stack, and how quickly input past a limit is refused. */

import { rm } from "node:fs/promises";
import { formatLimit, inputLimits } from "../../../src/files/limits.js";
import { tableOf } from "../report.js";
import { type Caps, type CommandUsage, createFolder, measureCommand, writeState } from "./command.js";
import { refusals } from "./refusals.js";
import { type Dimension, dimensions, writeProject } from "./stacks.js";
import { generatedState } from "./state.js";

const generous: Caps = { cpuSeconds: 120, heapMiB: 8192 };
const refusalCaps: Caps = { cpuSeconds: 5, heapMiB: 256 };

const commands = ["validate", "plan"] as const;

const usageText = ({ cpuSeconds, peakMiB }: CommandUsage) =>
  `${cpuSeconds.toFixed(2)} s, ${peakMiB.toFixed(0)} MiB`;

/** Returns the run with the least CPU time, because other work on the machine only adds to it. @throws Error if one fails */
async function fastest(folder: string, args: readonly string[], runs: number): Promise<CommandUsage> {
  const all: CommandUsage[] = [];
  while (all.length < runs) all.push(await measureCommand(folder, args, generous));
  const failed = all.find(({ code }) => code !== 0);
  if (failed) throw new Error(`${args.join(" ")} failed in ${folder}\n${failed.output.slice(0, 2000)}`);
  return all.reduce((best, one) => (one.cpuSeconds < best.cpuSeconds ? one : best));
}

async function measureSize({ stack }: Dimension, count: number, runs: number) {
  const folder = await createFolder("growth");
  await writeProject(folder, await stack(count, folder));
  await writeState(folder, await generatedState(folder));
  return { validate: await fastest(folder, ["validate"], runs), plan: await fastest(folder, ["plan"], runs) };
}

/** Returns the report of each dimension at its usual size and at ten times that. */
export async function benchGrowth(runs: number): Promise<string> {
  const beyond = ({ cpuSeconds, startUpSeconds }: CommandUsage) => cpuSeconds - startUpSeconds;
  const rows: string[][] = [];
  for (const [name, dimension] of Object.entries(dimensions)) {
    const { usual } = dimension;
    const small = await measureSize(dimension, usual, runs);
    const large = await measureSize(dimension, 10 * usual, runs);
    for (const command of commands) {
      const ratio = (beyond(large[command]) / beyond(small[command])).toFixed(1);
      const figures = [
        usageText(small[command]),
        usageText(large[command]),
        `${beyond(small[command]).toFixed(2)} s → ${beyond(large[command]).toFixed(2)} s`,
        `**${ratio}**`,
      ];
      rows.push([`${usual} ${name}`, `\`${command}\``, ...figures]);
      console.log(rows.at(-1)?.join("  "));
    }
  }
  return [
    `CPU time and peak memory, from the fastest of ${runs} runs.`,
    tableOf(["usual size", "command", "usual", "ten times", "beyond start-up", "ratio"], rows),
  ].join("\n\n");
}

async function largestTable(): Promise<string> {
  const rows: string[][] = [];
  for (const [name, dimension] of Object.entries(dimensions)) {
    const { validate, plan } = await measureSize(dimension, dimension.largest, 1);
    rows.push([`${dimension.largest} ${name}`, usageText(validate), usageText(plan)]);
    console.log(rows.at(-1)?.join("  "));
  }
  return tableOf(["stack", "`validate`", "`plan`"], rows);
}

async function refusalTable(): Promise<string> {
  const rows: string[][] = [];
  for (const name of Object.keys(refusals) as (keyof typeof refusals)[])
    for (const { input, command = ["validate"], message, write } of refusals[name]) {
      const folder = await createFolder("refusal");
      await write(folder);
      const usage = await measureCommand(folder, command, refusalCaps);
      await rm(folder, { recursive: true });
      const isRefused = (usage.code === 1 || usage.code === 2) && message.test(usage.output);
      if (!isRefused) console.error(usage.output.slice(0, 600));
      const result = isRefused ? usageText(usage) : "**not refused within the caps**";
      rows.push([formatLimit(inputLimits[name]), input, `\`${command.slice(0, 2).join(" ")}\``, result]);
      console.log(rows.at(-1)?.join("  "));
    }
  return [
    `Each command is ended above ${refusalCaps.cpuSeconds} CPU seconds or a heap of ${refusalCaps.heapMiB} MiB.`,
    tableOf(["limit", "input", "command", "refused after"], rows),
  ].join("\n\n");
}

/** Returns the report of the largest stacks, and of input past each limit. */
export async function benchLimits(): Promise<string> {
  const sections = ["## Near a limit", await largestTable(), "## Past a limit", await refusalTable()];
  return ["CPU time and peak memory of one run.", ...sections].join("\n\n");
}
