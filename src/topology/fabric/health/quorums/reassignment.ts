import type { Partition } from "./brokers.js";

/** A broker that can hold replicas. */
export interface PlacedBroker {
  /** Its `broker.id`. */
  readonly id: number;
  /** Its failure domain: its server's zone, or the server itself if there are no zones. */
  readonly zone: string;
}

/** A move of one partition replica to another broker. */
export interface Reassignment extends Pick<Partition, "topic" | "partition"> {
  readonly from: number;
  readonly to: number;
  /** The brokers that hold the partition afterwards, its preferred leader first. */
  readonly replicas: readonly number[];
}

/**
 * Returns the next move that balances replicas across brokers without reducing the number of zones that any partition
 * spans. Follower replicas are preferred over leaders, because moving them does not affect orderers.
 * @returns undefined if no move improves the balance
 */
export function nextReassignment(
  brokers: readonly PlacedBroker[],
  partitions: readonly Omit<Partition, "isr">[],
): Reassignment | undefined {
  const copies = (id: number) => partitions.filter(({ replicas }) => replicas.includes(id)).length;
  const zones = (ids: readonly number[]) =>
    new Set(brokers.filter(({ id }) => ids.includes(id)).map(({ zone }) => zone)).size;
  const leads = ({ to, replicas }: Reassignment) => Number(replicas[0] === to);
  // Ties are broken by the highest broker ID.
  const emptiestFirst = brokers
    .map(({ id }) => id)
    .sort((one, other) => copies(one) - copies(other) || other - one);
  for (const to of emptiestFirst) {
    const [best] = partitions
      .filter(({ replicas }) => !replicas.includes(to))
      .flatMap(({ topic, partition, replicas: before }) =>
        before
          .map((from, index) => ({ topic, partition, from, to, replicas: before.with(index, to) }))
          .filter(({ from, replicas }) => copies(from) > copies(to) + 1 && zones(replicas) >= zones(before)),
      )
      .sort((one, other) => copies(other.from) - copies(one.from) || leads(one) - leads(other));
    if (best) return best;
  }
  return undefined;
}
