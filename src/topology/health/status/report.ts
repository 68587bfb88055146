import type { Availability } from "../availability/evaluate.js";
import type { Alarms } from "./alarms.js";
import type { ObservedDisk, ObservedHibernation } from "./observed.js";

/** A health level. `warn` needs attention, and `unknown` could not be observed; only `bad` makes the network unhealthy. */
export type Level = "good" | "warn" | "unknown" | "bad";

/** A health problem. */
export interface StatusFinding {
  readonly level: Exclude<Level, "good">;
  /** Server, service, partition or certificate. */
  readonly subject: string;
  readonly message: string;
  /** The command that resolves it, without `--stack`, if the alarm does not imply one. */
  readonly next?: string;
  /** Name of the alarm that it raises. Absent if the finding includes its own remedy. */
  readonly alarm?: string;
}

/** The status of one service, printed as one line. */
export interface ServiceStatus {
  readonly service: string;
  readonly role: string;
  readonly server: string;
  /** Docker's container state, `absent`, or `unknown` if the server or Docker does not respond. */
  readonly state: string;
  readonly level: Level;
  /** The service's quorum role (`leader`, `serving`), `ready`, `running`, `hibernated`, or its problem. */
  readonly message: string;
  /** Name of the alarm that it raises. */
  readonly alarm?: string;
  /** Set if its container is paused, or its process neither answers nor refuses. Only a restart helps then. */
  readonly hangs?: true;
  readonly restarts?: number;
  readonly upSeconds?: number;
  /** The planned image name and the short ID of the running image. */
  readonly image: string;
}

export interface CertificateStatus {
  readonly name: string;
  readonly notAfter: string;
  readonly daysLeft: number;
  readonly level: Level;
}

export interface DiskStatus extends Omit<ObservedDisk, "volumes"> {
  readonly server: string;
  readonly level: Level;
}

/** An operation or a rotation that is running, was interrupted, or waits. */
export interface UnfinishedWork {
  readonly kind: string;
  readonly phase: string;
  readonly message: string;
  /** The command that continues it. */
  readonly next: string;
}

/** The status of a network. Each network type adds its own parts, such as `kafka`. */
export interface StatusReport extends Readonly<Record<string, unknown>> {
  readonly stack: string;
  /** Whether the network is healthy. False if it is hibernated or a check was skipped (`skippedChecks`). */
  readonly healthy: boolean;
  /** When the network was hibernated, and by which user. Absent if the network is not hibernated. */
  readonly hibernated?: ObservedHibernation;
  readonly services: readonly ServiceStatus[];
  /** Whether applications can commit in each channel. Omits those that depend on services that were not selected. */
  readonly channels: readonly Availability[];
  /** The consensus quorums, each with the number of further failures that it tolerates. Negative if it is lost. */
  readonly quorums: readonly {
    readonly name: string;
    readonly members: readonly string[];
    /** Unobserved members do not count. Null if it is unknown whether the quorum works. */
    readonly tolerates: number | null;
  }[];
  /** Block heights by ledger, then by member. */
  readonly heights: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Ordered by expiry, earliest first. */
  readonly certificates: readonly CertificateStatus[];
  readonly disks: readonly DiskStatus[];
  readonly findings: readonly StatusFinding[];
  /** Cause and action of the alarms that the findings raise. */
  readonly alarms: Alarms;
  /** Skipped checks, with the reason. */
  readonly skippedChecks: readonly string[];
  readonly unfinished?: readonly UnfinishedWork[];
  /** The commands that lead to a healthy network, the most urgent first. */
  readonly next?: readonly string[];
}
