/** The observed state of a network as plain data. Readers collect it; the rules in this directory evaluate it. */

import type { ObservedContainer } from "../../../runtime/docker/container-state.js";
import type { Journal } from "../../../state/journal.js";
import { entryOf } from "../../../state/journal.js";
import type { BrokenPaths } from "../availability/evaluate.js";
import type { Health, Quorum } from "../quorum/rules.js";

/** Usage of a file system that holds data. */
export interface ObservedDisk {
  readonly isReadOnly?: true;
  /** Mount point. */
  readonly path: string;
  readonly sizeKiB: number;
  readonly freeKiB: number;
  /** Used share of the space available to non-root users, rounded up, as in `df`. */
  readonly usedPercent: number;
  /** Used share of the inodes. Absent if the file system allocates them on demand. */
  readonly inodesPercent?: number | undefined;
  /** Volumes on it. */
  readonly volumes: readonly string[];
}

/** A certificate in a container's file. */
export interface ObservedCertificate {
  /** The certificate's name in the stack outputs, e.g. `peer0.org1.example.com tls`, `ca.org1.example.com`. */
  readonly name: string;
  readonly container: string;
  /** Expiry time, ISO 8601. */
  readonly notAfter: string;
}

/** The start of a hibernation. */
export interface ObservedHibernation {
  /** ISO 8601. */
  readonly since: string;
  /** The initiator, as `user@host`. */
  readonly by: string;
}

/** The observed state of one server or pod. */
export interface ObservedServer {
  /** The node of a pod. */
  readonly node?: string;
  /** Memory usage of the machine in percent, excluding reclaimable memory. */
  readonly memoryPercent?: number;
  /** Machine uptime in seconds. Set only if the stack's services already existed before the machine last booted. */
  readonly bootedSeconds?: number;
  readonly containers: readonly ObservedContainer[];
  readonly disks: readonly ObservedDisk[];
  readonly certificates: readonly ObservedCertificate[];
  /** The Docker networks whose containers must not reach each other, but can. */
  readonly unisolated?: readonly string[];
  /** The error if Docker does not respond. Containers and certificates are then missing. */
  readonly engineProblem?: string;
}

/** The observed state of a quorum. */
export interface ObservedQuorum {
  readonly name: string;
  readonly quorum: Quorum;
  readonly health: Health;
}

/** The non-secret stack outputs. Each network type adds its own. */
export interface PublicOutputs extends Readonly<Record<string, unknown>> {
  /** Expiry times by certificate, ISO 8601. */
  readonly certificates?: Readonly<Record<string, string>>;
  /** `host:port` for applications outside a cluster, by service. */
  readonly outside?: Readonly<Record<string, string>>;
}

/** One complete observation of a network. */
export interface Observation extends BrokenPaths {
  /** The state of each reachable server. Unreachable servers are listed in `away`. */
  readonly servers: Readonly<Record<string, ObservedServer>>;
  /** Unreachable servers, with the reason. */
  readonly unreachable: Readonly<Record<string, string>>;
  /** The servers in `away` that were reached, but did not finish the login or the inspection in time. */
  readonly slow?: readonly string[];
  readonly quorums: readonly ObservedQuorum[];
  /** The greatest height of each channel at the start of the observation. Every member must reach it by the end. */
  readonly heights: Readonly<Record<string, number>>;
  /** Probe errors by service, for services outside any quorum. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** Those of them whose process neither answers nor refuses. */
  readonly hung?: readonly string[];
  /** The manual steps that services wait for, by service. */
  readonly waiting?: Readonly<Record<string, string>>;
  /** Explanations by service, for containers that recently exited for a known reason. */
  readonly exitReasons?: Readonly<Record<string, string>>;
  /** Services that responded to a client call. */
  readonly answered?: readonly string[];
  /** Checks that were skipped, each with the reason. */
  readonly failedQueries?: readonly string[];
  /** The non-secret stack outputs. Absent if they could not be read. */
  readonly outputs?: PublicOutputs;
  /** Absent if it could not be read. */
  readonly journal?: Journal | undefined;
  readonly now: Date;
}

/** Returns the hibernation of a network, or undefined if it is awake. */
export function hibernationOf({ journal }: Pick<Observation, "journal">): ObservedHibernation | undefined {
  const entry = journal && entryOf(journal, "hibernate");
  return entry && { since: entry.since, by: entry.by };
}
