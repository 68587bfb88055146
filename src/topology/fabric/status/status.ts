import type { NetworkStatusRules } from "../../status/network-status.js";
import { fabricAlarms } from "./alarms.js";
import { type BftStatus, bftLine, bftOf, orderersAtRisk } from "./bft.js";
import { ledgersBehind } from "./ledgers.js";
import {
  type KafkaStatus,
  kafkaLine,
  kafkaOf,
  partitionsAtRisk,
  type ZooKeeperStatus,
  zookeeperLine,
  zookeeperOf,
} from "./messaging.js";
import { migrationFindings } from "./migration.js";
import { channelsAtRisk, orderersWithoutVote, type RaftStatus, raftLine, raftOf } from "./raft.js";

/** Fabric's parts of a status report. */
export interface FabricStatus {
  readonly raft?: RaftStatus;
  readonly bft?: BftStatus;
  readonly zookeeper?: ZooKeeperStatus;
  readonly kafka?: KafkaStatus;
}

/** The status of a Fabric network's ordering and ledgers. */
export const fabricStatus: NetworkStatusRules = {
  parts(_plan, { quorums }) {
    const zookeeper = zookeeperOf(quorums);
    const kafka = kafkaOf(quorums);
    const raft = raftOf(quorums);
    const bft = bftOf(quorums);
    return {
      ...(zookeeper ? { zookeeper } : {}),
      ...(kafka ? { kafka } : {}),
      ...(raft ? { raft } : {}),
      ...(bft ? { bft } : {}),
    } satisfies FabricStatus;
  },
  lines(parts) {
    const { zookeeper, kafka, raft, bft } = parts as FabricStatus;
    return [
      ...(zookeeper ? [zookeeperLine(zookeeper)] : []),
      ...(kafka ? [kafkaLine(kafka)] : []),
      ...(raft ? [raftLine(raft)] : []),
      ...(bft ? [bftLine(bft)] : []),
    ];
  },
  findings(plan, observed) {
    const kafka = kafkaOf(observed.quorums);
    const bft = bftOf(observed.quorums);
    return [
      ...migrationFindings(plan, observed),
      ...(kafka ? partitionsAtRisk(kafka) : []),
      ...channelsAtRisk(observed.quorums),
      ...orderersWithoutVote(observed.quorums),
      ...(bft ? orderersAtRisk(bft) : []),
      ...ledgersBehind(plan, observed),
    ];
  },
  alarms: fabricAlarms,
  behind: ledgersBehind,
};
