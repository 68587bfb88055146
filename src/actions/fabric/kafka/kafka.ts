import { exchange, shortReason } from "../../../runtime/exchange.js";
import type { ServiceHandle } from "../../../runtime/runtime.js";
import {
  type BrokerView,
  brokerRules,
  type KafkaResponse,
  type Partition,
} from "../../../topology/fabric/health/quorums/brokers.js";
import { mutualTlsCertificate, openClientPort } from "../../gates/client-port.js";
import type { MemberResponse, QuorumProbe } from "../../gates/observe-members.js";
import type { GateMember } from "../../specs.js";
import { encodeArray, encodeRequest, encodeString, int32, responseLength, responseTo } from "./kafka-wire.js";

/** Metadata, version 1: brokers, controller, partitions and their replicas. */
const metadata = { key: 3, version: 1 };

/** Builds a length-prefixed Metadata request for all topics. */
export function metadataRequest(correlation: number): Buffer {
  // A null array of topics means all of them.
  return encodeRequest(metadata, correlation, int32(-1));
}

/**
 * Parses a length-prefixed Metadata response.
 * @throws Error when it is incomplete or belongs to another request.
 */
export function readMetadata(bytes: Buffer, correlation: number): BrokerView {
  const read = responseTo(correlation, bytes);
  const brokers = read.array(() => {
    const broker = { id: read.int32(), host: read.string() ?? "", port: read.int32() };
    read.string(); // rack
    return broker;
  });
  const controller = read.int32();
  const partitions = read.array((): Partition[] => {
    read.int16(); // topic error code
    const topic = read.string() ?? "";
    read.int8(); // internal
    return read.array(() => {
      read.int16(); // partition error code: the replica lists below show the problem
      const partition = read.int32();
      read.int32(); // leader
      const replicas = read.array(() => read.int32());
      return { topic, partition, replicas, isr: read.array(() => read.int32()) };
    });
  });
  return { ...(controller < 0 ? {} : { controller }), brokers, partitions: partitions.flat() };
}

/** DescribeLogDirs, version 0: the sizes of a broker's replicas. */
const describeLogDirs = { key: 35, version: 0 };

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Returns this broker's own replicas that are out of sync according to its metadata. */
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

/**
 * Queries a broker for its view of the cluster, connecting from the broker's own server. Never throws: an unresponsive
 * broker is reported as a finding.
 */
async function queryBroker(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<KafkaResponse>> {
  const correlation = 1;
  try {
    const view = readMetadata(await send(service, member, metadataRequest(correlation)), correlation);
    const own = view.brokers.find(({ id }) => id === member.id);
    if (own && (own.host !== member.host || own.port !== member.port))
      return { problem: `advertises ${own.host}:${own.port}, expected ${member.host}:${member.port}` };
    return { view: { ...view, ...(await queryReplicaSizes(service, member, view)) } };
  } catch (error) {
    return { problem: shortReason(error) };
  }
}

/** Queries the sizes of the broker's out-of-sync replicas, if there are any. */
async function queryReplicaSizes(
  service: ServiceHandle,
  member: GateMember,
  view: BrokerView,
): Promise<Pick<BrokerView, "copied">> {
  const behind = member.id === undefined ? [] : outOfSyncReplicas(view, member.id);
  if (behind.length === 0) return {};
  const correlation = 2;
  // The sizes only show progress. The replica is already known to be behind, so a failure is ignored.
  const response = await send(service, member, logDirsRequest(correlation, behind)).catch(() => undefined);
  return response === undefined ? {} : { copied: readLogDirs(response, correlation) };
}

/** Sends one request to a broker. @returns the length-prefixed response */
export async function send(service: ServiceHandle, member: GateMember, request: Buffer): Promise<Buffer> {
  return exchange(await openClientPort(service, member), request, responseLength);
}

/** Probes brokers for their metadata. */
export const kafkaProbe: QuorumProbe<KafkaResponse> = {
  rules: brokerRules,
  silent: {},
  query: queryBroker,
  certificate: mutualTlsCertificate,
};
