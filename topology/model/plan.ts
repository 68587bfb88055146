/**
 * The planned network as plain data: everything that can be known before any machine is reached. Nothing here is
 * secret; keys and passwords appear as references that the components resolve.
 */

import type { Tier } from "../../config/words.js";
import type { PlannedCluster } from "./cluster.js";
import type { PlannedQuorum } from "./quorum.js";
import type { Flow, PlannedBridge, PlannedServer } from "./server.js";
import type { PlannedService } from "./service.js";

/**
 * The parts of a plan that only one kind of network has, by the kind's key. A part is absent when the stack has no such
 * network, or when a package that it needs was not read. Each kind declares its part in its own `types.ts`; the core
 * names none.
 */
// biome-ignore lint/suspicious/noEmptyInterface: kinds fill it
export interface Networks {}

/** The whole plan of a stack. */
export interface Plan {
  readonly stack: string;
  readonly tier: Tier;
  readonly data: "keep" | "delete";
  /** Empty on a cluster. */
  readonly servers: readonly PlannedServer[];
  /** Absent on servers. */
  readonly cluster?: PlannedCluster;
  /** Every service, also those of the quorums, ordered by phase, then name. */
  readonly services: readonly PlannedService[];
  /** The quorums of every network, in the order in which a roll goes through them. */
  readonly quorums: readonly PlannedQuorum[];
  /** Absent where every service uses its server's own network. */
  readonly bridges?: readonly PlannedBridge[];
  readonly flows: readonly Flow[];
  /** What only one kind of network has, by its key. */
  readonly networks: Networks;
}

/** The plan of a stack that runs on a cluster. */
export type ClusterPlan = Plan & { readonly cluster: PlannedCluster };

/** Whether a stack runs on a cluster. */
export function hasCluster(plan: Plan): plan is ClusterPlan {
  return plan.cluster !== undefined;
}
