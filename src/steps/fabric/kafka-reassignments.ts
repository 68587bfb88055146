import type { Reassignment } from "../../topology/fabric/ordering/kafka/reassignment.js";
import { compactLength, encodeRequest, int32, type Reader, responseTo } from "./kafka-wire.js";

/** Both requests must be sent to the controller, and need Kafka 2.4 or later (KIP-455). */
const alterPartitionReassignments = { key: 45, version: 0 };
const listPartitionReassignments = { key: 46, version: 0 };

/** Terminates the header and every structure of a request: no tagged fields. */
const end = Buffer.from([0]);
const timeoutMs = int32(30_000);

/** Builds a length-prefixed request that starts a reassignment. */
export function reassignRequest(correlation: number, { topic, partition, replicas }: Reassignment): Buffer {
  const partitions = [
    compactLength(1),
    int32(partition),
    compactLength(replicas.length),
    ...replicas.map(int32),
    end,
  ];
  const topics = [compactLength(1), compactLength(topic.length), Buffer.from(topic), ...partitions, end];
  return encodeRequest(
    alterPartitionReassignments,
    correlation,
    Buffer.concat([end, timeoutMs, ...topics, end]),
  );
}

/** @throws Error when the reassignment was rejected, or the response is incomplete or belongs to another request */
export function readReassigned(bytes: Buffer, correlation: number): void {
  const read = topicsIn(bytes, correlation);
  read.compactLength(); // one topic
  read.compactString();
  read.compactLength(); // one partition
  read.int32();
  throwOnError(read);
}

/** Builds a length-prefixed request that lists all ongoing reassignments. */
export function listReassignmentsRequest(correlation: number): Buffer {
  return encodeRequest(
    listPartitionReassignments,
    correlation,
    Buffer.concat([end, timeoutMs, compactLength(-1), end]),
  );
}

/** Returns the number of topics with an ongoing reassignment. @throws Error as {@link readReassigned} */
export function readReassignmentCount(bytes: Buffer, correlation: number): number {
  return topicsIn(bytes, correlation).compactLength();
}

function topicsIn(bytes: Buffer, correlation: number): Reader {
  const read = responseTo(correlation, bytes);
  read.int8(); // end of the header
  read.int32(); // throttle time
  throwOnError(read);
  return read;
}

function throwOnError(read: Reader): void {
  const [code, message] = [read.int16(), read.compactString()];
  if (code !== 0) throw new Error(`Kafka returned error ${code} (${message ?? "no reason given"})`);
}
