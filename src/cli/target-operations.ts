import type { StackSettings } from "../config/schema.js";
import type { ConnectionPool } from "../runtime/connection-pool.js";
import type { PreflightReport } from "../steps/preflight/report.js";
import type { PlannedService } from "../topology/model/service.js";
import type { Observation } from "../topology/status/observed.js";
import type { StatusFinding } from "../topology/status/report.js";
import type { DropOperation, TargetDrift } from "./command-hooks.js";
import type { ServerImages } from "./operations/images-read.js";
import type { PurgeDecision } from "./operations/purge-decision.js";
import type { Replacement } from "./operations/replacement.js";
import type { InspectionSubject } from "./operations/server-inspection.js";
import type { StackRef } from "./operations/stack-ref.js";
import type { StateExport } from "./operations/state.js";
import type { ServerStats, ServiceStats } from "./operations/stats-read.js";
import type { StackVolume } from "./operations/volume-use.js";

/** The operations of the CLI that differ between servers and a cluster. An instance applies to one plan. */
export interface TargetOperations {
  /** Formats the planned services and their resource requirements, without connecting to the target. */
  summary(): string;
  /** Runs the preflight checks for these services. @param network the network ID; undefined before deployment */
  preflight(
    services: Services,
    settings: Pick<StackSettings, "images">,
    network: string | undefined,
  ): Promise<PreflightReport[]>;
  /** Verifies ownership before a mutating command. @throws UsageError if the services belong to another stack */
  requireOwnership(): Promise<void>;
  /** @throws ClusterError with the remedy if stopping one of these services would delete its data */
  requireDurableVolumes(services: Services): Promise<void>;
  /** Returns the errors of `requireOwnership` and `requireDurableVolumes` as findings for `status`. */
  findings(services: Services): Promise<StatusFinding[]>;
  /** Lists and inspects the containers. If one server is unreachable, the other servers are still inspected. */
  inspect(
    connections: ConnectionPool,
    services: Services,
    subjects: readonly InspectionSubject[],
  ): Promise<Pick<Observation, "servers" | "away" | "slow" | "notAsked">>;
  /** Measures the current resource usage. */
  measure(services: Services): Promise<StatsReport>;
  /** Lists the images that the containers run. */
  listImages(services: Services): Promise<ImageInventory>;
  /** Compares the deployed objects with the desired state. @throws UsageError if it needs a state that is missing */
  detectDrift(source: DecryptedState): Promise<TargetDrift>;
  /** Finds the data that remains after a stack was destroyed. */
  findRetained(place: StackRef, state: StateExport): Promise<RetainedData>;
  /** Lists the stack's volumes, including those of removed services. */
  findVolumes(place: StackRef, state: StateExport): Promise<VolumeInventory>;
  /** Returns the sidecars in `chosen` that must be stopped and started separately from this service. */
  separateSidecars(service: PlannedService, chosen: Services): Services;
  /** Deletes a stopped service's state database. @throws Error with the last output lines */
  dropState(service: PlannedService, drop: DropOperation, connections: ConnectionPool): Promise<void>;
  /** Allows a member to start with empty volumes, and deletes the resources that the rebuild recreates. Idempotent. */
  resetMember(reset: MemberReset, connections: ConnectionPool): Promise<void>;
}

type Services = readonly PlannedService[];

/** Timeout for dropping a state database. */
export const dropSeconds = 600;

/** Resource usage, with sizes in bytes. */
export interface StatsReport {
  readonly stack: string;
  readonly services: readonly (ServiceStats & { readonly service: string })[];
  readonly servers: readonly ServerStats[];
  /** Errors of the servers that could not be queried. */
  readonly away: Readonly<Record<string, string>>;
}

/** The images by server or pod, and the errors of the servers or pods that could not be queried. */
export interface ImageInventory {
  readonly held: ReadonlyMap<string, ServerImages>;
  readonly away: Readonly<Record<string, string>>;
}

/** A stack's Pulumi state with decrypted secrets. `missing` is set if it is unreadable or has no network. */
export interface DecryptedState {
  readonly state: StateExport | undefined;
  readonly missing: string | undefined;
}

/** The retained data of a destroyed stack, and the function that removes it. */
export interface RetainedData {
  readonly decision: PurgeDecision;
  /** The unqualified Pulumi types of the workloads, which must be destroyed first. */
  readonly workloadTypes: readonly string[];
  remove(decided: Extract<PurgeDecision, { kind: "purge" }>): Promise<unknown>;
}

/** The volumes of a stack, and the function that deletes some of them. */
export interface VolumeInventory {
  readonly volumes: readonly StackVolume[];
  /** Unused servers that could not be queried. */
  readonly skipped: readonly string[];
  remove(volumes: readonly StackVolume[]): Promise<unknown>;
}

/** A member that is rebuilt after a data loss. */
export interface MemberReset extends Pick<Replacement, "way"> {
  readonly service: PlannedService;
  /** Name of the member's quorum. */
  readonly quorum: string;
  /** The Docker volumes to delete if `way` is `delete and begin`. */
  readonly volumes: readonly string[];
}
