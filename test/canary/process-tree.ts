/**
 * Returns the lab host whose init process is `pid` or an ancestor of it, or undefined for a local process.
 * @param parents parent PID by PID
 * @param hosts host by the PID of its init process
 */
export function hostOfProcess(
  pid: number,
  parents: ReadonlyMap<number, number>,
  hosts: ReadonlyMap<number, string>,
): string | undefined {
  for (let at: number | undefined = pid, steps = 0; at !== undefined && steps < 1000; steps += 1) {
    const host = hosts.get(at);
    if (host !== undefined) return host;
    at = parents.get(at);
  }
  return undefined;
}
