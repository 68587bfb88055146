/** What a look at the servers of a network found. Plain data: readers fill it, the rules beside this file judge it. */
import type { Obstacle } from "../../hosts/docker/container-state.js";
import type { Health, Quorum } from "../quorum/rules.js";

/** A container as Docker reports it. */
export interface SeenContainer {
  readonly name: string;
  /** Labels `consortium.service` and `consortium.role`; a short-lived admin container has no service. */
  readonly service?: string;
  readonly role?: string;
  /** Docker's name for the state: `running`, `exited`, `restarting`, `paused` … */
  readonly status: string;
  /** Result of Docker's own health check, if the image has one: `healthy`, `starting`, `unhealthy`. */
  readonly health?: string;
  readonly exitCode: number;
  /** Why Docker could not start it again and gave up. Absent when nothing failed. */
  readonly startProblem?: string;
  /** Why a container in a pod does not run. */
  readonly obstacle?: Obstacle;
  /** Whether it was killed because it reached its memory limit. */
  readonly outOfMemory: boolean;
  /** How often Docker has restarted it since it was created. */
  readonly restarts: number;
  /** Seconds since its start, by its server's clock. Absent when it does not run. */
  readonly upSeconds?: number;
  /** Image id, `sha256:…`. */
  readonly image: string;
}

/** Use of a file system that holds data. */
export interface SeenDisk {
  /** Where it is mounted. */
  readonly path: string;
  readonly sizeKiB: number;
  readonly freeKiB: number;
  /** Share of the space that a user other than root can write, rounded up, as `df` shows it. */
  readonly usedPercent: number;
  /** Volumes on it. */
  readonly volumes: readonly string[];
}

/** A certificate in a container's file. */
export interface SeenCertificate {
  /** As in the stack's output: `peer0.org1.example.com tls`, `ca.org1.example.com`. */
  readonly name: string;
  readonly container: string;
  /** End of validity, ISO 8601. */
  readonly notAfter: string;
}

/** When the network was hibernated (`./consortium hibernate`), by the record that every server keeps. */
export interface SeenSleep {
  /** ISO 8601. */
  readonly since: string;
  /** Who did it: `user@host`. */
  readonly by: string;
}

/** A migration of the whole network (`./consortium migrate`), by the record that every server keeps. */
export interface SeenMigration extends SeenSleep {
  /** Where it goes, e.g. `to raft` or `back`. */
  readonly way: string;
  /** The phase that was begun last; `done` when there is none left. */
  readonly phase: string;
}

/** What was seen on one server, or in one pod. */
export interface ServerLook {
  /** The node of a pod. */
  readonly node?: string;
  /** Share of the machine's memory that is in use, without what the kernel can free. */
  readonly memoryPercent?: number;
  /** Seconds since the machine started, if our services were there before. */
  readonly bootedSeconds?: number;
  readonly containers: readonly SeenContainer[];
  readonly disks: readonly SeenDisk[];
  readonly certificates: readonly SeenCertificate[];
  /** The record of the hibernation of the network that has claimed the server. Absent when it is awake. */
  readonly sleep?: SeenSleep;
  /** The record of that network's migration. Absent when there was none. */
  readonly migration?: SeenMigration;
  /** Why containers and certificates are missing, when Docker does not answer. */
  readonly engineProblem?: string;
}

/** A quorum as it was seen. */
export interface SeenQuorum {
  readonly name: string;
  readonly quorum: Quorum;
  readonly health: Health;
}

/** The stack's outputs that are not secret. Each kind of network adds its own. */
export interface PublicOutputs extends Readonly<Record<string, unknown>> {
  /** Ends of validity by certificate, ISO 8601. */
  readonly certificates?: Readonly<Record<string, string>>;
  /** `host:port` for applications outside a cluster, by service. */
  readonly outside?: Readonly<Record<string, string>>;
}

/** Everything that one look at a network found. */
export interface Seen {
  /** By server. A server that could not be asked is in `away` and not here. */
  readonly servers: Readonly<Record<string, ServerLook>>;
  /** Servers that could not be asked, with the reason. */
  readonly away: Readonly<Record<string, string>>;
  readonly quorums: readonly SeenQuorum[];
  /** Highest block of each channel at the beginning of the look. Every ledger must have reached it at the end. */
  readonly heights: Readonly<Record<string, number>>;
  /** By service, for services in no quorum: why it does not answer. Services that answer are not here. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** Services that answered a call as a client of the network makes it. */
  readonly answered?: readonly string[];
  /** What else was not asked, with the reason. */
  readonly notAsked?: readonly string[];
  /** The stack's outputs that are not secret. Absent when they could not be read. */
  readonly outputs?: PublicOutputs;
  readonly now: Date;
}
