import type { PreflightReport } from "../actions/preflight/report.js";
import type { StackSettings } from "../config/schema.js";
import type { ConnectionPool } from "../runtime/connection-pool.js";
import type { ServiceHandle } from "../runtime/runtime.js";
import type { ExecOptions, ExecResult } from "../runtime/ssh/index.js";
import type { StateExport } from "../state/export.js";
import type { Observation } from "../topology/health/status/observed.js";
import type { StatusFinding } from "../topology/health/status/report.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import type { CommandContext } from "./command-context.js";
import type { DropOperation, TargetDrift } from "./command-hooks.js";
import type { ServerImages } from "./inspect/images-read.js";
import type { InspectionSubject } from "./inspect/server-inspection.js";
import type { ServerStats, ServiceStats } from "./inspect/stats-read.js";
import type { StackVolume } from "./inspect/volume-use.js";
import type { PurgeDecision } from "./recovery/purge-decision.js";
import type { RebuildDecision } from "./recovery/rebuild-decision.js";
import type { StackRef } from "./stack/stack-ref.js";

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
  /** The warnings for a command that leaves services stopped. */
  readonly stopWarnings: readonly string[];
  /** Returns the errors of `requireOwnership` and `requireDurableVolumes` as findings for `status`. */
  findings(services: Services): Promise<StatusFinding[]>;
  /** Lists and inspects the containers. If one server is unreachable, the other servers are still inspected. */
  inspect(
    connections: ConnectionPool,
    services: Services,
    subjects: readonly InspectionSubject[],
  ): Promise<Pick<Observation, "servers" | "unreachable" | "slow" | "failedQueries">>;
  /** Measures the current resource usage. */
  measure(services: Services): Promise<StatsReport>;
  /** Lists the images that the containers run. */
  listImages(services: Services): Promise<ImageInventory>;
  /** Compares the deployed objects with a state that has a network, and whose secrets are in plain text. */
  detectDrift(state: StateExport): Promise<TargetDrift>;
  /** Finds the data that remains after a stack was destroyed. */
  findRetained(stackRef: StackRef, state: StateExport): Promise<RetainedData>;
  /** Lists the stack's volumes, including those of removed services. */
  findVolumes(stackRef: StackRef, state: StateExport): Promise<VolumeInventory>;
  /** Returns the sidecars in `chosen` that must be stopped and started separately from this service. */
  separateSidecars(service: PlannedService, chosen: Services): Services;
  /** Deletes a stopped service's state database. @throws Error with the last output lines */
  dropState(service: PlannedService, drop: DropOperation, connections: ConnectionPool): Promise<void>;
  /** Allows a member to start with empty volumes, and deletes the resources that the rebuild recreates. Idempotent. */
  resetMember(reset: MemberReset, connections: ConnectionPool): Promise<void>;
  /** Returns the operations of `backup` and `restore`, which are loaded on demand. */
  backup(): Promise<BackupOperations>;
}

/** The parts of a backup and of a restore that differ between servers and a cluster. */
export interface BackupOperations {
  /**
   * Prepares restic's container or pod for a service, and replaces any earlier one.
   * @throws UsageError if the state has no restic image
   */
  openJob(
    service: PlannedService,
    pass: JobPass,
    state: StateExport,
    connections: ConnectionPool,
  ): Promise<Job>;
  /** Gives a server the restic image if it has lost it. Absent if the target pulls images by itself. @throws UsageError */
  deliverImage?(server: string, site: ImageSite): Promise<void>;
  /** Removes the container or pod that a killed command left, and ends the pause of its service. */
  removeJob(service: PlannedService, connections: ConnectionPool): Promise<void>;
  /** Looks for the stack's data wherever the plan or one of these states runs the network. */
  probe(states: readonly StateExport[]): Promise<ProbedLocation[]>;
  /** Runs `work`, which stops and starts these services with the given context. If this process dies, they start by themselves. */
  withSelfRestart(
    services: Services,
    context: CommandContext,
    work: (context: CommandContext) => Promise<void>,
  ): Promise<void>;
  /** Runs `work` with a {@link Sandbox}, and removes that afterwards. */
  readonly withSandbox: <T>(
    spec: SandboxSpec,
    site: ImageSite,
    work: (sandbox: Sandbox) => Promise<T>,
  ) => Promise<T>;
  /** Absent if the target cannot keep data beside the volumes. */
  readonly previousData?: PreviousData;
  /** Deletes the network's workloads, volumes and records where the plan runs it, and leaves the state as it is. */
  discard(network: string): Promise<unknown>;
  /** Removes everything that existed on the servers or in the cluster from a state. */
  forgetAll(state: StateExport): StateExport;
}

