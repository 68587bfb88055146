import { orderer } from "@hyperledger/fabric-protos";
import { goDuration } from "../../go-duration.js";
import { hasRaftLog, isByzantine } from "../ordering/traits.js";
import type { Batch } from "./batch.js";
import { type BftContent, bftGroupContent } from "./bft.js";
import type { Consenter } from "./consenter.js";
import type { GroupContent } from "./group.js";
import { implicitMeta } from "./policies.js";

/** Raft options. Sizes are in bytes, times in milliseconds. */
export interface RaftOptions {
  readonly tickInterval: number;
  readonly electionTick: number;
  readonly heartbeatTick: number;
  readonly maxInflightBlocks: number;
  readonly snapshotIntervalSize: number;
}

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
  const type = new orderer.ConsensusType();
  type.setType(content.type);
  const policies = { BlockValidation: implicitMeta("ANY", "Writers") };
  if (hasRaftLog(content)) {
    type.setMetadata(raftMetadata(content).serializeBinary());
    return { values: { ConsensusType: type }, policies };
  }
  const brokers = new orderer.KafkaBrokers();
  brokers.setBrokersList([...content.brokers]);
  return { values: { KafkaBrokers: brokers, ConsensusType: type }, policies };
}

/** Builds the Raft metadata of a channel: consenters and options. */
function raftMetadata({
  consenters,
  options,
}: Omit<Extract<ConsensusContent, { type: "etcdraft" }>, "type">): orderer.etcdraft.ConfigMetadata {
  const timing = new orderer.etcdraft.Options();
  timing.setTickInterval(goDuration(options.tickInterval));
  timing.setElectionTick(options.electionTick);
  timing.setHeartbeatTick(options.heartbeatTick);
  timing.setMaxInflightBlocks(options.maxInflightBlocks);
  timing.setSnapshotIntervalSize(options.snapshotIntervalSize);
  const metadata = new orderer.etcdraft.ConfigMetadata();
  metadata.setOptions(timing);
  metadata.setConsentersList(
    consenters.map(({ host, port, certificate }) => {
      const consenter = new orderer.etcdraft.Consenter();
      consenter.setHost(host);
      consenter.setPort(port);
      consenter.setClientTlsCert(Buffer.from(certificate));
      consenter.setServerTlsCert(Buffer.from(certificate));
      return consenter;
    }),
  );
  return metadata;
}
