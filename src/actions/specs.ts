import type { Host } from "../runtime/host.js";
import type { HostOrPod } from "../runtime/pod.js";
import type { StoredMember } from "../state/quorums.js";
import type { EngineRange } from "../topology/plan/engine-range.js";
import type { PlannedService } from "../topology/plan/model/service.js";
/**
 * The inputs of actions (see action.ts). An action connects to servers only over SSH with pinned host keys, and to
 * pods through the Kubernetes API.
 */

import type { ArmLevel } from "../config/cpu-type.js";
import type { ReadyCheck } from "../topology/plan/model/service.js";
import type { TlsClient } from "./tls-over.js";

/** A quorum member, as used by gates. */
export interface GateMember extends StoredMember {
  /** Operations endpoint (`/metrics`) of orderers and peers, JSON-RPC of sealers. */
  readonly operations?: { readonly host: string; readonly port: number };
  /** The member's ID within the quorum. For a 2.9 sealer, this is the ID of its group. */
  readonly id?: number;
  /** Set if a key of the member was revoked. Members that have the CRL may reject it until it is replaced. */
  readonly rekeyed?: true;
  readonly revocation?: PlannedService["revocation"];
  /** The CA of the certificates that the client port requires. Undefined: the port uses plain text. */
  readonly authority?: string;
  /** The client certificate for that port. It is never part of a spec; the action adds it from its secrets. */
  readonly client?: TlsClient;
  /** Set for a continuous probe. It omits the connection without TLS, for which a node logs an error. */
  readonly quiet?: true;
  /** A ledger that probes omit. */
  readonly ignoredLedger?: string;
}

/**
 * A member with the hash of its planned container spec. A running container stores its hash in the label
 * `consortium.spec`.
 */
export interface SpecifiedMember extends GateMember {
  readonly spec: string;
}

/** A quorum, as watched by gates and commands. */
export interface WatchedQuorum<Member extends GateMember = GateMember> {
  readonly name: string;
  readonly kind: string;
  /** The members, in the order in which they are replaced. */
  readonly members: readonly Member[];
  /** Kafka: minimum number of in-sync replicas. Default 1. */
  readonly minInSync?: number;
  /** Set if other owners have members too. */
  readonly shared?: true;
  /** How long a gate waits without progress before it fails. */
  readonly deadlineSeconds: number;
}

/** A quorum with the stack name and network ID that gates need to read its bootstrap marker. */
export interface GateQuorum<Member extends GateMember = GateMember> extends WatchedQuorum<Member> {
  readonly stack: string;
  /** Random ID of the network. A bootstrap marker with another ID is an error. */
  readonly network: string;
}

/**
 * Checks that the quorum members can be replaced one at a time. Runs only if a member will change, and always passes
 * before the quorum is bootstrapped. Afterwards, it fails if a member's volume was emptied. If the gate chooses the
 * rollout order, it returns that order as `order`.
 */
export interface ReadySpec {
  /**
   * With `creations` (set by `CreationGuard`), the action only stops the broken members and returns their names as
   * `stopped`. Healthy members are checked later, each by its own quorum check.
   * Default: check the whole rolling update.
   */
  readonly scope?: "creations";
  readonly quorum: GateQuorum<SpecifiedMember>;
}

/**
 * Checks that this member has recovered and that the next one may be replaced. Passes immediately if the quorum is not
 * yet bootstrapped, or if the container is the same as in the last successful run.
 */
export interface InSyncSpec {
  /** Includes the members' spec hashes when `order` is set. */
  readonly quorum: GateQuorum<GateMember | SpecifiedMember>;
  readonly member: string;
  /** The container's ID. It causes the gate to run again when the container is replaced. */
  readonly container: string;
  /** Names of all members, in the order that the ready gate chose. Default: the planned one. */
  readonly order?: readonly string[];
}

/**
 * Checks that the whole quorum is healthy, and writes the bootstrap marker on every member's server. If any member has
 * recovered from data loss, the action's result includes `rebuiltAt`, which maps each such member to its recovery time.
 */
export interface BootstrapGateSpec {
  readonly quorum: GateQuorum;
  /** The containers' IDs. The action does not read them; they cause it to run again when a container is replaced. */
  readonly containers: readonly string[];
}

/** Checks that the whole quorum is healthy. Runs after containers were updated in place, e.g. restarted. */
export interface HealthyGateSpec {
  readonly quorum: GateQuorum;
}

/**
 * Stops a member's container, if there is one. Runs before one of the member's sidecars is created, for example when
 * the CouchDB of a running peer must be recreated.
 */
