import type { Alarms } from "./alarms.js";
import type { SeenSleep } from "./seen.js";

/** How good something is. `warn` asks for attention; only `bad` makes the network not good. */
export type Level = "good" | "warn" | "bad";

/** Something that is not as it should be. */
export interface StatusFinding {
  readonly level: "warn" | "bad";
  /** Server, service, partition or certificate. */
  readonly subject: string;
  readonly says: string;
  /** Name of the alarm that it raises. Absent where it says itself what to do. */
  readonly alarm?: string;
}

/** The status of one service: one line. */
export interface ServiceStatus {
  readonly service: string;
  readonly role: string;
  readonly server: string;
  /** Docker's name for the container's state, `absent`, or `unknown` when the server or its engine does not answer. */
  readonly state: string;
  readonly level: Level;
  /** Its part in its network, `leader`, `controller` or `serves`; or `asleep`; or what is wrong with it. */
  readonly says: string;
  /** Name of the alarm that it raises. */
  readonly alarm?: string;
  readonly restarts?: number;
  readonly upSeconds?: number;
  /** The image's planned name, and the beginning of the id that runs. */
  readonly image: string;
}

export interface CertificateStatus {
  readonly name: string;
  readonly notAfter: string;
  readonly daysLeft: number;
  readonly level: Level;
}

export interface DiskStatus {
  readonly server: string;
  readonly path: string;
  readonly sizeKiB: number;
  readonly freeKiB: number;
  readonly usedPercent: number;
  readonly level: Level;
}

/** The status of a network. Each kind of network adds its own parts, such as `kafka`. */
export interface StatusReport extends Readonly<Record<string, unknown>> {
  readonly stack: string;
  /** Whether the network serves as planned. False for a hibernated network, and when a check was skipped (`notShown`). */
  readonly good: boolean;
  /** When it was hibernated, and by whom. Absent when it is awake. */
  readonly hibernated?: SeenSleep;
  readonly services: readonly ServiceStatus[];
  /** Block heights by ledger, then by member. */
  readonly heights: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Ordered by end of validity, the earliest first. */
  readonly certificates: readonly CertificateStatus[];
  readonly disks: readonly DiskStatus[];
  readonly findings: readonly StatusFinding[];
  /** Cause and action of the alarms that the findings raise. */
  readonly alarms: Alarms;
  /** What could not be looked at, with the reason. */
  readonly notShown: readonly string[];
}
