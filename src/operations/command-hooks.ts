import type { Start } from "../actions/network-type.js";
import type { GateMember } from "../actions/specs.js";
import type { TlsClient } from "../actions/tls-over.js";
import type { DescribedBlock } from "../protocols/ledger.js";
import type { ConnectionPool } from "../runtime/connection-pool.js";
import type { Runtime, ServiceHandle } from "../runtime/runtime.js";
import type { OpenVolume } from "../runtime/volume.js";
import type { StateExport } from "../state/export.js";
import type { Status } from "../state/status.js";
import type { PendingRotation } from "../topology/changes/ca-rotation.js";
import type { Drift } from "../topology/health/drift/types.js";
import type { HeightsByService } from "../topology/health/heights.js";
import type { StatusFinding } from "../topology/health/status/report.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../topology/plan/model/quorum.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import type { StackRef } from "./stack/stack-ref.js";

/** Client certificates for members of quorums that require one, by the kind of quorum. */
export type QuorumClients = Readonly<Record<string, TlsClient>>;

/** A failed query and its cause. */
export interface FailedQuery {
  readonly what: string;
  readonly reason: string;
}

/** Drift in the network's own resources, such as channels. */
export interface NetworkDrift {
  readonly drift: readonly Drift[];
  readonly failedQueries: readonly FailedQuery[];
  /** Skipped comparisons, each with its reason. */
  readonly skippedChecks: readonly string[];
}

/** Drift of the servers or the cluster. */
export interface TargetDrift extends NetworkDrift {
  /** Names of the running services. */
  readonly running: readonly string[];
}

/** The results of client calls to services. */
export interface CallResults {
  /** Services that responded. */
  readonly answered: readonly string[];
  /** Errors by service. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** Findings that concern more than one service. Default: none. */
  readonly findings?: readonly StatusFinding[];
  /** Skipped calls, each with its reason. */
  readonly skippedChecks: readonly string[];
}

/** The parts of an `OperationRequest` with which a hook looks for copies of data. */
export interface DeletionRequest {
  readonly stackRef: StackRef;
  readonly context: { readonly plan: Plan };
  readonly accepted: readonly string[];
  once<T>(key: string, check: () => Promise<T>): Promise<T>;
}

/** A quorum member that is about to be rebuilt. */
export interface LeavingMember {
  readonly service: PlannedService;
  readonly quorum: PlannedQuorum;
  /** The ledgers of the remaining members. */
  readonly ledgers: readonly string[];
  readonly plan: Plan;
  readonly runtime: Runtime;
  readonly stackRef: StackRef;
}

/** The operation that deletes a stopped service's derived data, such as a state database built from blocks. */
export interface DropOperation {
  /** A script to run as root on the service's server. */
  readonly script: string;
  /** On Kubernetes, a command to run in the service's pod instead of its normal command. */
  readonly command: readonly string[];
}

/** The revocations that a restore in place would lose. */
export interface RevocationCheck {
  /** A line with a remedy for each. */
  readonly refused: readonly string[];
  /** The reason for each service whose ledgers could not be read. */
  readonly unread: Readonly<Record<string, string>>;
}

/** The files of a snapshot, which this machine reads from the repository. */
export interface SavedFiles {
  /** Absolute; the first volume is `/0`. */
  readonly paths: readonly string[];
  read(path: string): Promise<Buffer>;
  /** Yields these files of a directory with their content, in any order. For many small files, it is much faster. */
  readEach(directory: string, paths: readonly string[]): AsyncIterable<readonly [string, Buffer]>;
}

/** How a network type extends the generic commands. */
export interface CommandHooks {
  /** The key of the network type. */
  readonly key: string;
  readonly inspection: Inspectable;
  readonly backup: Backupable;
  readonly partners: SharedWithPartners;
  readonly members?: MemberLifecycle;
}

