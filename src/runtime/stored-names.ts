/** Label keys and server paths. Deployed networks depend on them, so changing one requires a migration. */

/** Labels of Docker and Kubernetes objects. */
export const labelKey = {
  stack: "consortium.stack",
  /** Random ID of the network. */
  network: "consortium.network",
  role: "consortium.role",
  /** The hash of everything that defines a container. On a pod it is an annotation. */
  spec: "consortium.spec",
  /** Docker: name of the planned service. */
  service: "consortium.service",
  /** Docker: the server of a volume that was created by a move. */
  server: "consortium.server",
  /** Docker: the checksum of a container's uploaded files. */
  files: "consortium.files",
  /** Docker: the ID of this container's sidecar. */
  sidecar: "consortium.sidecar",
  /** Kubernetes: name of the workload that a pod belongs to. */
  pod: "consortium.pod",
  /** Kubernetes: name of the only workload that a pod serves. */
  serves: "consortium.serves",
  quorum: "consortium.quorum",
} as const;

/** The directory that holds one subdirectory per stack. */
export const stateDirectory = "/var/lib/consortium";

/**
 * Returns the paths of a stack's records on a server.
 * @param root path prefix: "" on a server, a temporary directory in tests
 */
export function storedPaths(stack: string, root = "") {
  const directory = `${root}${stateDirectory}/${stack}`;
  return {
    /** The stack's directory, which also holds the leases. */
    directory,
    /** The ownership record: the ID of the network that owns the server. */
    owner: `${directory}/owner`,
    /** The log of quorum changes: one JSON object per line, readable only by root. */
    events: `${directory}/events.jsonl`,
    /** The file that containers mount as /etc/hosts. */
    hosts: `${directory}/hosts`,
    bootstrapMarkers: `${directory}/bootstrapped`,
    /** The directory with one marker for each volume that has held data. */
    volumeMarkers: `${directory}/volumes`,
    /** The markers that `drift` compares. */
    driftMarkers: `${directory}/markers`,
    /** The signals for monitoring. It is the only part that the exporter mounts, which also creates it. */
    signals: `${directory}/signals`,
    /** The commands of the latest patch, with their output and results. */
    jobs: `${directory}/patch`,
    /** Returns the path of a network-wide JSON record. */
    record: (name: string) => `${directory}/${name}.json`,
  } as const;
}
