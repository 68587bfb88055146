/** Paths on the servers. Deployed networks depend on them, so changing one requires a migration. */

/** The directory that holds one subdirectory per stack. */
export const stateDirectory = "/var/lib/consortium";

/**
 * Returns the paths of a stack's records on a server.
 * @param root path prefix: "" on a server, a temporary directory in tests
 */
export function storedPaths(stack: string, root = "") {
  const directory = `${root}${stateDirectory}/${stack}`;
  return {
    /** Also holds the leases. */
    directory,
    /** The ID of the network that claims the server. */
    owner: `${directory}/owner`,
    /** The log of quorum changes: one JSON object per line, readable only by root. */
    events: `${directory}/events.jsonl`,
    bootstrapMarkers: `${directory}/formed`,
    /** One marker for each volume that has held data. */
    volumeMarkers: `${directory}/filled`,
    /** The markers that `drift` compares. */
    driftMarkers: `${directory}/stamps`,
    /** Returns the path of a network-wide JSON record. */
    record: (name: string) => `${directory}/${name}.json`,
  } as const;
}