/** What `status` inspects. */
export interface Examined {
  readonly stackRef: StackRef;
  readonly plan: Plan;
  /** The selected services. */
  readonly services: readonly PlannedService[];
  /** Empty if the state cannot be read. */
  readonly status: Promise<Status>;
  readonly runtime: Runtime;
  readonly open: OpenVolume;
}

/** The part of a command's context that a {@link StartGuard} needs. */
export interface StartContext extends Start {
  readonly connections: ConnectionPool;
  readonly runtime: Runtime;
  /** Client certificates for members of quorums that require one. */
  readonly clients: QuorumClients;
}

/** Runs around each wave of a command that starts services, whose data may be older than when they stopped. */
export interface StartGuard {
  /** @throws Error if they must not start */
  before(starting: readonly PlannedService[]): Promise<void>;
  /** @throws Error if they must stop again */
  after(started: readonly PlannedService[]): Promise<void>;
}

/** For `status` and `drift`. */
export interface Inspectable {
  /** Inspects services for problems that their gates do not detect. */
  examine(examined: Examined): Promise<StatusFinding[]>;
  /** Returns the rotations and revocations that an update has started and not completed. */
  rotations(plan: Plan, status: Status): PendingRotation[];
  /**
   * Compares the network with what the last update applied.
   * @param outputs the decrypted stack outputs
   * @param running names of the running services
   */
  drift(plan: Plan, status: Status, outputs: unknown, running: readonly string[]): Promise<NetworkDrift>;
  /** Reads the members' client certificates from the stack outputs; undefined if no member requires one. */
  clients?(plan: Plan, stackRef: StackRef): Promise<QuorumClients | undefined>;
  /**
   * Calls services, such as smart contracts, as a client of the network. Returns undefined if the plan has none.
   * @param running services whose containers are running
   */
  call?(
    plan: Plan,
    stackRef: StackRef,
    running: Promise<readonly PlannedService[]>,
  ): Promise<CallResults> | undefined;
}

/** The isolated copy of a node, whose volumes are restored from a backup. */
export interface RehearsedNode {
  /** Has only the copies, and where they run. */
  readonly plan: Plan;
  readonly copy: PlannedService;
  /** Reading it throws for a service outside a quorum, such as a database. */
  readonly member: GateMember;
  /** Its connections end inside the sandbox. */
  readonly service: ServiceHandle;
  /** The blocks that the backup has recorded for it. */
  readonly blocks: readonly { readonly ledger: string; readonly number: number; readonly hash: string }[];
  /** Starts it with its sidecars. */
  start(): Promise<void>;
}

/** The checks of one rehearsal. Each returns a line for each fault of the backup. */
export interface Rehearsal {
  /** Whether it can check a copy of this service. */
  covers(service: PlannedService): boolean;
  /** Returns the command of a node's copy, if it cannot start alone with its own. */
  commandOf?(service: PlannedService): readonly string[] | undefined;
  check(node: RehearsedNode): Promise<string[]>;
  /**
   * Compares the nodes, after the last one is checked, and names what could not be checked.
   * @param skipped the saved services of which no copy was started
   */
  conclude(
    skipped: readonly string[],
  ): Promise<Readonly<Record<"problems" | "unchecked", readonly string[]>>>;
}

