import type { OrderingSettings } from "../../../config/fabric/ordering.js";

/** A member of a cluster, as written in the stack. */
interface Numbered {
  readonly server: string;
  readonly id: number;
  readonly port?: number | undefined;
}

/** Role of a cluster's members. Also the key of the ordering settings that lists them. */
export type ClusterRole = "zookeeper" | "kafka";

/** Returns the clusters that an ordering service needs besides its orderers, in start order. */
export function clustersOf(
  ordering: OrderingSettings,
): readonly (readonly [role: ClusterRole, members: Readonly<Record<string, Numbered>>])[] {
  if (ordering.type !== "kafka") return [];
  return [
    ["zookeeper", ordering.zookeeper],
    ["kafka", ordering.kafka],
  ];
}
