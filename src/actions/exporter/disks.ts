/** The write probe of `status`, for an exporter. It writes to an empty directory or a file of Docker's, never to a volume. */

import { open, utimes } from "node:fs/promises";
import { diskFailureIn, slowWrite } from "../../runtime/disk-probe.js";
import { limits } from "../../runtime/limits.js";

async function touch(path: string): Promise<void> {
  const now = new Date();
  await utimes(path, now, now);
  const file = await open(path);
  await file.sync().finally(() => file.close());
}

/**
 * Writes the times of a file or directory, and flushes them. Returns only when the write has ended, because each one
 * that hangs holds a thread.
 * @param report called with the failure or with undefined, and earlier if the write is slow
 */
export async function probeDisk(path: string, report: (failure: string | undefined) => void): Promise<void> {
  const timer = setTimeout(report, limits.diskSeconds * 1000, slowWrite());
  const failure = await touch(path).then(
    () => undefined,
    (error: Error) => diskFailureIn(error.message),
  );
  clearTimeout(timer);
  report(failure);
}
