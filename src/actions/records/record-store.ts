import type { ClockSkew } from "../../runtime/clock.js";
import type { ServerOutput } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import type { SshError } from "../../runtime/ssh/index.js";
import type { UpdateMode } from "../../state/journal.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { isMonitoringOnly } from "../../topology/plan/monitoring/roles.js";
import type { GateQuorum, WatchedQuorum } from "../specs.js";
import type { BootstrapMarker, StoredQuorumState } from "./bootstrap-marker.js";
import type { AcquireResult, Holder } from "./lease-scripts.js";
import type { RecordFound, RecordName } from "./server-record.js";

/** A network's records outside the Pulumi state: files on its servers, or one ConfigMap in its namespace. */
export interface RecordStore {
  /**
   * Acquires or renews a lease for `seconds`. An acquisition is recorded in the event log; a renewal is not.
   * @returns the response of each server or namespace. The lease is acquired only if none reports it as `held`.
   * @throws LeaseError if too few servers granted it; ClusterError
   */
  acquireLease(lease: Lease, seconds: number): Promise<(AcquireResult & { readonly server: string })[]>;
  /** Releases a lease, unless another operator holds it. */
  releaseLease(lease: Lease): Promise<void>;
  /** Appends to the audit log on each server that responds in time. @throws Error if none does; ClusterError */
  appendEvents(events: readonly (Omit<SharedEvent, "kind"> & { readonly kind: string })[]): Promise<void>;
  /** Reads the log of leases and shared events, one JSON object per line. @throws ClusterError */
  readEvents(): Promise<ServerOutput>;
  /** @throws Error when the records belong to another network, or a server rejects the login */
  readQuorumState(quorum: GateQuorum): Promise<StoredStateByServer>;
  /** @throws Error unless the bootstrap marker was written for every member */
  writeBootstrapMarker(quorum: GateQuorum, marker: BootstrapMarker): Promise<void>;
  /** Writes signals for monitoring, on each server that has an exporter. @throws Error if a server is unreachable */
  signal(values: Readonly<Record<string, number>>): Promise<unknown>;
  /** Returns the copies of the signals with this prefix. They are records too, so they are stored without an exporter. */
  signalReplicas(prefix: string): SignalReplica[];
  /** Compares the clock of each server, or that of the API server, with this machine's. */
  sampleClocks(): Promise<readonly [name: string, skew: ClockSkew]>[];
  /** Returns the replicas of a network-wide record: one for each server, in order, or one for the namespace. */
  replicas<Value>(record: RecordType): RecordReplica<Value>[];
}

/** The recorded arguments of a command. Must not contain secrets: they are stored, and `audit` prints them. */
export type EventArguments = Readonly<Record<string, string | number | boolean | readonly string[]>>;

export const sharedKinds = ["update", "issued", "revoked", "export", "signature", "override"] as const;

/** An entry of the audit log that all operators share. It is written before the act, so it has no result. */
export interface SharedEvent extends Pick<Holder, "time" | "user" | "host" | "command"> {
  readonly kind: (typeof sharedKinds)[number];
  readonly arguments: EventArguments;
}

/** A network-wide JSON record. */
export interface RecordType {
  readonly name: RecordName;
  /** Timeout of one operation on a server. Default: that of any SSH command. */
  readonly timeoutSeconds?: number;
  /** Treat a file that is not valid JSON as absent. Default: reading it fails. */
  readonly ignoreCorrupt?: true;
}

/** One server's or namespace's copy of a record. */
export interface RecordReplica<Value> {
  /** The server or namespace that stores this copy, for messages. */
  readonly name: string;
  read(): Promise<RecordFound<Value>>;
  /** Writes the record atomically, or deletes it if `value` is undefined. */
  write(value: Value | undefined): Promise<unknown>;
}

/** One server's or namespace's signals. */
interface SignalReplica {
  /** A value is NaN if it is corrupt. */
  read(): Promise<Readonly<Record<string, number>>>;
  /** Writes each of these atomically, and leaves the others. */
  write(values: Readonly<Record<string, number>>): Promise<unknown>;
}

/**
 * An exclusive lock on changing the members of some quorums. Without it, two operators who each stop one member could
 * together stop a majority. It is stored on the members' servers or in their namespace, because that is the only
 * storage that all operators share.
 */
export interface Lease {
  readonly stack: string;
  /** An optional quorum is leased on the servers that respond. Its holder counts the other members as down. */
  readonly quorums: readonly (Pick<WatchedQuorum, "name" | "members"> & { readonly isOptional?: boolean })[];
  readonly holder: Holder;
  /** Set if the runner of this update holds the lease already. */
  readonly inherited?: UpdateMode;
}

/** A lease was refused or lost. */
export class LeaseError extends Error {}

/** The stored state of a quorum, by server. */
export interface StoredStateByServer {
  readonly kept: ReadonlyMap<string, StoredQuorumState>;
  /** Unreachable servers, with the reason. */
  readonly unreachable: ReadonlyMap<string, SshError>;

  /** Set if a volume's state is only assumed until its member has tried to start. */
  readonly provisional?: true;
}
/** The location of a stack's records. It is part of action specs. */
export interface RecordLocation {
  readonly stack: string;
  readonly servers: readonly Host[];
  readonly cluster?: ClusterTarget | undefined;
}

/** Returns the location of a plan's records. */
export function recordLocationOf(plan: Plan): RecordLocation {
  const { stack, cluster } = plan;
  return {
    stack,
    servers: plan.servers.filter(({ name }) => !isMonitoringOnly(plan, name)),
    cluster: cluster?.target,
  };
}
