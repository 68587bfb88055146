/**
 * The desired state, the observed state and drift, as plain data. Other modules read the two states, and the rules in
 * this directory compare them.
 */

import type { ObservedContainer } from "../../../runtime/docker/container-state.js";

/** The types of resources that can drift, grouped by the module that defines them. Each network type adds a group. */
export interface DriftKinds {
  readonly common: "container" | "file" | "image" | "volume" | "bridge" | "host" | "object" | "certificate";
}

export type DriftKind = DriftKinds[keyof DriftKinds];

/** One difference between the applied and the observed state. */
export interface Drift {
  /** The affected server. For a channel, the organisation's server. `-` if the resource is not on a server. */
  readonly server: string;
  readonly kind: DriftKind;
  /** The resource, e.g. `prod-kafka1`, or a part of it: `prod-kafka1 env KAFKA_BROKER_ID`. */
  readonly name: string;
  readonly expected: string;
  readonly found: string;
  /** The action that removes the drift. */
  readonly remedy: string;
}

/** Container settings, used for both sides of the comparison. Omitted settings are not compared. */
export interface ContainerSettings {
  /** Image id, `sha256:…`. */
  readonly image?: string;
  /** Label `consortium.spec`. */
  readonly spec?: string;
  /** Absent if the image default is used. */
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  /** Absent if the image default is used. */
  readonly user?: string;
  /** Host privileges by name, as returned by `formatPrivileges`. */
  readonly rights?: Readonly<Record<string, string>>;
  readonly env: Readonly<Record<string, string>>;
  /** Host entries: name → address. */
  readonly hosts: Readonly<Record<string, string>>;
  /** Volumes by the path where they are mounted. */
  readonly volumes: Readonly<Record<string, string>>;
  readonly network: string;
  /** Attached Docker networks. Absent with host networking. */
  readonly bridges?: readonly string[];
  /** Published ports: `address:port` on the server → container port. */
  readonly ports?: Readonly<Record<string, string>>;
  /** Bind mounts: container path → host path, followed by `(read)` if read-only. */
  readonly binds?: Readonly<Record<string, string>>;
  readonly memoryMiB: number;
  /** CPU limit; 0 means unlimited. */
  readonly cpus: number;
  /** Docker's restart policy, e.g. `unless-stopped`. */
  readonly restart: string;
}

export interface DesiredContainer {
  readonly server: string;
  readonly name: string;
  /** Docker's id. */
  readonly id?: string;
  readonly settings: ContainerSettings;
  /** Settings that contain a secret. They are compared but not shown. */
  readonly secret?: readonly (keyof ContainerSettings)[];
  /** Uploaded files: path → sha256 in hex. */
  readonly files: Readonly<Record<string, string>>;
}

/** The expected result of preparing a server. */
export interface DesiredHost {
  readonly server: string;
  /** Hash that the server preparation script writes to its marker file. */
  readonly script?: string;
  /** Quorums for which the server stores a bootstrap marker. */
  readonly bootstrapped: readonly string[];
}

/** The desired state of the servers. */
export interface Desired {
  readonly stack: string;
  /** Random network ID, with which volumes and markers are compared. */
  readonly network: string;
  readonly containers: readonly DesiredContainer[];
  /** Images by reference. */
  readonly images: readonly { readonly server: string; readonly reference: string; readonly id?: string }[];
  readonly volumes: readonly { readonly server: string; readonly name: string }[];
  /** Docker networks, with their subnet in CIDR notation. */
  readonly bridges: readonly { readonly server: string; readonly name: string; readonly subnet: string }[];
  readonly hosts: readonly DesiredHost[];
}

export interface ActualContainer extends ObservedContainer {
  readonly id: string;
  readonly settings: ContainerSettings;
}

/** A file written by a host script, with its recorded and current hash. */
export interface TrackedFile {
  /** The marker file that lists this file, e.g. `prepare`. */
  readonly stamp: string;
  readonly path: string;
  /** sha256 in hex, as it was written. */
  readonly stamped: string;
  /** sha256 in hex. Absent if the file is missing. */
  readonly now?: string;
}

export interface ActualBridge {
  /** Label `consortium.network`; `""` when it has none. */
  readonly network: string;
  readonly subnet: string;
}

/** The observed state of one server. */
export interface ActualServer {
  readonly containers: Readonly<Record<string, ActualContainer>>;
  /** sha256 in hex by container and path. Missing files are omitted. */
  readonly files: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Image ids by reference. */
  readonly images: Readonly<Record<string, string>>;
  /** Volumes with their label `consortium.network`; `""` for none. */
  readonly volumes: Readonly<Record<string, string>>;
  /** Docker networks by name: the expected ones and those with the stack's label. */
  readonly bridges: Readonly<Record<string, ActualBridge>>;
  /** The network ID in the server's ownership record. */
  readonly owner?: string;
  /** Hashes of the scripts that ran last, by marker name. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly stamped: readonly TrackedFile[];
  /** Packages that a script held at their version, and whether they are still held. */
  readonly holds: Readonly<Record<string, boolean>>;
  /** The network ID in each bootstrap marker, by quorum. */
  readonly bootstrapped: Readonly<Record<string, string>>;
  /** Set if an unfinished operation, such as a hibernation, may have stopped containers. */
  readonly isInOperation?: boolean;
}

/** The observed state by server. */
export type ActualServers = Readonly<Record<string, ActualServer>>;
