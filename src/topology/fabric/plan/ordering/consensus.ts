import type { PlannedQuorum } from "../../../plan/model/quorum.js";
import type { PlannedFile, PlannedService } from "../../../plan/model/service.js";
import type { OrderingPlan } from "../types.js";

/** An orderer's consensus-specific command, variables and files. */
export interface ConsensusPart {
  /** Default: the image's command. */
  readonly command?: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Variables that must come after all others. The order of variables is part of the container's hash. */
  readonly lastEnv: Readonly<Record<string, string>>;
  readonly files: readonly PlannedFile[];
}

/** The orderer that a `ConsensusPart` is planned for. */
export interface OrdererOptions {
  readonly name: string;
  /** The organisation that runs it. */
  readonly organization: string;
  /** Directory of its files. */
  readonly directory: string;
  /** Directory of its ledger, on its data volume. */
  readonly data: string;
  readonly logLevel: string;
}

/** A network's consensus: its supporting services and each orderer's settings. */
export interface Consensus {
  /** The kind of the orderers' quorum, which selects the rules for replacing them. */
  readonly quorumKind: string;
  readonly services: readonly PlannedService[];
  /** The quorums of these services, in the order in which they start. */
  readonly quorums: readonly PlannedQuorum[];
  /** Whether an orderer starts with the genesis block of a system channel, instead of without any channel. */
  readonly systemChannel: boolean;
  /**
   * Whether orderers dial each other. If so, all callers dial them by address or through the hosts file, so a new
   * orderer needs no host entry in other containers.
   */
  readonly orderersDialEachOther: boolean;
  /** Values that cannot change once an orderer's ledger exists. */
  readonly frozen: Readonly<Record<string, string>>;
  /** Services that an orderer dials by name. */
  readonly dialled: readonly PlannedService[];
  /** The dependencies that must be ready before an orderer starts. */
  readonly after: readonly string[];
  orderer(place: OrdererOptions): ConsensusPart;
  /** Returns the consensus part of the ordering plan. */
  plan(orderers: readonly PlannedService[]): OrderingPlan["consensus"];
}
