/** Polling interval for the parent process. */
const pollIntervalMs = 200;

/**
 * Sends SIGTERM to this process once its parent has exited. Cancelling a run may kill only the action's shell. The
 * orphaned action would then keep running, and hold open the pipe that the run waits for.
 * @param parent `process.ppid`, read in this process's first statement, so that a later exit of the parent is detected
 */
export function exitWithParent(parent: number): void {
  const probe = setInterval(() => {
    if (process.ppid === parent) return;
    // Send the signal only once, because a second one would interrupt a handler that is cleaning up.
    clearInterval(probe);
    process.kill(process.pid, "SIGTERM");
  }, pollIntervalMs).unref();
}
