import type { Partition } from "./broker-rules.js";

/** A broker that may hold copies. */
export interface PlacedBroker {
  /** Its `broker.id`. */
  readonly id: number;
  /** The zone of its server, or the server itself where there are no zones: what fails together. */
  readonly zone: string;
}

/** One copy of a partition goes to another broker. */
export interface Reassignment extends Pick<Partition, "topic" | "partition"> {
  readonly from: number;
  readonly to: number;
  /** The brokers that hold the partition afterwards, its preferred leader first. */
  readonly replicas: readonly number[];
}

/**
 * The next move towards brokers that hold equally many copies. No partition ends up in fewer zones. A follower's copy moves
 * rather than a leader's, because orderers do not notice that.
 * @returns undefined when no move would make the shares more even
 */
export function nextReassignment(
  brokers: readonly PlacedBroker[],
  partitions: readonly Omit<Partition, "isr">[],
): Reassignment | undefined {
  const copies = (id: number) => partitions.filter(({ replicas }) => replicas.includes(id)).length;
  const zones = (ids: readonly number[]) =>
    new Set(brokers.filter(({ id }) => ids.includes(id)).map(({ zone }) => zone)).size;
  const leads = ({ to, replicas }: Reassignment) => Number(replicas[0] === to);
  // Of brokers with equal shares the newest comes first.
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
