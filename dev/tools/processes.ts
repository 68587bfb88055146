import { readdir, readFile } from "node:fs/promises";

/** The resource usage of a process's descendants. */
export interface Usage {
  /** Peak total resident memory, MiB. Shared pages count once per process. */
  readonly peakMiB: number;
  /** Highest number of processes at once. */
  readonly processes: number;
  /** CPU time in seconds. It includes running processes and exited processes that their parent has reaped. */
  readonly cpuSeconds: number;
}

/** The sampling interval. It is long because each sample reads the whole process table, which costs CPU time. */
const milliseconds = 500;
/** The unit of CPU time on Linux (sysconf _SC_CLK_TCK), on every architecture that Docker supports. */
export const ticksPerSecond = 100;
const pageMiB = 4096 / 1024 ** 2;

/** Samples the descendants of a process until it is stopped. The root process is not counted. */
export class ProcessTreeMonitor {
  readonly #root: number;
  readonly #timer: NodeJS.Timeout;
  readonly #first: Promise<void>;
  #ticksBefore = 0;
  #ticks = 0;
  #peakMiB = 0;
  #processes = 0;

  constructor(root: number) {
    this.#root = root;
    this.#first = this.#probe().then(() => {
      this.#ticksBefore = this.#ticks;
    });
    this.#timer = setInterval(() => void this.#probe(), milliseconds);
  }

  /** Takes a last sample and stops. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.#first;
    await this.#probe();
  }

  /** The usage so far. */
  get usage(): Usage {
    return {
      peakMiB: this.#peakMiB,
      processes: this.#processes,
      cpuSeconds: (this.#ticks - this.#ticksBefore) / ticksPerSecond,
    };
  }

  async #probe(): Promise<void> {
    const tree = processTree(this.#root, await listProcesses());
    const children = tree.filter(({ pid }) => pid !== this.#root);
    // Keep the maximum, so that the total does not drop when an orphaned process leaves the tree.
    this.#ticks = Math.max(this.#ticks, descendantTicks(this.#root, tree));
    this.#peakMiB = Math.max(
      this.#peakMiB,
      children.reduce((sum, { pages }) => sum + pages * pageMiB, 0),
    );
    this.#processes = Math.max(this.#processes, children.length);
  }
}

/** Returns the CPU time of a process's descendants, including exited ones that a process in the tree has reaped. */
export function descendantTicks(root: number, tree: readonly Process[]): number {
  return tree.reduce((sum, { pid, ticks, waitedTicks }) => sum + (pid === root ? 0 : ticks) + waitedTicks, 0);
}

/** A line of the process table. */
export interface Process {
  readonly pid: number;
  readonly parent: number;
  /** The CPU time of the process itself. */
  readonly ticks: number;
  /** The CPU time of the exited descendants that the process has reaped. */
  readonly waitedTicks: number;
  readonly pages: number;
}

/** Returns a process and all its descendants. */
export function processTree(root: number, all: readonly Process[]): Process[] {
  const found = new Set([root]);
  for (let before = 0; before !== found.size;) {
    before = found.size;
    for (const { pid, parent } of all) if (found.has(parent)) found.add(pid);
  }
  return all.filter(({ pid }) => found.has(pid));
}

/** Reads the process table. */
export async function listProcesses(): Promise<Process[]> {
  const pids = (await readdir("/proc")).filter((entry) => /^\d+$/.test(entry));
  return (await Promise.all(pids.map(readProcess))).filter((one) => one !== undefined);
}

async function readProcess(pid: string): Promise<Process | undefined> {
  return parseStat(await readFile(`/proc/${pid}/stat`, "utf8").catch(() => ""));
}

/** Parses `/proc/<pid>/stat`. The process name may contain spaces and parentheses. */
export function parseStat(text: string): Process | undefined {
  const end = text.lastIndexOf(")");
  if (end === -1) return undefined;
  const fields = text.slice(end + 2).split(" ");
  // Field numbers are those of proc(5). `fields` starts at field 3, after the process name.
  const field = (number: number) => Number(fields[number - 3]);
  const pages = field(24);
  if (Number.isNaN(pages)) return undefined;
  return {
    pid: Number.parseInt(text, 10),
    parent: field(4),
    ticks: field(14) + field(15),
    waitedTicks: field(16) + field(17),
    pages,
  };
}
