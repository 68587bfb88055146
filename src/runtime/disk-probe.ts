/** A node on a frozen disk keeps answering its probes until it has to write, which on an idle ledger is never. */

import { limits } from "./limits.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";

/** Returns the error that concerns the disk, if any. Another, such as a missing permission, says nothing about the node. */
export const diskFailureIn = (errors: string): string | undefined =>
  /Read-only file system|Input\/output error|I\/O error|No space left on device/i.exec(errors)?.[0];

export const slowWrite = (): string => `a write did not finish within ${limits.diskSeconds} s`;

/**
 * Writes the access time of directories, and flushes it to their disks. It creates no file, because any file would make
 * an emptied volume look like one with data.
 * @param exec runs a shell script
 * @param directories shell words
 * @returns why a write has failed, or undefined
 * @throws Error if the script cannot be run
 */
export async function probeDisks(
  exec: (script: string, options: Omit<ExecOptions, "env">) => Promise<ExecResult>,
  directories: readonly string[],
): Promise<string | undefined> {
  const script = `export LC_ALL=C; set -- ${directories.join(" ")}; echo started; for at; do touch -c -a "$at" && sync "$at"; done`;
  const hung = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  // A slow login or container engine must not count as a slow disk.
  const onStdout = () => {
    timer ??= setTimeout(() => hung.abort(), limits.diskSeconds * 1000);
  };
  try {
    const { stderr } = await exec(script, { signal: hung.signal, onStdout });
    return diskFailureIn(stderr);
  } catch (error) {
    if (hung.signal.aborted) return slowWrite();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
