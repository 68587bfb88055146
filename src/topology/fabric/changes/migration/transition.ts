import type { Transition } from "../../../changes/genesis-settings.js";
import type { FabricGenesisSettings } from "../history/genesis-record.js";

/** The genesis settings that determine whether a network changes its consensus. */
type DesiredConsensus = Pick<FabricGenesisSettings, "consensus">;

/**
 * Returns the change of genesis settings for a migration from Kafka to Raft. Returns undefined if the network is not on
 * Kafka or stays on it. A BFT target also implies this transition, because Kafka must migrate to Raft first.
 * @param now the settings before the migration
 * @param at time of the migration, ISO 8601
 */
export function kafkaToRaft(
  now: FabricGenesisSettings,
  { consensus }: DesiredConsensus,
  at: string,
): Transition<FabricGenesisSettings> | undefined {
  if (now.consensus !== undefined || consensus === undefined) return undefined;
  const { zookeeper, kafka } = now;
  return {
    version: 1,
    kind: "kafka-to-raft",
    at,
    from: { zookeeper, kafka },
    to: { consensus: "etcdraft", zookeeper: {}, kafka: {} },
  };
}

/** Returns the change of genesis settings for a migration from Raft to BFT, or undefined if there is none. */
export function raftToBft(
  now: FabricGenesisSettings,
  { consensus }: DesiredConsensus,
  at: string,
): Transition<FabricGenesisSettings> | undefined {
  if (now.consensus !== "etcdraft" || consensus !== "BFT") return undefined;
  return { version: 1, kind: "raft-to-bft", at, from: { consensus: "etcdraft" }, to: { consensus: "BFT" } };
}
