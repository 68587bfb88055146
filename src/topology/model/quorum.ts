import type { PlannedService } from "./service.js";

/** Members of one quorum, in the order in which they are replaced. */
export interface PlannedQuorum {
  /** Unique in the stack, e.g. `zookeeper`, `peers-Org1`. */
  readonly name: string;
  /** The member type, e.g. `kafka`. Selects the quorum rules of its network type. */
  readonly kind: string;
  readonly members: readonly PlannedService[];
  /** Kafka: minimum number of in-sync replicas per partition. */
  readonly minInSync?: number;
}
