import { z } from "zod";
import { bytes, domain, milliseconds, name } from "../server-schema.js";
import { signer } from "./certificates.js";
import { channelPattern, mspId, numberedMemberSchema, placedNodeSchema } from "./common-schemas.js";
import { sizeLimits } from "./size-limits.js";

/** The maximum unsigned 32-bit integer. A channel configuration stores counts in this type. */
const uint32 = 4_294_967_295;

const count = z.int().min(1).max(uint32);

/** Fabric and SmartBFT reject a timeout of 0. */
const timeout = milliseconds.refine((time) => time > 0, "1ms or more");

const blockSize = bytes.refine(
  (size) => size > 0 && size <= sizeLimits.largestBlock,
  "1B to 49MiB, because a block expands in transit and Fabric limits a gRPC message to 100MiB",
);

/** Broker IDs range from 1 to 255, which limits the replication factor. */
const maxReplicas = 255;

const batch = z
  .strictObject({
    timeout: timeout.prefault("2s").meta({ description: "Maximum time to wait before cutting a block." }),
    maxMessageCount: count
      .default(10)
      .meta({ description: "Maximum number of transactions in a block. Use 500 in production." }),
    absoluteMaxBytes: bytes
      .refine(
        (size) => size >= sizeLimits.smallestBlock && size <= sizeLimits.largestBlock,
        "1MiB to 49MiB, because a block must hold the channel's configuration, and expands in a gRPC message of at most 100MiB",
      )
      .prefault("10MiB")
      .meta({ description: "Maximum block size, 1MiB to 49MiB." }),
    preferredMaxBytes: blockSize
      .prefault("512KiB")
      .meta({ description: "Size at which a block is cut. Use 2MiB in production, or 1MiB with Kafka." }),
  })
  .prefault({})
  .meta({
    description: "Block cutting parameters. Changing them updates the configuration of every channel.",
  });

const organization = z
  .strictObject({
    name: name.default("OrdererOrg").meta({ description: "Name of the ordering organisation." }),
    mspId: mspId.default("OrdererMSP"),
    domain: domain.meta({
      description: "Domain of the orderers. The host name of orderer0 is orderer0.<domain>.",
      examples: ["example.com"],
    }),
    signer,
  })
  .meta({ description: "The organisation that runs the orderers." });

const orderers = z.record(name, placedNodeSchema);

const kafka = z.strictObject({
  type: z.literal("kafka").meta({ description: "Kafka-based ordering." }),
  organization,
  zookeeper: z
    .record(name, numberedMemberSchema)
    .default({})
    .meta({ description: "ZooKeeper servers by name: 3, 5 or 7." }),
  kafka: z
    .record(name, numberedMemberSchema)
    .default({})
    .meta({ description: "Kafka brokers by name: at least 4." }),
  orderers: orderers.meta({ description: "Orderers by name." }),
  batch,
  replicas: z.int().min(1).max(maxReplicas).default(3).meta({
    description:
      "Replication factor of each channel's topic (N in Fabric's Kafka sizing rule M < N < K, where K is the number of brokers).",
  }),
  minInSync: z.int().min(1).max(maxReplicas).default(2).meta({
    description:
      "Minimum number of in-sync replicas that must acknowledge a block (M in Fabric's Kafka sizing rule M < N < K). Must be less than the replication factor.",
  }),
  kafkaProperties: z
    .record(
      // The rule `kafka-property` explains what to write instead of an environment variable.
      z
        .string()
        .regex(/^([a-z][a-z0-9.]*|KAFKA_[A-Z0-9_]+)$/, "a Kafka broker property, e.g. num.io.threads"),
      z.union([z.string().regex(/^\S+$/), z.number(), z.boolean()], {
        error: "a number, a boolean or a string without spaces",
      }),
    )
    .default({})
    .meta({
      description:
        "Additional Kafka broker properties, e.g. `num.io.threads: 8`. Properties managed by consortium are rejected.",
    }),
  tls: z.boolean().optional().meta({
    description:
      "Mutual TLS for all connections among orderers, brokers and ZooKeeper. Default: `true`. Immutable, so a network that was deployed without TLS must state `false`.",
  }),
  systemChannel: z
    .string()
    .regex(channelPattern, "lower-case letters, digits, dots and hyphens")
    .default("system-channel")
    .meta({ description: "Name of the orderer system channel. Immutable." }),
});

/**
 * Settings shared by Raft and BFT. The ordering organisation is optional if all orderers belong to peer organisations.
 */
