import { readdirSync, readFileSync } from "node:fs";
import { docker } from "../../../dev/lab/docker.js";
import { containerOf, currentLab } from "../../../dev/lab/lab.js";
import { parseStat } from "../../../dev/tools/processes.js";
import { hostOfProcess } from "../../canary/process-tree.js";

/** The operator's machine, which runs the lab. */
export const operatorsMachine = "here";

/** Polling interval. */
const pauseMs = 300;

/**
 * Samples all local processes, including those of lab hosts, several times a second and records their command lines.
 * Secrets must not appear there, because every user on a server can read process arguments.
 */
export class ProcessWatch {
  /** Host by the PID of its init process. */
  readonly #hosts: ReadonlyMap<number, string>;
  readonly #seen = new Map<string, Set<string>>();
  /** PID and command line pairs that are already recorded. */
  readonly #known = new Set<string>();
  readonly #timer: NodeJS.Timeout;

  private constructor(hosts: ReadonlyMap<number, string>) {
    this.#hosts = hosts;
    this.#timer = setInterval(() => this.#probe(), pauseMs);
  }

  /** Starts watching this machine and the lab hosts, which must stay up meanwhile. */
  static async start(hosts: readonly string[]): Promise<ProcessWatch> {
    const lab = currentLab();
    const pids = await docker([
      ...["inspect", "--format", "{{.State.Pid}}"],
      ...hosts.map((host) => containerOf(lab, host)),
    ]);
    return new ProcessWatch(
      new Map(
        pids
          .trim()
          .split("\n")
          .map((pid, nth) => [Number(pid), hosts[nth] ?? ""]),
      ),
    );
  }

  /** Stops sampling and returns the observed command lines for each host and for {@link operatorsMachine}. */
  stop(): ReadonlyMap<string, readonly string[]> {
    clearInterval(this.#timer);
    return new Map([...this.#seen].map(([machine, lines]) => [machine, [...lines]]));
  }

  #probe(): void {
    const pids = readdirSync("/proc")
      .filter((entry) => /^\d+$/.test(entry))
      .map(Number);
    for (const pid of pids) {
      const words = readIfPresent(`/proc/${pid}/cmdline`);
      const known = `${pid} ${words}`;
      if (words === "" || this.#known.has(known)) continue;
      this.#known.add(known);
      const machine = hostOfProcess(pid, readAncestors(pid), this.#hosts) ?? operatorsMachine;
      const lines = this.#seen.get(machine) ?? new Set();
      this.#seen.set(machine, lines.add(words.replaceAll("\0", " ").trim()));
    }
  }
}

/** Reads the parent PIDs of a process and its ancestors. Stops at a process that has exited. */
function readAncestors(pid: number): ReadonlyMap<number, number> {
  const parents = new Map<number, number>();
  for (let at = pid; at > 0 && !parents.has(at);) {
    const process = parseStat(readIfPresent(`/proc/${at}/stat`));
    if (!process) break;
    parents.set(at, process.parent);
    at = process.parent;
  }
  return parents;
}

/** Synchronous, because hundreds of asynchronous reads per sample would occupy a CPU. */
function readIfPresent(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
