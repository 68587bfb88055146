/**
 * The planned network as plain data, computed without contacting any machine. It contains no secrets: keys and
 * passwords are references that the components resolve.
 */

import type { ClusterSettings } from "../../../config/cluster-schema.js";
import type { Tier } from "../../../config/enums.js";
import type { Thresholds } from "../../../config/monitoring-schema.js";
import type { ClusterTarget, Pod } from "../../../runtime/pod.js";
import type { Status } from "../../../state/status.js";
import type { PlannedMonitoring } from "../monitoring/types.js";
import type { Channel } from "./channel.js";
import type { PlannedQuorum } from "./quorum.js";
import type { Flow, PlannedBridge, PlannedServer } from "./server.js";
import type { PlannedService } from "./service.js";

/**
 * The type-specific parts of a plan, by network key. A part is absent if the stack has no such network or a required
 * package was not read. Each network type declares its part in its own `types.ts`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: extended by each network type
export interface Networks {}

/** The whole plan of a stack. */
export interface Plan {
  readonly stack: string;
  readonly tier: Tier;
  readonly data: "keep" | "delete";
  /** Empty on a cluster. */
  readonly servers: readonly PlannedServer[];
  /** Absent if the stack runs on servers. */
  readonly cluster?: PlannedCluster;
  /** All services, including quorum members, ordered by phase, then name. */
  readonly services: readonly PlannedService[];
  /** The quorums of all networks, in rolling update order. */
  readonly quorums: readonly PlannedQuorum[];
  /** Absent if all services use host networking. */
  readonly bridges?: readonly PlannedBridge[];
  readonly flows: readonly Flow[];
  /** Absent if the stack's networks have no other owner. */
  readonly partners?: readonly PlannedPartner[];
  /** The channels with their deployed policies. Set only in the plans of commands; read it with `channelsOf`. */
  readonly deployedChannels?: readonly Channel[];
  /** Set if a command planned the stack like a new one, because its state could not be read. */
  readonly isPlannedWithoutState?: true;
  /** Absent if the stack has no backup settings. */
  readonly backup?: { readonly maxAgeMs: number };
  readonly thresholds: Thresholds;
  /** Absent if the stack has no monitoring. Its services are among `services`. */
  readonly monitoring?: PlannedMonitoring;
  /** The type-specific parts, by network key. */
  readonly networks: Networks;
}

/** Nodes of another owner. They and the stack's services connect to each other. */
export interface PlannedPartner {
  readonly name: string;
  /** The IPv4 addresses or CIDR networks from which its nodes connect. */
  readonly sources: readonly string[];
  /** The ports that its nodes connect to, by role and port name. */
  readonly dials: readonly { readonly role: string; readonly port: string }[];
  /** The endpoints that the stack's services connect to. `address` is a DNS name if the IPv4 address is unknown. */
  readonly endpoints: readonly { readonly address: string; readonly port: number }[];
}

/** The plan of a stack that runs on a cluster. */
export type ClusterPlan = Plan & { readonly cluster: PlannedCluster };

/** Checks whether a stack runs on a cluster. */
export function hasCluster(plan: Plan): plan is ClusterPlan {
  return plan.cluster !== undefined;
}

/** The cluster that a stack runs on. */
export interface PlannedCluster extends Omit<ClusterSettings, keyof ClusterTarget> {
  readonly target: ClusterTarget;
  /** The pods. The `server` field of a service holds the name of its pod. */
  readonly pods: readonly Pod[];
}

/** Returns the resource name of a service's container or pod. */
export const workloadName = (plan: Pick<Plan, "cluster">, { container, server }: PlannedService) =>
  plan.cluster ? server : container;

/** Returns the plan of the last update that passed the preflight. */
export const appliedPlan = ({ settings }: Status) => settings?.plan as Plan | undefined;
