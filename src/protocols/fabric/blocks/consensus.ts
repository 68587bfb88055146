import { orderer } from "@hyperledger/fabric-protos";
import type { RaftOrderingSettings } from "../../../config/fabric/ordering.js";
import { goDuration } from "../../formats/go-duration.js";
import { hasRaftLog, isByzantine } from "../consensus-traits.js";
import type { Batch } from "./batch.js";
import { type BftContent, bftGroupContent } from "./bft.js";
import type { Consenter } from "./consenter.js";
import type { GroupContent } from "./group.js";
import { create, encode } from "./message.js";
import { implicitMeta } from "./policy/policies.js";

/** Raft options. Sizes are in bytes, times in milliseconds. */
export type RaftOptions = RaftOrderingSettings["options"];

/** The consensus configuration of a channel. */
export type ConsensusContent =
  | {
      readonly type: "kafka";
      /** `host:port` of the brokers. */
      readonly brokers: readonly string[];
    }
  | {
      readonly type: "etcdraft";
      readonly consenters: readonly Consenter[];
      readonly options: RaftOptions;
    }
  | BftContent;

/** Returns the consensus values and the block validation policy of a channel's orderer group. */
export function consensusPart(content: ConsensusContent, batch: Batch): GroupContent {
  if (isByzantine(content)) return bftGroupContent(content, batch);
  const type = create(orderer.ConsensusType, { type: content.type });
  const policies = { BlockValidation: implicitMeta("ANY", "Writers") };
  if (hasRaftLog(content)) {
    type.setMetadata(raftMetadata(content.consenters, content.options));
    return { values: { ConsensusType: type }, policies };
  }
  const brokers = create(orderer.KafkaBrokers, { brokersList: [...content.brokers] });
  return { values: { KafkaBrokers: brokers, ConsensusType: type }, policies };
}

/** Builds the Raft metadata of a channel: consenters and options. */
function raftMetadata(consenters: readonly Consenter[], options: RaftOptions): Uint8Array {
  return encode(orderer.etcdraft.ConfigMetadata, {
    options: create(orderer.etcdraft.Options, { ...options, tickInterval: goDuration(options.tickInterval) }),
    consentersList: consenters.map(({ host, port, certificate }) => {
      const tls = Buffer.from(certificate);
      return create(orderer.etcdraft.Consenter, { host, port, clientTlsCert: tls, serverTlsCert: tls });
    }),
  });
}
