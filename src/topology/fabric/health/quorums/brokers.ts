import { isBroken, isUp, leaderOf, toleranceAbove } from "../../../health/quorum/health.js";
import {
  type Health,
  type Loss,
  lowest,
  type Member,
  type MemberProbeResult,
  type Quorum,
  type QuorumRules,
  type RestartSimulation,
  refusal,
  remainingMembers,
  type UnmetCondition,
} from "../../../health/quorum/rules.js";

/** One partition of a topic. Replicas are identified by `broker.id`. */
export interface Partition {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** The cluster metadata as reported by one broker. */
export interface BrokerView {
  /** The controller's id. Absent during an election. */
  readonly controller?: number;
  readonly brokers: readonly { readonly id: number; readonly host: string; readonly port: number }[];
  readonly partitions: readonly Partition[];
  /** Size in bytes of this broker's out-of-sync replicas, by `topic-partition`. It grows as the broker catches up. */
  readonly copied?: Readonly<Record<string, number>>;
}

/** The result of one probe of a broker: its metadata. */
export interface KafkaResponse extends MemberProbeResult {
  readonly view?: BrokerView;
}

type KafkaHealth = Health<KafkaResponse>;

/**
 * A broker may stop if all out-of-sync replicas are on brokers that are down and enough replicas stay in sync. It has
 * recovered when it is registered with all running brokers and all replicas on those brokers are in sync.
 */
export const brokerRules: QuorumRules<KafkaResponse> = {
  kind: "kafka",
  members: "brokers",
  backWhen: "registered with every broker, all replicas in sync",
  refill: "it replicates its partitions from the other brokers.",
  // Only an in-sync replica becomes the leader of a partition.
  maxEmpty: (size) => size - 1,
  newMembersLast: true,
  leaderTitle: "controller",
  // A newly started broker returns an empty view until the controller has sent it the metadata.
  serves: ({ name, id }, { members }) => members[name]?.view?.brokers.some((one) => one.id === id) ?? false,
  notReadyReason: ({ name }, { members }) =>
    members[name]?.view === undefined ? undefined : "is running but not yet registered in its cluster",
  leader({ members }, health) {
    const [controller] = members.flatMap(({ name }) => health.members[name]?.view?.controller ?? []);
    return members.find(({ id }) => id !== undefined && id === controller)?.name;
  },
  part: ({ name }, quorum, health) => (leaderOf(quorum, health) === name ? "controller" : "broker"),
  idle(quorum, health) {
    const partitions = agreedPartitions(quorum, health);
    const lagging = quorum.members.filter((member) => {
      const { id = -1 } = member;
      const own = partitions.filter(({ replicas }) => replicas.includes(id));
      return (
        isUp(member, health) && own.length > 0 && own.every(({ isr }) => isr.length > 0 && !isr.includes(id))
      );
    });
    return new Map(lagging.map(({ name }) => [name, "has no in-sync replica"]));
  },
  degraded: (quorum, health) => laggingReplicas(quorum, health).map(({ member }) => member),
  unreplicated(quorum, { id = -1 }, health) {
    const others = quorum.members.filter((one) => one.id !== id && isUp(one, health));
    return agreedPartitions(quorum, health)
      .filter(
        ({ replicas, isr }) => replicas.includes(id) && !others.some((one) => isr.includes(one.id ?? -1)),
      )
      .map(({ topic, partition }) => `partition ${topic}-${partition}`);
  },
  tolerance(quorum, health, only) {
    const { members, minInSync = 1 } = quorum;
    // A broker that has just failed is still listed as in sync.
    const up = members.filter((member) => isUp(member, health));
    const byPartition = agreedPartitions(quorum, health)
      .filter(({ topic }) => !only || topic === only)
      .map(({ topic, partition, isr }) => {
        const live = up.filter(({ id = -1 }) => isr.includes(id)).length;
        const reason = `${topic}-${partition} has ${live} in-sync replicas, and needs ${minInSync}`;
        return { failures: live - minInSync, reason };
      });
    return lowest(toleranceAbove(minInSync, quorum, health), ...byPartition);
  },
  lossWithout(unreachable, walk) {
    const size = walk.quorum.members.length;
    if (size > 1 && remainingMembers(walk, unreachable).length === 0) return refusal("no other broker is up");
    return partitionLoss(unreachable, walk);
  },
  unmetMemberConditions: (quorum, member, health) => [
    ...unregistered(quorum, member, health),
    ...laggingReplicas(quorum, health),
  ],
  unmetSyncConditions: (quorum, health) => [
    ...quorum.members.flatMap((member) => unregistered(quorum, member, health)),
    ...laggingReplicas(quorum, health),
  ],
};

function partitionLoss(
  unreachable: readonly string[],
  { quorum, health, up, idle }: RestartSimulation<KafkaResponse>,
): Loss {
  const minInSync = quorum.minInSync ?? 1;
  const names = new Map(quorum.members.map(({ id, name }) => [id, name]));
  const isStopping = (id: number) => unreachable.includes(names.get(id) ?? "");
  const isLive = (id: number) => up.has(names.get(id) ?? "");
  const replaced = [...up].filter((name) => !idle.has(name) && isBroken(quorum, name, health));
  const warnings: string[] = [];
  for (const { topic, partition, replicas, isr } of agreedPartitions(quorum, health)) {
    // A broker that was killed stays in the ISR until its ZooKeeper session expires.
    const inSync = replicas.filter(
      (id) => (isr.includes(id) && isLive(id)) || replaced.includes(names.get(id) ?? ""),
    );
    const copying = replicas.filter((id) => !inSync.includes(id) && isLive(id) && !isStopping(id));
    if (copying.length > 0)
      return refusal(
        `${topic}-${partition} is still being replicated to ${copying.map((id) => names.get(id)).join(", ")}`,
      );
    if (!inSync.some(isStopping)) continue;
    const rest = inSync.filter((id) => !isStopping(id)).length;
    if (rest >= minInSync) continue;
    if (replicas.length > minInSync)
      return refusal(`${topic}-${partition} would have ${rest} in-sync replicas, but needs ${minInSync}`);
    warnings.push(
      `${topic}-${partition} has no spare replica, so it rejects messages while a broker is down`,
    );
  }
  return { warnings };
}

/**
 * Merges the partitions that the running brokers report. A replica counts as in sync only if all of them agree, because
 * metadata changes reach them at different times.
 */
export function agreedPartitions(quorum: Quorum, health: KafkaHealth): Partition[] {
  const agreed = new Map<string, Partition>();
  for (const member of quorum.members.filter((one) => isUp(one, health))) {
    for (const observed of health.members[member.name]?.view?.partitions ?? []) {
      const key = `${observed.topic}-${observed.partition}`;
      const known = agreed.get(key);
      agreed.set(
        key,
        known ? { ...observed, isr: observed.isr.filter((id) => known.isr.includes(id)) } : observed,
      );
    }
  }
  return [...agreed.entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, partition]) => partition);
}

