import { common, orderer } from "@hyperledger/fabric-protos";
import {
  type Batch,
  type ChannelChange,
  type ConsensusContent,
  consensusPart,
  consensusTypeIn,
  group,
  setConsensusType,
} from "../../../../protocols/fabric/blocks/index.js";
import { encode } from "../../../../protocols/fabric/blocks/message.js";

/** A channel's consensus type and state. */
export interface ObservedConsensus {
  /** `kafka`, `etcdraft` … */
  readonly type: string;
  readonly state: "normal" | "maintenance";
}

/** The target consensus of a channel. */
export interface NextConsensus {
  readonly consensus: Exclude<ConsensusContent, { readonly type: "kafka" }>;
  readonly batch: Batch;
  /** `host:port` of each ordering organisation's orderers, by its MSP id. */
  readonly endpoints: Readonly<Record<string, readonly string[]>>;
}

const { STATE_NORMAL, STATE_MAINTENANCE } = orderer.ConsensusType.State;

/** Reads the consensus type and state from a channel configuration. */
export function observedConsensus(root: common.ConfigGroup): ObservedConsensus {
  const consensus = consensusTypeIn(root);
  return {
    type: consensus.getType(),
    state: consensus.getState() === STATE_MAINTENANCE ? "maintenance" : "normal",
  };
}

/**
 * Returns the change that enters or leaves maintenance mode, or undefined if the channel is already in that state.
 * Fabric rejects such an update if it changes anything else.
 */
export function stateChange(
  present: common.ConfigGroup,
  state: ObservedConsensus["state"],
): ChannelChange | undefined {
  if (observedConsensus(present).state === state) return undefined;
  const consensus = consensusTypeIn(present);
  consensus.setState(state === "maintenance" ? STATE_MAINTENANCE : STATE_NORMAL);
  const what = state === "maintenance" ? "it enters maintenance mode" : "it leaves maintenance mode";
  return { what, to: withConsensus(present, consensus) };
}

/**
 * Returns the change that switches the consensus type of a channel in maintenance, or undefined if it is done. On BFT
 * it includes the block validation policy, which peers need to verify blocks. It also updates the orderer endpoints,
 * because a peer must learn the new endpoints before the host entries for the old ones are removed from its container.
 * @throws Error when the channel is not in maintenance
 */
export function typeChange(
  present: common.ConfigGroup,
  { consensus, batch, endpoints }: NextConsensus,
): ChannelChange | undefined {
  const { type, state } = observedConsensus(present);
  if (type === consensus.type) return undefined;
  if (state !== "maintenance")
    throw new Error("the channel is not in maintenance mode and still accepts transactions");
  const to = present.cloneMessage();
  const ordering = to.getGroupsMap().get("Orderer");
  if (!ordering) throw new Error("the channel has no orderers");
  const desired = group(consensusPart(consensus, batch));
  for (const [name, value] of desired.getValuesMap().entries()) ordering.getValuesMap().set(name, value);
  // Raft and Kafka use the same block validation policy.
  if (consensus.type === "BFT")
    for (const [name, policy] of desired.getPoliciesMap().entries())
      ordering.getPoliciesMap().set(name, policy);
  for (const [mspId, addresses] of Object.entries(endpoints)) {
    const value = ordering.getGroupsMap().get(mspId)?.getValuesMap().get("Endpoints");
    if (!value) throw new Error(`the channel has no orderer endpoints for ${mspId}`);
    value.setValue(encode(common.OrdererAddresses, { addressesList: [...addresses] }));
  }
  const maintenanceType = consensusTypeIn(to);
  maintenanceType.setState(STATE_MAINTENANCE);
  return { what: `its consensus type changes to ${consensus.type}`, to: withConsensus(to, maintenanceType) };
}

/**
 * Returns the TLS certificates of a channel's Raft consenters, PEM by `host:port`. Migration to BFT requires the same
 * consenters with identical certificates, even if an orderer has renewed its own.
 */
export function raftCertificates(present: common.ConfigGroup): ReadonlyMap<string, string> {
  const metadata = consensusTypeIn(present).getMetadata_asU8();
  return new Map(
    orderer.etcdraft.ConfigMetadata.deserializeBinary(metadata)
      .getConsentersList()
      .map((one) => [
        `${one.getHost()}:${one.getPort()}`,
        Buffer.from(one.getServerTlsCert_asU8()).toString("utf8"),
      ]),
  );
}

function withConsensus(present: common.ConfigGroup, consensus: orderer.ConsensusType): common.ConfigGroup {
  const to = present.cloneMessage();
  setConsensusType(to, consensus);
  return to;
}
