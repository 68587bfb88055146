import type { BrokerView, Partition } from "../../topology/fabric/ordering/kafka/broker-rules.js";
import { encodeRequest, int32, responseTo } from "./kafka-wire.js";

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
