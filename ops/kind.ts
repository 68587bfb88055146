import type { Reach } from "../hosts/reach.js";
import type { OpenVolume } from "../hosts/volume.js";
import type { TlsClient } from "../steps/tls-over.js";
import type { Drift } from "../topology/drift/types.js";
import type { HeightsByService } from "../topology/heights.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import type { PlannedService } from "../topology/model/service.js";
import type { StatusFinding } from "../topology/status/report.js";
import type { NotAsked } from "./drift-read.js";
import type { StackPlace } from "./place.js";
import type { StateExport } from "./state.js";

/** Client certificates for members of quorums that require one, by the kind of quorum. */
export type QuorumClients = Readonly<Record<string, TlsClient>>;

/** Drift that is not on servers, such as in the channels of a ledger. */
export interface NetworkDrift {
  readonly drift: readonly Drift[];
  readonly notAsked: readonly NotAsked[];
  /** What was left out and why. */
  readonly notShown: readonly string[];
}

/** Drift of the servers or the cluster. */
export interface GroundDrift extends NetworkDrift {
  /** Names of the services that run. */
  readonly running: readonly string[];
}

/** What calls to services found that only a client of the network can make. */
export interface Called {
  /** Services that answered. */
  readonly answered: readonly string[];
  /** Why the others did not, by service. */
  readonly unanswered: Readonly<Record<string, string>>;
  /** What was not asked and why. */
  readonly notShown: readonly string[];
}

/** A member that will begin anew. */
export interface LeavingMember {
  readonly service: PlannedService;
  readonly quorum: PlannedQuorum;
  /** The ledgers that the others have. */
  readonly ledgers: readonly string[];
  readonly plan: Plan;
  readonly reach: Reach;
  readonly place: StackPlace;
}

/** Work on the data of a stopped service. */
export interface Dropping {
  /** For its server, as root. */
  readonly script: string;
  /** For its pod, in place of its own command. */
  readonly command: readonly string[];
}

/** What a kind of network adds to the verbs. */
export interface KindVerbs {
  /**
   * What drops what a stopped service can make again from its own data; undefined for
   * services that keep nothing of the kind.
   */
  dropDerived?(stack: string, service: PlannedService): Dropping | undefined;
  /** Data of a service that none of the `running` services could give back, e.g. `collection prices of mycc`. */
  unreplicated?(plan: Plan, service: PlannedService, running: HeightsByService): readonly string[];
  /** Takes a member that comes back with new keys out of the network, before it begins anew. */
  letGo?(leaving: LeavingMember): Promise<void>;
  /** Client certificates for the members, from the stack's outputs; undefined when no member requires one. */
  clients?(plan: Plan, place: StackPlace): Promise<QuorumClients | undefined>;
  /**
   * Calls services as a client of the network does, such as chaincodes. Undefined when the plan has none.
   * @param running services whose containers run
   */
  call?(
    plan: Plan,
    place: StackPlace,
    running: Promise<readonly PlannedService[]>,
  ): Promise<Called> | undefined;
  /** Looks into services for trouble that their gates do not see. */
  examine?(
    plan: Plan,
    services: readonly PlannedService[],
    reach: Reach,
    open: OpenVolume,
  ): Promise<StatusFinding[]>;
  /** What is compared besides the servers, e.g. `channels`; undefined when the stack has no such network. */
  comparedBesides?(plan: Plan): string | undefined;
  /**
   * Compares that with the applied configuration, from the stack's state and its outputs in plain text.
   * @param running names of the services that run
   */
  drift?(plan: Plan, state: StateExport, outputs: unknown, running: readonly string[]): Promise<NetworkDrift>;
}
