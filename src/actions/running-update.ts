/** What the Pulumi program shares with the provider, which is another process and cannot read the state. */

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { currentProcessId, pidScope } from "../runtime/process-id.js";
import type { UpdateMode } from "../state/journal.js";

interface RunningUpdate {
  /** The program, in the format of `currentProcessId`. */
  readonly process?: string | undefined;
  /** Set if the update is a phase of an operation, whose runner holds the lease. */
  readonly mode?: UpdateMode | undefined;
}

const fileOf = (network: string) => join(tmpdir(), `consortium-${network}.json`);

/** Publishes this program's update until it exits. */
export function publishUpdate(network: string, mode: UpdateMode | undefined): void {
  const remove = () => rmSync(fileOf(network), { force: true });
  remove();
  writeFileSync(fileOf(network), JSON.stringify({ process: currentProcessId(), mode }), {
    flag: "wx",
    mode: 0o600,
  });
  process.once("exit", remove);
}

/** Returns the update of a network that runs on this machine. */
export function runningUpdate(network: string): RunningUpdate {
  try {
    return JSON.parse(readFileSync(fileOf(network), "utf8"));
  } catch {
    return {};
  }
}

/** Checks whether the runner that has set a mode is running on this machine. */
export function hasRunner({ host, pid }: UpdateMode): boolean {
  try {
    return host === pidScope() && process.kill(pid, 0);
  } catch {
    return false;
  }
}