/** For `backup`. */
export interface Backupable {
  /** Returns a block of a ledger as named in the heights. A node can still have a ledger that the stack no longer manages. @throws UsageError */
  blockIn(
    stackRef: StackRef,
    ledger: string,
    number: number | undefined,
  ): Promise<DescribedBlock | "unmanaged" | undefined>;
  /**
   * Returns the hash of a block in a node's saved volume, or undefined if it is missing. Omit it for other formats.
   * @throws Error if a node could not start from that ledger
   */
  savedBlockHash?(files: SavedFiles, ledger: string, number: number): Promise<string | undefined>;
  /**
   * Checks the hash chain of each ledger in a node's saved volume. Returns a line for each that is broken.
   * @param verified the paths that have passed this check before, with the same content
   */
  verifySavedChains?(files: SavedFiles, verified: ReadonlySet<string>): Promise<string[]>;
  /**
   * Checks the data that blocks cannot rebuild, in a snapshot of a running node. Returns what is damaged, if anything is.
   * @param verified the paths that have passed this check before, with the same content
   */
  damagedData?(files: SavedFiles, verified: ReadonlySet<string>): Promise<string | undefined>;
  /**
   * Names each valid transaction after these blocks whose data no restored node has. Omit it if blocks hold all data.
   * @throws Error if a node cannot be read
   */
  lostWrites?(
    stackRef: StackRef,
    plan: Plan,
    blocks: readonly { readonly ledger: string; readonly number: number }[],
  ): Promise<string[]>;
  /** Returns the checks for one run of `backup rehearse`, or undefined if the plan has no node that they apply to. */
  rehearsal?(
    stackRef: StackRef,
    context: Pick<StartContext, "plan" | "connections">,
  ): Promise<Rehearsal | undefined>;
  /** Names the CAs that a backup trusts, and that were removed or rotated afterwards. */
  removedCas(saved: StateExport, current: StateExport): string[];
  /** Returns a refusal for each rotation in the current status that a restore with this plan would undo. */
  undoneByRestore?(plan: Plan, current: Status): string[];
  readonly revocations?: RevocationsInBackups;
}

/** For a network with CRLs, whose entries a restore must not undo. */
export interface RevocationsInBackups {
  /** Returns what identifies each revocation. */
  list(status: Status): readonly string[];
  /** Returns the state of a backup with the revocations and later certificates of the current state. */
  merge(saved: StateExport, current: StateExport): StateExport;
  /** Looks for revocations that only the ledgers in the volumes record. */
  findUnrecorded(plan: Plan, status: Status, open: OpenVolume): Promise<RevocationCheck | undefined>;
}

/** What a restore or a hibernation means for a network's other owners. */
export interface SharedWithPartners {
  /** Names the ledgers that the stack's nodes order, and that other owners have or once had. */
  sharedLedgers?(plan: Plan, statuses: readonly Status[]): string[];
  /** Returns why a backup, or one service of it, must not be restored. */
  restoreRefusals?(
    plan: Plan,
    states: Readonly<Record<"saved" | "current", StateExport>>,
    service?: PlannedService,
  ): string[];
  /** Returns the outages that they would have if the whole stack stopped. */
  outages?(plan: Plan, runtime: Runtime): Promise<readonly string[]>;
}

/** For a network whose members need more than their quorum's rules to be restarted or rebuilt. */
export interface MemberLifecycle {
  /** Returns why a service would not fully recover from a restart now. */
  restartObstacle(plan: Plan, status: Status, service: PlannedService): string | undefined;
  isDiscoverable(service: PlannedService): boolean;
  /** Runs before a discoverable member restarts. Returns the function that waits until the other nodes have discovered it again. */
  watchDiscovery(
    member: PlannedService,
    plan: Plan,
    stack: StackRef,
    runtime: Runtime,
  ): Promise<(() => Promise<void>) | undefined>;
  /** Returns undefined if any data is safe to start. */
  guardStart(stackRef: StackRef, context: StartContext): Promise<StartGuard | undefined>;
  /** Returns the command that deletes a stopped service's derived state; undefined if it has none. */
  dropDerived(stack: string, service: PlannedService): DropOperation | undefined;
  /**
   * Describes the data in a volume that no other node has, e.g. `private data collection prices of mycc`.
   * @param volume also that of a service that was removed or moved
   * @param running heights of the nodes that are up
   */
  unreplicated(
    request: DeletionRequest,
    status: Status,
    volume: Readonly<Record<"server" | "name", string>>,
    running: HeightsByService,
  ): Promise<readonly string[]>;
  /** Returns the names of the actions that need other nodes than these. `*` stands for any text. */
  networkWideActions(plan: Plan, repaired: readonly PlannedService[]): readonly string[];
  /** Removes a member from the network before it is rebuilt with new keys. */
  remove(leaving: LeavingMember): Promise<void>;
}
