import { isUp, leaderOf } from "../../../health/quorum/health.js";
import type { Health } from "../../../health/quorum/rules.js";
import type { ObservedQuorum } from "../../../health/status/observed.js";
import type { StatusFinding } from "../../../health/status/report.js";
import { agreedPartitions, brokerRules, type KafkaResponse } from "../quorums/brokers.js";
import { type ZooKeeperResponse, zookeeperRules } from "../quorums/zookeeper.js";

/** The leader and the followers of an ensemble. */
export interface ZooKeeperStatus {
  readonly leader?: string;
  readonly followers: readonly string[];
}

/** The status of the Kafka cluster, as agreed by all running brokers. */
export interface KafkaStatus {
  readonly controller?: string;
  /** Brokers that are up, and how many are planned. */
  readonly brokers: number;
  readonly planned: number;
  readonly partitions: number;
  readonly minInSync: number;
  /** Partitions (`topic-partition`) with out-of-sync replicas. */
  readonly underReplicated: readonly string[];
  /** Partitions (`topic-partition`) with too few in-sync replicas to accept messages. */
  readonly belowMinInSync: readonly string[];
}

/** Returns the status of the ensemble, or undefined if it was not probed. */
export function zookeeperOf(quorums: readonly ObservedQuorum[]): ZooKeeperStatus | undefined {
  const observed = quorums.find(({ health }) => health.rules.kind === zookeeperRules.kind);
  if (!observed) return undefined;
  const { members } = observed.health as Health<ZooKeeperResponse>;
  const leader = leaderOf(observed.quorum, observed.health);
  const followers = observed.quorum.members
    .map(({ name }) => name)
    .filter((name) => members[name]?.mode === "follower");
  return { ...(leader === undefined ? {} : { leader }), followers };
}

/** Returns the status of the brokers, or undefined if they were not probed. */
export function kafkaOf(quorums: readonly ObservedQuorum[]): KafkaStatus | undefined {
  const observed = quorums.find(({ health }) => health.rules.kind === brokerRules.kind);
  if (!observed) return undefined;
  const { quorum, health } = observed;
  const partitions = agreedPartitions(quorum, health as Health<KafkaResponse>);
  const minInSync = quorum.minInSync ?? 1;
  const controller = leaderOf(quorum, health);
  const named = (chosen: typeof partitions) => chosen.map(({ topic, partition }) => `${topic}-${partition}`);
  return {
    ...(controller === undefined ? {} : { controller }),
    brokers: quorum.members.filter((member) => isUp(member, health)).length,
    planned: quorum.members.length,
    partitions: partitions.length,
    minInSync,
    underReplicated: named(partitions.filter(({ replicas, isr }) => isr.length < replicas.length)),
    belowMinInSync: named(partitions.filter(({ isr }) => isr.length < minInSync)),
  };
}

/** Reports partitions with too few in-sync replicas. */
export function partitionsAtRisk({
  underReplicated,
  belowMinInSync,
  minInSync,
}: KafkaStatus): StatusFinding[] {
  const finding = (partitions: readonly string[], message: string): StatusFinding[] =>
    partitions.length === 0
      ? []
      : [{ level: "bad", subject: "kafka", message: `${message}: ${partitions.join(", ")}` }];
  return [
    ...finding(
      belowMinInSync,
      `these partitions have fewer than ${minInSync} in-sync replicas and reject writes`,
    ),
    ...finding(
      underReplicated.filter((one) => !belowMinInSync.includes(one)),
      "these partitions are under-replicated",
    ),
  ];
}

/** Formats the ZooKeeper status as one line. */
export function zookeeperLine({ leader, followers }: ZooKeeperStatus): string {
  return `ZooKeeper: leader ${leader ?? "none"}, followers ${followers.join(", ") || "none"}`;
}

/** Formats the Kafka status as one line. */
export function kafkaLine(status: KafkaStatus): string {
  const { controller, brokers, planned, partitions, minInSync, underReplicated, belowMinInSync } = status;
  return (
    `Kafka: ${brokers} of ${planned} brokers, controller ${controller ?? "none"}; ${partitions} partitions, ` +
    `${underReplicated.length} under-replicated, ${belowMinInSync.length} below ${minInSync} in sync`
  );
}