/** Returns a condition for each running broker whose view lacks this broker. */
function unregistered(quorum: Quorum, { id, name }: Member, health: KafkaHealth): UnmetCondition[] {
  return quorum.members
    .filter(
      (other) =>
        isUp(other, health) && !health.members[other.name]?.view?.brokers.some((one) => one.id === id),
    )
    .map((other) => ({
      member: name,
      condition: `broker ${id} is not registered in the view of ${other.name}`,
    }));
}

/** Returns a condition for each out-of-sync replica on a running broker. */
function laggingReplicas(quorum: Quorum, health: KafkaHealth): UnmetCondition[] {
  return agreedPartitions(quorum, health).flatMap(({ topic, partition, replicas, isr }) =>
    quorum.members
      .filter(({ id }) => id !== undefined && replicas.includes(id) && !isr.includes(id))
      .filter((member) => isUp(member, health))
      .map(({ name }) => ({
        member: name,
        condition: `is not in sync for ${topic}-${partition} (in sync: ${isr.join(", ")}, replicas: ${replicas.join(", ")})${copiedBy(health, name, `${topic}-${partition}`)}`,
      })),
  );
}

/** Formats a replica's current size. It grows while the broker catches up, which a gate counts as progress. */
function copiedBy({ members }: KafkaHealth, broker: string, partition: string): string {
  const bytes = members[broker]?.view?.copied?.[partition];
  return bytes === undefined ? "" : `, ${bytes} bytes copied`;
}
