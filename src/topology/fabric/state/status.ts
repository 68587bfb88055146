/** Reads the status of a Fabric network from a state. */

import { z } from "zod";
import type { Genesis } from "../../../protocols/fabric/blocks/index.js";
import { entryOf } from "../../../state/journal.js";
import { readRecords, readStash, readSteps } from "../../../state/read.js";
import type { State } from "../../../state/resources.js";
import { nameIn, ofType } from "../../../state/resources.js";
import type { Status } from "../../../state/status.js";
import type { Step } from "../../../state/steps.js";
import type { ChannelPeers, KnownChannel } from "../changes/history/records.js";
import {
  chaincodeRecord,
  chaincodeSubject,
  channelRecord,
  endpointRecordName,
  formerChannelsName,
  sequenceRecord,
  sharingRecord,
  versionRecord,
} from "../changes/history/records.js";
import type { Applied, Managed } from "../changes/managed.js";
import type { EndpointRecord } from "../plan/types.js";
import type {
  AnchorsSpec,
  ApproveSpec,
  ChannelSpec,
  CommitSpec,
  ConfigureChannelSpec,
  JoinSpec,
  ManagedSpec,
  SmokeSpec,
} from "./specs.js";

const strings = z.array(z.string());
const ofChannel = z.object({ channel: z.string() });
const ofChaincode = ofChannel.extend({ chaincode: z.object({ name: z.string() }) });
const ofOrganization = ofChannel.extend({
  adminContext: z.object({ organization: z.object({ name: z.string() }) }),
});

export type DeployedFabric = ReturnType<typeof readDeployedFabric>;

/** Returns the channels and chaincodes. For the keys, see `issuedIn`. @throws StatusError */
export const deployedFabric = (status: Status): DeployedFabric => status.part(readDeployedFabric);

/** A step is newer than the record of its subject if the update stopped between the two. */
function readDeployedFabric(state: State) {
  const formerChannels = z.record(z.string(), z.object({ members: z.record(z.string(), z.string()) }));
  const config = ofChannel.extend({ desired: z.object({}) });
  return {
    channels: readRecords(state, channelRecord),
    chaincodes: readRecords(state, chaincodeRecord),
    sequences: readRecords(state, sequenceRecord),
    sharing: readRecords(state, sharingRecord),
    versions: readRecords(state, versionRecord),
    formerChannels:
      readStash<Readonly<Record<string, KnownChannel>>>(state, formerChannelsName, formerChannels) ?? {},
    endpoints: readStash<EndpointRecord>(state, endpointRecordName, z.object({ listed: strings })),
    /** The channels that an update has started to deploy. */
    startedChannels: ofType(state, "consortium:fabric:Channel").map(({ urn }) => nameIn(urn)),
    ...readGenesisBlocks(state),
    managed: readSteps<ManagedSpec, Managed>(state, "fabric:ManagedSettings", z.object({})),
    configs: readSteps<ConfigureChannelSpec, Applied>(state, "fabric:ChannelConfig", config),
    creations: readSteps<ChannelSpec>(state, "fabric:ChannelCreation", ofChannel),
    joins: readSteps<JoinSpec, { readonly isAbsent?: true }>(
      state,
      "fabric:ChannelMembership",
      ofOrganization,
    ),
    anchors: readSteps<AnchorsSpec>(state, "fabric:AnchorPeers", ofOrganization),
    approvals: readSteps<ApproveSpec>(state, "fabric:ChaincodeApproval", ofChaincode),
    commits: readSteps<CommitSpec>(state, "fabric:ChaincodeDefinition", ofChaincode),
    smokeTests: readSteps<SmokeSpec>(state, "gate:SmokeTest", ofChannel),
  };
}

function readGenesisBlocks(state: State) {
  const read = (type: string) =>
    readSteps<{ readonly genesis?: Genesis }, { readonly hash?: string }>(
      state,
      `fabric:${type}`,
      z.object({}),
    );
  const generated = read("GenesisBlock");
  const created = [...read("GenesisRecord"), ...generated];
  const all = [...created, ...["FetchedGenesisBlock", "GenesisHash", "ChannelCreation"].flatMap(read)];
  return {
    /** The content of each block 0 that the stack has generated. */
    genesisConfigs: created.flatMap(({ spec }) => spec.genesis ?? []),
    /** The names of the steps that hold those of application channels. */
    genesisBlockSteps: generated.map(({ name }) => name),
    /** The hash of block 0, by the name of the step that has generated, fetched or pinned it. */
    genesisHashes: new Map(
      all.flatMap(({ name, result, isForgotten }) =>
        result.hash && !isForgotten ? [[name, result.hash]] : [],
      ),
    ),
  };
}

/** @throws StatusError if a record is missing although a step that depends on it has run */
export const requireFabricRecords = (status: Status): void => status.part(requireRecords);

function requireRecords(all: State): void {
  const state = all.filter(({ isForgotten }) => !isForgotten);
  const tested = readSteps<SmokeSpec>(state, "gate:SmokeTest", ofChannel).map(({ spec }) => spec);
  const channels = tested.map(({ channel }) => channel);
  const chaincodes = tested.flatMap(({ channel, chaincodes }) =>
    chaincodes.map(({ name }) => chaincodeSubject(channel, name)),
  );
  const quorums = state.flatMap(
    ({ urn }) => /:fabric:(?:Orderers|Peers)\$consortium:gate:Healthy::(.+)-healthy$/.exec(urn)?.[1] ?? [],
  );
  readRecords(state, channelRecord, channels);
  readRecords(state, chaincodeRecord, chaincodes);
  readRecords(state, versionRecord, quorums);
}

/** Returns the step that has this name, unless the next update runs it again whatever its input. */
export function stepNamed<One extends Step<unknown, unknown>>(
  steps: readonly One[],
  name: string,
): One | undefined {
  return steps.find((one) => one.name === name && !one.isForgotten);
}

/** Returns the channel whose deletion is unfinished. */
export const channelBeingDeleted = ({ journal }: Status) =>
  entryOf<{ channel: string }>(journal, "channel delete")?.facts?.channel;

/** Returns the channels that `channel delete` has deleted. */
export const deletedChannelsIn = (status: Status) =>
  [...deployedFabric(status).channels].flatMap(([name, { deleted }]) => (deleted ? name : []));

/** Returns the recorded peers by channel. */
export function channelPeersIn(status: Status): ReadonlyMap<string, ChannelPeers> {
  return new Map([...deployedFabric(status).channels].map(([name, { applied = {} }]) => [name, applied]));
}
