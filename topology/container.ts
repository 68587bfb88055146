/**
 * What is the same for every container of ours, whatever its role. The components set it and the plan's text shows it.
 * It sets no user: a container starts as its image's user unless its service names another.
 */
export const everyContainer = {
  /** The server's own network: no address translation between what a node advertises and what others dial. */
  networkMode: "host",
  /** Starts again after a restart of the engine or the server, but not after a stop by hand. */
  restart: "unless-stopped",
  logDriver: "json-file",
  /** At most 250 MB of log per container. */
  logOpts: { "max-file": "5", "max-size": "50m" },
} as const;