export interface StopMemberSpec {
  readonly name: string;
  readonly container: string;
  readonly server: Host;
  /** Time between SIGTERM and SIGKILL. */
  readonly stopSeconds: number;
}

/** One server's data volumes, for services that are not quorum members. */
export interface GuardedVolumes {
  readonly stack: string;
  /** Random ID of the network that owns the data. */
  readonly network: string;
  /** The physical names of the volumes. */
  readonly volumes: readonly string[];
}

/**
 * Checks that a server's services outside a quorum still have their data. Runs before one of their containers is
 * created, because the container would otherwise start on an emptied volume.
 */
export interface DataLossCheckSpec {
  readonly server: Host;
  readonly data: GuardedVolumes;
  /** The name by which the loss of each volume is accepted. */
  readonly owners: Readonly<Record<string, string>>;
}

/**
 * Checks that a service outside a quorum is ready: its container is running, and its Docker health check and all other
 * checks pass. Then records which of its volumes hold data.
 */
export interface ServiceReadySpec {
  /** The container's ID, so that the gate runs again when it is replaced. */
  readonly id?: string;
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  readonly checks: readonly ReadyCheck[];
  /** Volumes guarded against data loss; undefined for a service that can rebuild its data. */
  readonly data?: GuardedVolumes;
  readonly deadlineSeconds: number;
}

/** The resources that a service will use on its server. */
export interface PreflightService {
  readonly name: string;
  readonly container: string;
  /** The addresses and ports that the service will listen on. */
  readonly ports: readonly { readonly name: string; readonly address: string; readonly port: number }[];
  /** The service's data volumes, with the immutable settings recorded for each. */
  readonly volumes: readonly { readonly name: string; readonly frozen: Readonly<Record<string, string>> }[];
  /** The directories outside Docker's data-root that must exist, because its volumes are created in them. */
  readonly directories?: readonly string[];
}

/** Everything that preflight checks on one server before any server is changed. */
export interface PreflightSpec {
  readonly stack: string;
  /** Random ID of the network that owns the server; undefined until the first `up` has created it. */
  readonly network?: string;
  readonly server: Host;
  /** The server's hardware, as declared in the stack file. */
  readonly arch: "amd64" | "arm64";
  readonly cpus: number;
  readonly memoryMiB: number;
  readonly diskMiB: number;
  /** The sizes that the stack file omits. Their values above are the least that the services and the system need. */
  readonly undeclared?: readonly ("cpus" | "memoryMiB" | "diskMiB")[];
  /** Docker's data-root, used if the stack installs Docker Engine. */
  readonly dataRoot?: string;
  /** The name of the vendor package, if the server runs one. Enables that package's additional checks. */
  readonly vendorPackage?: string;
  /** The total resource requirements of the server's services. */
  readonly needs: { readonly cpus: number; readonly memoryMiB: number; readonly diskMiB: number };
  /** The sizing table rows that `needs` is calculated from, e.g. `production/kafka`. */
  readonly rows: readonly string[];
  readonly services: readonly PreflightService[];
  /** The hard process limits that the containers ask for, by Docker's names such as `nofile`. -1 means no limit. */
  readonly limits: readonly {
    readonly name: string;
    readonly requests: readonly { readonly role: string; readonly value: number }[];
  }[];
  /** Set if a container has a CPU limit. */
  readonly limitsCpus?: true;
  /** Digest of the plan of the server's services. A new digest causes the preflight to run again on this server. */
  readonly planned: string;
  /** The servers that this server's services connect to. Preflight tests each of the ports. */
  readonly dials: readonly {
    readonly name: string;
    readonly address: string;
    /** `published` is set for a port that Docker publishes from a bridge network. */
    readonly ports: readonly { readonly port: number; readonly published?: true }[];
  }[];
  /** The addresses of the servers that accept this server's connections only if they come from its own address. */
  readonly verifiedBy?: readonly string[];
  /** The stack's own registry, from which the server's engine pulls. */
  readonly registry?: { readonly address: string; readonly port: number };
  /** References of the images that the server pulls from other registries. */
  readonly pulls?: readonly string[];
  /** `host[:port]` of the mirror whose CA the stack installs. */
  readonly mirrorCa?: string;
  /** `docker.archive`, used if the server has no Docker Engine. */
  readonly archive?: string;
  readonly engine: EngineRange;
  /** The minimum Arm architecture version (such as v8.2), as declared in the stack file. */
  readonly armLevel?: ArmLevel;
  /** The bridge networks that the server's services will be attached to. */
  readonly bridges?: readonly { readonly name: string; readonly subnet: string }[];
}
