import { tryDocker } from "../../../dev/lab/docker.js";
import { findMachineProcesses } from "../../../dev/lab/kubernetes/power.js";
import { listMachines } from "../../../dev/lab/kubernetes/status.js";
import { currentLab, labLabel } from "../../../dev/lab/lab.js";
import { descendantTicks, listProcesses, processTree, ticksPerSecond } from "../../../dev/tools/processes.js";

/** A host that is stopped loses the CPU time since its last sample. */
const intervalMilliseconds = 20_000;

/**
 * Samples the CPU time of the lab's hosts and Kubernetes nodes, with their containers.
 * @returns a function that stops the sampling and returns the seconds
 */
export function measureLab(): () => Promise<number> {
  const ticks = new Map<number, number>();
  const sample = async () => {
    const pids = [...(await hostPids()), ...(await nodePids())];
    const all = await listProcesses();
    for (const { pid, parent } of all.filter(({ pid }) => pids.includes(pid))) {
      if (pids.includes(parent)) continue;
      ticks.set(pid, Math.max(ticks.get(pid) ?? 0, descendantTicks(pid, processTree(pid, all))));
    }
  };
  // A test may remove a host during a sample.
  const timer = setInterval(() => sample().catch(() => {}), intervalMilliseconds);
  return async () => {
    clearInterval(timer);
    await sample();
    return [...ticks.values()].reduce((sum, one) => sum + one, 0) / ticksPerSecond;
  };
}

async function hostPids(): Promise<number[]> {
  const lines = async (args: string[]) => (await tryDocker(args)).stdout.split("\n").filter(Boolean);
  const ids = await lines(["ps", "--quiet", `--filter=label=${labLabel}=${currentLab().name}`]);
  return ids.length === 0 ? [] : (await lines(["inspect", "--format={{.State.Pid}}", ...ids])).map(Number);
}

async function nodePids(): Promise<number[]> {
  return (await Promise.all((await listMachines()).map(({ name }) => findMachineProcesses(name)))).flat();
}