const consenterFields = {
  organization: organization.optional().meta({
    description: "Organisation that runs only orderers. Peer organisations declare their own `orderers`.",
  }),
  orderers: orderers.default({}).meta({ description: "Orderers of the ordering organisation, by name." }),
  endpoints: z.enum(["names", "addresses"]).optional().meta({
    description:
      "How channels refer to orderers on servers. With `names`, a server's address can change; no DNS is needed. Default: `names` for a new network; an existing network keeps its form. A network can switch from `addresses` to `names`, but not back.",
  }),
  batch,
};

/** The defaults and limits are from Fabric's configtx.yaml and `orderer/consensus/etcdraft`. */
const raftOptions = z
  .strictObject({
    tickInterval: timeout
      .prefault("500ms")
      .meta({ description: "Duration of a tick, the unit of `electionTick` and `heartbeatTick`." }),
    electionTick: z.int().min(2).max(uint32).default(10).meta({
      description:
        "Number of ticks that a follower waits for the leader before it starts an election. Must exceed `heartbeatTick`. The recommended value is 10 times `heartbeatTick`.",
    }),
    heartbeatTick: count.default(1).meta({ description: "Ticks between leader heartbeats." }),
    maxInflightBlocks: count
      .default(5)
      .meta({ description: "Maximum number of proposed blocks awaiting consensus." }),
    snapshotIntervalSize: bytes
      .refine((size) => size <= uint32, "less than 4GiB")
      .prefault("16MiB")
      .meta({
        description:
          "Amount of block data after which an orderer takes a snapshot. The write-ahead log grows to a few times this size.",
      }),
  })
  .prefault({})
  .meta({ description: "Raft options. The defaults suit networks within one continent." });

const raft = z.strictObject({
  type: z.literal("etcdraft").meta({ description: "Raft-based ordering." }),
  ...consenterFields,
  options: raftOptions,
});

/** The defaults are from Fabric's sample profile SampleAppChannelSmartBft, and the limits are from SmartBFT. */
const bftOptions = z
  .strictObject({
    requestForwardTimeout: timeout
      .prefault("5s")
      .meta({ description: "Time before an orderer forwards a pending transaction to the leader." }),
    requestComplainTimeout: timeout.prefault("20s").meta({
      description:
        "Time that an orderer waits after forwarding a transaction before it requests a view change.",
    }),
    requestAutoRemoveTimeout: timeout.prefault("3m").meta({
      description:
        "Time that an orderer waits after requesting a view change before it drops the transaction.",
    }),
    requestPoolSize: count.default(100_000).meta({
      description:
        "Maximum number of pending transactions per orderer. Must be at least twice `batch.maxMessageCount`.",
    }),
    viewChangeResendInterval: timeout
      .prefault("5s")
      .meta({ description: "Interval at which a view change message is resent." }),
    viewChangeTimeout: timeout
      .prefault("20s")
      .meta({ description: "Time before a view change times out and the next orderer is tried as leader." }),
    // Fabric's default of one minute is too long, because clients time out after 30 s.
    leaderHeartbeatTimeout: timeout.prefault("10s").meta({
      description:
        "Time that an orderer waits for a message from the leader before it requests a view change.",
    }),
    leaderHeartbeatCount: count
      .default(10)
      .meta({ description: "Number of leader heartbeats per `leaderHeartbeatTimeout`." }),
    collectTimeout: timeout.prefault("1s").meta({
      description: "Time that a recovering orderer waits for state responses from the other orderers.",
    }),
    incomingMessageBufferSize: count
      .default(200)
      .meta({ description: "Size of the buffer for incoming consensus messages." }),
  })
  .prefault({})
  .meta({ description: "BFT options. The defaults suit networks within one continent." });

const bft = z.strictObject({
  type: z.literal("BFT").meta({
    description:
      "Byzantine fault tolerant ordering: fewer than a third of the orderers may be faulty. Requires Fabric 3.1. Blocks are cut by `batch.timeout`, `maxMessageCount` or `absoluteMaxBytes`; `preferredMaxBytes` has no effect.",
  }),
  ...consenterFields,
  options: bftOptions,
});

/** The ordering service, discriminated by consensus type. */
export const ordering = z.discriminatedUnion("type", [kafka, raft, bft]).meta({
  description:
    "The ordering service. Default: no orderers, for a stack that only joins other owners' channels.",
  aliases: { smartbft: "BFT" },
});

/** Ordering service settings with defaults applied. */
export type OrderingSettings = z.output<typeof ordering>;
/** Kafka ordering settings. */
export type KafkaOrderingSettings = z.output<typeof kafka>;
/** Raft ordering settings. */
export type RaftOrderingSettings = z.output<typeof raft>;
/** BFT ordering settings. */
export type BftOrderingSettings = z.output<typeof bft>;
/** Kafka ordering settings as written in the stack file. */
export type KafkaOrderingInput = z.input<typeof kafka>;
