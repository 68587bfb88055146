const MiB = 1024 ** 2;

/** What nodes and SDKs send and accept (sampleconfig/core.yaml), and Kafka's `socket.request.max.bytes`. */
const message = 100 * MiB;
/** Fabric docs, kafka.rst: 1 MiB is enough. */
const headers = MiB;

/** The size limits that Fabric, Kafka and CouchDB must agree on, in bytes. */
export const sizeLimits = {
  /** A gRPC message, a Kafka request, and the block with which an orderer joins a channel. */
  message,
  /** What Kafka's messages need in addition to `absoluteMaxBytes`. */
  headers,
  /** The highest `absoluteMaxBytes`. A block can double in transit (sampleconfig/configtx.yaml). */
  largestBlock: message / 2 - headers,
  /** The lowest `absoluteMaxBytes`. It limits configuration transactions too, including the one that would raise it again. */
  smallestBlock: MiB,
  /** CouchDB's `max_document_size`, equal to its request limit. A peer panics on a larger value, and blocks do not bound private data. */
  document: 4096 * MiB,
} as const;
