import type { BrokerView } from "../../topology/fabric/ordering/kafka/broker-rules.js";
import { encodeArray, encodeRequest, encodeString, int32, responseTo } from "./kafka-wire.js";

/** DescribeLogDirs, version 0: the sizes of a broker's replicas. */
const describeLogDirs = { key: 35, version: 0 };

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Returns the replicas on this broker that it reports as out of sync. */
export function outOfSyncReplicas({ partitions }: BrokerView, broker: number): TopicPartition[] {
  return partitions
    .filter(({ replicas, isr }) => replicas.includes(broker) && !isr.includes(broker))
    .map(({ topic, partition }) => ({ topic, partition }));
}

/** Builds a length-prefixed request for the sizes of these replicas. */
export function logDirsRequest(correlation: number, copies: readonly TopicPartition[]): Buffer {
  const topics = [...new Set(copies.map(({ topic }) => topic))].map((topic) =>
    Buffer.concat([
      encodeString(topic),
      encodeArray(copies.filter((copy) => copy.topic === topic).map(({ partition }) => int32(partition))),
    ]),
  );
  return encodeRequest(describeLogDirs, correlation, encodeArray(topics));
}

/**
 * Parses the size of each replica in bytes, keyed by `topic-partition`.
 * @throws Error when the response is incomplete or belongs to another request.
 */
export function readLogDirs(bytes: Buffer, correlation: number): Record<string, number> {
  const sizes: Record<string, number> = {};
  const read = responseTo(correlation, bytes);
  read.int32(); // throttle time
  read.array(() => {
    read.int16(); // directory error code
    read.string(); // directory path
    read.array(() => {
      const topic = read.string() ?? "";
      read.array(() => {
        const partition = read.int32();
        const size = read.int64();
        read.int64(); // offset lag: 0 for a follower that has just started
        // Skip future replicas, which are being moved to another directory.
        if (read.int8() === 0) sizes[`${topic}-${partition}`] = size;
      });
    });
  });
  return sizes;
}
