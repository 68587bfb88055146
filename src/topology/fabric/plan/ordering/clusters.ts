import type { KafkaOrderingSettings, OrderingSettings } from "../../../../config/fabric/ordering.js";
import type { MessagingCluster } from "../types.js";

/** Returns the clusters that an ordering service needs besides its orderers, in start order. */
export function clustersOf(
  ordering: OrderingSettings,
): readonly (readonly [role: MessagingCluster, members: KafkaOrderingSettings[MessagingCluster]])[] {
  if (ordering.type !== "kafka") return [];
  return [
    ["zookeeper", ordering.zookeeper],
    ["kafka", ordering.kafka],
  ];
}
