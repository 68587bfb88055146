/** Whether the engine can give the containers their process limits. Docker finds out only when it starts one. */

import type { PreflightSpec } from "../specs.js";
import type { Facts } from "./facts.js";
import { type PreflightRow, passIf, warn, withSubject } from "./report.js";

/** Docker's names of the limits, in the order of the rows of /proc/PID/limits (getrlimit(2)). */
const limitNames =
  "cpu fsize data stack core rss nproc nofile memlock as locks sigpending msgqueue nice rtprio rttime".split(
    " ",
  );

/**
 * Prints the highest value of each limit that a container can get. A container inherits the hard limits of containerd,
 * unless CAP_SYS_RESOURCE lets the runtime raise them. The subshell tests that, because the capability has no effect in a
 * user namespace. Before Docker is installed, the SSH session stands for containerd.
 */
export const limitFacts = `runtime=$(grep -slx containerd /proc/[0-9]*/comm | head -n 1)
runtime=$(dirname "\${runtime:-/proc/$$/comm}")
if (ulimit -n 64 && ulimit -n 65) 2>/dev/null && [ $((0x$(awk '/^CapBnd/ { print $2 }' "$runtime/status") >> 24 & 1)) = 1 ]; then
  echo "limit nofile $(cat /proc/sys/fs/nr_open)"
else
  awk -v names="${limitNames.join(" ")}" 'BEGIN { split(names, name) } NR > 1 { split(substr($0, 48), hard); print "limit", name[NR - 1], hard[1] }' "$runtime/limits"
fi
`;

/** Returns one row for each limit that the server's containers ask for. */
export function checkLimits({ limits }: PreflightSpec, { highestLimits = {} }: Facts): PreflightRow[] {
  if (highestLimits.nofile === undefined)
    return [
      warn(
        "limit",
        "unknown",
        "the engine's limits in /proc",
        "let root read /proc/PID/limits of containerd",
      ),
    ];
  return limits.map(({ name, requests }) => {
    const highest = /^\d+$/.test(highestLimits[name] ?? "") ? Number(highestLimits[name]) : undefined;
    // Docker writes -1 for no limit.
    const refused = requests.filter(({ value }) => highest !== undefined && (value > highest || value < 0));
    const values = requests.map(({ value }) => value);
    const desired = values.some((value) => value < 0) ? "unlimited" : `at least ${Math.max(...values)}`;
    const roles = [...new Set(refused.map(({ role }) => role))];
    const lower =
      name === "nofile"
        ? `set ${roles.map((role) => `overrides.${role}.openFiles`).join(", ")} to ${highest} or less`
        : `lower ulimits.${name} of ${roles.join(", ")} in the package's Compose files`;
    const raise = `raise the hard limit of containerd (Limit${name.toUpperCase()}= in its systemd unit)`;
    const found = highest === undefined ? "unlimited" : `at most ${highest}`;
    return withSubject(name, passIf(refused.length === 0, "limit", found, desired, `${lower}, or ${raise}`));
  });
}
