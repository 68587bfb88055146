/**
 * What should be on the servers, what is there, and the differences. Plain data: readers fill it, these rules judge it.
 */

/** What may differ. */
export type DriftKind =
  | "container"
  | "file"
  | "image"
  | "volume"
  | "bridge"
  | "host"
  | "object"
  | "channel"
  | "anchors"
  | "chaincode"
  | "certificate";

/** One difference between what was applied and what is there. */
export interface Drift {
  /**
   * Server on which the difference shows. For a channel: the organisation's own server. `-` when no server has the
   * thing.
   */
  readonly server: string;
  readonly kind: DriftKind;
  /** What differs, e.g. `prod-kafka1`, or a part of it: `prod-kafka1 env KAFKA_BROKER_ID`. */
  readonly name: string;
  readonly expected: string;
  readonly found: string;
  /** What to do about it. */
  readonly remedy: string;
}

/** Settings of a container, used for both sides of the comparison. A setting that is left out is not compared. */
export interface ContainerSettings {
  /** Image id, `sha256:…`. */
  readonly image?: string;
  /** Label `consortium.spec`. */
  readonly spec?: string;
  /** Absent when the image's own is used. */
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  /** Absent when the image's own is used. */
  readonly user?: string;
  /** What it may do on its server, by name, as `rightsText` gives it. Known only from a state. */
  readonly rights?: Readonly<Record<string, string>>;
  readonly env: Readonly<Record<string, string>>;
  /** Host entries: name → address. */
  readonly hosts: Readonly<Record<string, string>>;
  /** Volumes by the path where they are mounted. */
  readonly volumes: Readonly<Record<string, string>>;
  readonly network: string;
  /** Docker networks that it is connected to. Absent when it uses its server's own network. */
  readonly bridges?: readonly string[];
  /** Ports that Docker publishes for it: `address:port` on the server → port in the container. */
  readonly ports?: Readonly<Record<string, string>>;
  /**
   * Paths of the server that it sees: path in the container → path on the server, followed by `(read)` if read-only.
   */
  readonly binds?: Readonly<Record<string, string>>;
  readonly memoryMiB: number;
  /** Processors it may use at most. 0: no limit. */
  readonly cpus: number;
  /** Docker's restart policy, e.g. `unless-stopped`. */
  readonly restart: string;
}

export interface DesiredContainer {
  readonly server: string;
  readonly name: string;
  /** Docker's id. Known only from a state. */
  readonly id?: string;
  readonly settings: ContainerSettings;
  /** Settings that hold a secret: they are compared, and their values are not shown. */
  readonly secret?: readonly (keyof ContainerSettings)[];
  /** Uploaded files: path → sha256 in hex. */
  readonly files: Readonly<Record<string, string>>;
}

/** What preparing a server left there. */
export interface DesiredHost {
  readonly server: string;
  /** Hash that the preparing script writes into its stamp. Known only from a state. */
  readonly script?: string;
  /** Quorums for which the server keeps a stamp that they have formed. */
  readonly formed: readonly string[];
}

/** What should be on the servers. */
export interface Desired {
  readonly stack: string;
  /** Random id of the network. Known only from a state. If present, volumes and stamps are compared with it. */
  readonly network?: string;
  readonly containers: readonly DesiredContainer[];
  /** Images by reference. The id is known only from a state. */
  readonly images: readonly { readonly server: string; readonly reference: string; readonly id?: string }[];
  readonly volumes: readonly { readonly server: string; readonly name: string }[];
  /** Docker networks, with their subnet in CIDR notation. */
  readonly bridges: readonly { readonly server: string; readonly name: string; readonly subnet: string }[];
  readonly hosts: readonly DesiredHost[];
}

export interface ActualContainer {
  readonly id: string;
  /** Docker's name for the state: `running`, `exited`, `paused` … */
  readonly status: string;
  readonly exitCode: number;
  /** Label `consortium.role`. Absent when the container is not ours. */
  readonly role?: string;
  readonly settings: ContainerSettings;
}

/** A file that one of our scripts wrote: the hash in its stamp, and the hash now. */
export interface StampedFile {
  /** The stamp that lists it, e.g. `prepare`. */
  readonly stamp: string;
  readonly path: string;
  /** sha256 in hex, as it was written. */
  readonly stamped: string;
  /** sha256 in hex. Absent when the file is gone. */
  readonly now?: string;
}

export interface ActualBridge {
  /** Label `consortium.network`; `""` when it has none. */
  readonly network: string;
  readonly subnet: string;
}

/** Everything read on one server. */
export interface ActualServer {
  readonly containers: Readonly<Record<string, ActualContainer>>;
  /** sha256 in hex by container and path. A file that does not exist is left out. */
  readonly files: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Image ids by reference. */
  readonly images: Readonly<Record<string, string>>;
  /** Volumes with their label `consortium.network`; `""` for none. */
  readonly volumes: Readonly<Record<string, string>>;
  /** Docker networks by name: those that should be there and those that carry the stack's label. */
  readonly bridges: Readonly<Record<string, ActualBridge>>;
  /** Id of the network that has claimed the server. */
  readonly owner?: string;
  /** Hashes of the scripts that ran last, by the stamp's name. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly stamped: readonly StampedFile[];
  /** Packages that a script held at their version, and whether they are still held. */
  readonly holds: Readonly<Record<string, boolean>>;
  /** The network id in each formed stamp, by quorum. */
  readonly formed: Readonly<Record<string, string>>;
  /** Not `awake`: containers may be stopped on purpose, by `./consortium hibernate` or an unfinished `migrate`. */
  readonly power: "awake" | "hibernated" | "migrating";
}

/** What was seen, by server. */
export type ActualServers = Readonly<Record<string, ActualServer>>;
