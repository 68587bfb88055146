import type { PlannedPort, PlannedService } from "./service.js";

/** Members of one quorum, in the order in which they are replaced. */
export interface PlannedQuorum {
  /** Unique in the stack, e.g. `zookeeper`, `peers-Org1`. */
  readonly name: string;
  /** The member type, e.g. `kafka`. Selects the quorum rules of its network type. */
  readonly kind: string;
  readonly members: readonly PlannedService[];
  /** Kafka: minimum number of in-sync replicas per partition. */
  readonly minInSync?: number;
  /** How many members may be down at once, if that does not follow from their number. Read it with `faultTolerance`. */
  readonly mayFail?: number;
  /** Set if other owners have members too. */
  readonly shared?: true;
}

/** Returns a member's client port, and its operations or RPC port. @throws Error if it has no client port */
export function memberPortsOf({ name, ports }: PlannedService): {
  readonly client: PlannedPort;
  readonly operations: PlannedPort | undefined;
} {
  const portNamed = (...names: string[]) => ports.find((port) => names.includes(port.name));
  const client = portNamed("client", "grpc", "channel") ?? portNamed("rpc");
  if (!client) throw new Error(`${name}: a member of a quorum needs a client, grpc, channel or rpc port`);
  return { client, operations: portNamed("operations", "rpc") };
}
