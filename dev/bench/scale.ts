/** Deploys a large network with the real engine and program to simulated hosts. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { generatedNetwork } from "../../test/support/simulated/network.js";
import { SimulatedStack, type StepRun } from "../../test/support/simulated/stack.js";
import { timed } from "./measure.js";
import { bytes, tableOf } from "./report.js";

/** The network has an organisation for every 4 servers, and a channel for every 12.5. */
export function networkSize(servers: number) {
  return { servers, organizations: Math.floor(servers / 4), channels: Math.ceil(servers / 12.5) };
}

/** Returns the report. */
export async function benchScale(servers: number): Promise<string> {
  const size = networkSize(servers);
  // The state would be written twice for every resource: about 250 GB for 200 servers.
  const stack = await SimulatedStack.create("scale", { PULUMI_SKIP_CHECKPOINTS: "true" });
  const settings = generatedNetwork(size);
  const rows: string[][] = [];
  const up = async (operation: string, ...args: string[]) => {
    await stack.configure(settings);
    let done = { text: "", steps: [] as readonly StepRun[] };
    const { seconds, cpuSeconds, peakMiB } = await timed(async () => {
      done = await stack.up(...args);
    });
    const largest = (of: (step: StepRun) => number) => bytes(Math.max(0, ...done.steps.map(of)));
    const counts = done.text
      .slice(done.text.lastIndexOf("Resources:"))
      .match(/\d+ (created|updated|replaced|unchanged)/g);
    rows.push([
      ...[operation, counts?.join(", ") ?? "", `${seconds.toFixed(0)} s`, `${cpuSeconds.toFixed(0)} s`],
      ...[`${peakMiB.toFixed(0)} MiB`, String(done.steps.length)],
      ...[largest(({ specBytes }) => specBytes)],
    ]);
    console.log(rows.at(-1)?.join("  "));
  };
  await up("first up");
  await up("second run", "--expect-no-changes");
  Object.assign(settings.fabric.ordering, { batch: { maxMessageCount: 500 } });
  await up("change of every channel");
  const state = await stat(join(stack.folder, ".pulumi", "stacks", "consortium", "sim.json"));
  const headings = ["operation", "resources", "wall time", "CPU", "peak memory", "steps", "largest spec"];
  return [
    `${servers} simulated servers, ${size.organizations} organisations and ${size.channels} channels, without checkpoints. The state has ${bytes(state.size)}.`,
    tableOf(headings, rows),
  ].join("\n\n");
}