/** A stack, and a state that has its restic image. */
export interface ImageSite {
  readonly stackRef: StackRef;
  readonly state: StateExport;
  readonly connections: ConnectionPool;
}

/** The data that a restore in place keeps until the restored ledgers are verified. All methods are idempotent. */
interface PreviousData {
  /** Checks whether an earlier restore has left such data. */
  exists(network: string): Promise<boolean>;
  /** Removes the network's containers, and moves the data out of its volumes. */
  setAside(network: string): Promise<unknown>;
  /** Moves it back into the empty volumes. */
  moveBack(network: string): Promise<unknown>;
  remove(network: string): Promise<unknown>;
}

/** What a job does: save a running or a stopped service's volumes, write to volumes that nothing uses, or stage a copy in a stopped service's. */
export type JobPass = "running" | "stopped" | "restore" | "copy";

/** restic's image with a service's volumes, which are the subdirectories `0`, `1` and so on of its working directory. */
export interface Job {
  /** Whether it may change the owner and mode of a volume's root directory. */
  readonly isRoot: boolean;
  /** Runs a shell script, which may contain secrets. Exit status 125 means that the script was not started. */
  run(
    script: string,
    options: Pick<ExecOptions, "signal" | "timeoutSeconds" | "onStdout" | "onStderr">,
  ): Promise<ExecResult>;
  /** Releases the volumes. Idempotent. */
  close(): Promise<void>;
}

/** What a server or a namespace has of the stack. */
export type LocationFinding =
  | { readonly found: "nothing" | "data" }
  /** Also if a machine with another host key responds. */
  | { readonly found: "unreachable" | "unknown"; readonly reason: string };

/** A server or a namespace of a backup, of the current state or of the stack file. */
export type ProbedLocation = LocationFinding & {
  readonly name: string;
  /** The SSH host, or the kubeconfig context. */
  readonly host: string;
  /** Its SSH address and host key, or the API server's URL. */
  readonly machine: string;
  /** Whether the restored network uses it. */
  readonly planned: boolean;
};

type Services = readonly PlannedService[];

/** Resource usage, with sizes in bytes. */
export interface StatsReport {
  readonly stack: string;
  readonly services: readonly (ServiceStats & { readonly service: string })[];
  readonly servers: readonly ServerStats[];
  /** Errors of the servers that could not be queried. */
  readonly unreachable: Readonly<Record<string, string>>;
}

/** The images by server or pod, and the errors of the servers or pods that could not be queried. */
export interface ImageInventory {
  readonly held: ReadonlyMap<string, ServerImages>;
  readonly unreachable: Readonly<Record<string, string>>;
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
export interface MemberReset extends Pick<RebuildDecision, "strategy"> {
  readonly service: PlannedService;
  /** Name of the member's quorum. */
  readonly quorum: string;
  /** The Docker volumes to delete if `strategy` is `delete and begin`. */
  readonly volumes: readonly string[];
}

/** The deployed services of one server that a rehearsal copies. */
export interface SandboxSpec {
  readonly stack: string;
  readonly network: string;
  /** A copy runs the `command` that is given here, which may differ from the deployed one. */
  readonly services: Services;
}

/** Copies of services that have their keys, but reach only each other. */
export interface Sandbox {
  /** The services in the order of the spec, with their own containers and empty volumes. */
  readonly copies: Services;
  /** Replaces the plan's locations, if the copies do not run where their services do. */
  readonly locations?: Pick<Plan, "cluster">;
  /** Starts the copy of a deployed service. @throws Error */
  start(service: PlannedService): Promise<void>;
  /** Returns the handle of a copy. Its connections end inside the sandbox. */
  to(copy: PlannedService): Promise<ServiceHandle>;
}
