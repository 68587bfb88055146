import type { ArmLevel } from "../../../config/cpu-type.js";
import type { SshTarget } from "../../../runtime/ssh/target.js";

/** A connection that a server's firewall must allow. */
export interface Flow {
  /** Destination server. */
  readonly to: string;
  /** Source servers, by name. */
  readonly from: readonly string[];
  /** Set if applications also connect, from machines outside the stack. */
  readonly clients?: true;
  readonly port: number;
  /** Service and port name, e.g. `kafka1 client`. */
  readonly service: string;
}

/** How Docker Engine is installed on a server that has none. */
export interface DockerInstallation {
  /** Archive of static binaries, relative to the project directory. Default: the server's package manager. */
  readonly archive?: string | undefined;
  readonly httpProxy?: string | undefined;
  readonly noProxy?: readonly string[] | undefined;
}

export interface PlannedServer {
  readonly name: string;
  /** IP address or DNS name at which other servers reach its services. */
  readonly address: string;
  /** The address that its services bind to, or `0.0.0.0`. Absent if that is `address`. */
  readonly listenAddress?: string;
  /** IP address or DNS name at which applications reach its services. Absent if that is `address`. */
  readonly externalAddress?: string;
  /** Entries of the stack's hosts file on this server: name → address. Absent if no service mounts the file. */
  readonly hosts?: Readonly<Record<string, string>>;
  readonly ssh: SshTarget;
  readonly arch: "amd64" | "arm64";
  /** The Arm architecture version from the stack file. Software for a later one fails with "illegal instruction". */
  readonly armLevel?: ArmLevel;
  readonly zone?: string;
  /** The capacity, as far as the stack file declares it. */
  readonly cpus?: number;
  readonly memoryMiB?: number;
  readonly diskMiB?: number;
  readonly dataRoot?: string;
  readonly docker?: DockerInstallation;
  /** Total requirements of its services. */
  readonly needs: { readonly cpus: number; readonly memoryMiB: number; readonly diskMiB: number };
  /** Servers that its services connect to. Preflight checks that they are reachable. */
  readonly dials: readonly string[];
}

/** A Docker bridge network on one server. Its services resolve each other by name and publish their ports. */
export interface PlannedBridge {
  readonly server: string;
  /** Physical name, referenced by services in `bridge.network`. */
  readonly name: string;
  /** IPv4 network in CIDR notation, e.g. `172.30.0.0/16`. */
  readonly subnet: string;
  /** Set if its services are isolated from each other. */
  readonly apart?: true;
}
