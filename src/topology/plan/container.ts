/**
 * Settings shared by all managed containers. The components apply them and the plan output shows them. A container runs
 * as its image's user unless its service specifies another.
 */
export const containerDefaults = {
  /** Host networking avoids NAT, so clients connect to the same address that a service advertises. */
  networkMode: "host",
  /** Restarts after a Docker or server restart, but not after a manual stop. */
  restart: "unless-stopped",
  logDriver: "json-file",
  /** At most 250 MB of log per container. */
  logOpts: { "max-file": "5", "max-size": "50m" },
} as const;
