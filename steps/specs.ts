import type { Host } from "../hosts/host.js";
import type { HostOrPod } from "../hosts/pod.js";
import type { EngineRange } from "../topology/engine-range.js";
/**
 * The input of each step: plain data in `CONSORTIUM_STEP` (previews show it), secrets separately on stdin. A step is
 * our program, run by the engine as a local command. It reaches servers over pinned SSH only, and pods
 * through their cluster's API.
 */

import type { ArmLevel } from "../config/processor.js";
import type { ReadyCheck } from "../topology/model/service.js";
import type { TlsClient } from "./tls-over.js";

/** A member of a quorum as a gate sees it. */
export interface GateMember {
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  /** Client port: ZooKeeper, Kafka, orderer or peer gRPC, at the server's address. */
  readonly port: number;
  /** Operations endpoint (`/metrics`) of orderers and peers, JSON-RPC of sealers. */
  readonly operations?: { readonly host: string; readonly port: number };
  /** The number by which other members know it; for a sealer, the id of its group. */
  readonly id?: number;
  /** One of its keys was revoked. Until it is replaced, members that already have the CRL may reject it. */
  readonly rekeyed?: true;
  /** Name by which others dial it (Kafka's advertised name). */
  readonly host: string;
  /** The authority of the certificates that the client port requires. Undefined: the port uses plain text. */
  readonly authority?: string;
  /** The client certificate for that port. Never in a spec: a step fills it in from its secrets. */
  readonly client?: TlsClient;
  /** Volumes with data that it must not lose, by physical name. */
  readonly volumes: readonly string[];
}

/**
 * A member with the hash of its planned container. The running container carries its own hash as label
 * `consortium.spec`.
 */
export interface SpecifiedMember extends GateMember {
  readonly spec: string;
}

/** A quorum in the form that gates and verbs watch. */
export interface WatchedQuorum<Member extends GateMember = GateMember> {
  readonly name: string;
  readonly kind: string;
  /** In the order in which they are replaced. */
  readonly members: readonly Member[];
  /** Kafka: copies that must stay in sync. Default 1. */
  readonly minInSync?: number;
  /** How long a gate waits without any progress before it fails. */
  readonly deadlineSeconds: number;
}

/** A quorum for a gate of `pulumi up`, which also needs to know whether the quorum was formed before. */
export interface GateQuorum<Member extends GateMember = GateMember> extends WatchedQuorum<Member> {
  readonly stack: string;
  /** Random id of the network. A formed stamp with another id is an error. */
  readonly network: string;
}

/**
 * Checks that the members may be replaced in order. Runs only when one will change. Passes while the quorum is new.
 * Refuses a formed quorum with an emptied volume. Its result has `order` when it chose the order of the members itself.
 */
export interface ReadySpec {
  readonly step: "ready";
  /**
   * `creations`: from a hook. Leaves working members to their own quorum check, and stops the broken ones and lists them as `stopped`.
   * Default: the whole rolling update.
   */
  readonly scope?: "creations";
  readonly quorum: GateQuorum<SpecifiedMember>;
}

/**
 * Checks that this member is back and that the next one may be replaced. Passes at once while the quorum is new, and
 * when the container is the same as in the last successful run.
 */
export interface InSyncSpec {
  readonly step: "in-sync";
  /** With the members' specifications where there is an `order`. */
  readonly quorum: GateQuorum<GateMember | SpecifiedMember>;
  readonly member: string;
  /** The container's id: it binds the gate to that container. */
  readonly container: string;
  /** Names of all members, in the order that the ready gate chose. Default: the planned one. */
  readonly order?: readonly string[];
}

/**
 * Checks that the whole quorum is good. Writes the formed stamp on every member's server. Its result has `refilled` when
 * members ever lost their data: the date by member.
 */
export interface FormedSpec {
  readonly step: "formed";
  readonly quorum: GateQuorum;
  /** The containers' ids. They bind the gate to those containers; the step does not read them. */
  readonly containers: readonly string[];
}

/** Checks that the whole quorum is good. Runs after containers were updated in place, e.g. started again. */
export interface WholeSpec {
  readonly step: "whole";
  readonly quorum: GateQuorum;
}

/**
 * Stops a member's container, if there is one. Runs before a companion of the member is created, such as the lost state
 * database of a peer that still runs.
 */
export interface StopMemberSpec {
  readonly step: "stop-member";
  readonly name: string;
  readonly container: string;
  readonly server: Host;
  /** Time between SIGTERM and SIGKILL. */
  readonly stopSeconds: number;
}

export type GateSpec = ReadySpec | InSyncSpec | FormedSpec;

/** Data volumes on one server of services outside a quorum. */
export interface OwnData {
  readonly stack: string;
  /** Random id of the network whose data it is. */
  readonly network: string;
  /** By physical name. */
  readonly volumes: readonly string[];
}

/**
 * Checks that the services outside a quorum on a server still have the data that they last worked with. Runs before one
 * of their containers is created, because on an emptied volume the image would start with no data.
 */
export interface DataKeptSpec {
  readonly step: "data-kept";
  readonly server: Host;
  readonly data: OwnData;
}

/**
 * Checks that a service outside a quorum serves: its container runs, its Docker health check passes, and all checks
 * hold. Then its data volumes are stamped.
 */
export interface ServiceReadySpec {
  readonly step: "service-ready";
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  readonly checks: readonly ReadyCheck[];
  /** Volumes that are guarded; undefined for a service that can fill its volumes again. */
  readonly data?: OwnData;
  readonly deadlineSeconds: number;
}

/** A service for preflight: what it will use on its server. */
export interface PreflightService {
  readonly name: string;
  readonly container: string;
  /** Addresses and ports it will listen on. */
  readonly ports: readonly { readonly name: string; readonly address: string; readonly port: number }[];
  /** Its data volumes with the values frozen in them. */
  readonly volumes: readonly { readonly name: string; readonly frozen: Readonly<Record<string, string>> }[];
}

/** Everything that preflight checks on one server before any server is changed. */
export interface PreflightSpec {
  readonly step: "preflight";
  readonly stack: string;
  /** Random id of the network that claims the server; undefined until the first `up` has created it. */
  readonly network?: string;
  readonly server: Host;
  /** What the stack says the server has. */
  readonly arch: "amd64" | "arm64";
  readonly cpus: number;
  readonly memoryMiB: number;
  readonly diskMiB: number;
  /** Docker's data-root, used if we install the engine. */
  readonly dataRoot?: string;
  /** Vendor's package whose manual demands more from a server than we do. */
  readonly vendorPackage?: string;
  /** The sum of its services' needs. */
  readonly needs: { readonly cpus: number; readonly memoryMiB: number; readonly diskMiB: number };
  /** Rows of the tier tables that the needs come from, e.g. `production/kafka`. */
  readonly rows: readonly string[];
  readonly services: readonly PreflightService[];
  /** Digest of the plan of its services. When it changes, the server is about to change, so it is checked again. */
  readonly planned: string;
  /** Servers that its services dial. The check dials their address on their SSH port. */
  readonly dials: readonly { readonly name: string; readonly address: string; readonly sshPort: number }[];
  readonly engine: EngineRange;
  /** Level of the 64-bit ARM architecture that the stack says the processor has. */
  readonly armLevel?: ArmLevel;
  /** Bridge networks that its services will be in. */
  readonly bridges?: readonly { readonly name: string; readonly subnet: string }[];
}
