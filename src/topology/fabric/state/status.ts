/** Reads the status of a Fabric network from a state. */

import { z } from "zod";
import type { Genesis } from "../../../protocols/fabric/blocks/index.js";
import type { StoredAction } from "../../../state/actions.js";
import { entryOf } from "../../../state/journal.js";
import { readActions, readRecords, readStash } from "../../../state/read.js";
import type { State } from "../../../state/resources.js";
import { nameIn, ofType } from "../../../state/resources.js";
import type { Status } from "../../../state/status.js";
import { allNamed } from "../../plan/services-on.js";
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

/** An action is newer than the record of its subject if the update stopped between the two. */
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
    managed: readActions<ManagedSpec, Managed>(state, "fabric:ManagedSettings", z.object({})),
    configs: readActions<ConfigureChannelSpec, Applied>(state, "fabric:ChannelConfig", config),
    creations: readActions<ChannelSpec>(state, "fabric:ChannelCreation", ofChannel),
    joins: readActions<JoinSpec, { readonly isAbsent?: true }>(
      state,
      "fabric:ChannelMembership",
      ofOrganization,
    ),
    anchors: readActions<AnchorsSpec>(state, "fabric:AnchorPeers", ofOrganization),
    approvals: readActions<ApproveSpec>(state, "fabric:ChaincodeApproval", ofChaincode),
    commits: readActions<CommitSpec>(state, "fabric:ChaincodeDefinition", ofChaincode),
    smokeTests: readActions<SmokeSpec>(state, "gate:SmokeTest", ofChannel),
  };
}

function readGenesisBlocks(state: State) {
  const read = (type: string) =>
    readActions<{ readonly genesis?: Genesis }, { readonly hash?: string }>(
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
    /** The names of the actions that hold those of application channels. */
    genesisBlockActions: generated.map(({ name }) => name),
    /** The hash of block 0, by the name of the action that has generated, fetched or pinned it. */
    genesisHashes: new Map(
      all.flatMap(({ name, result, isForgotten }) =>
        result.hash && !isForgotten ? [[name, result.hash]] : [],
      ),
    ),
  };
}

/** @throws StatusError if a record is missing although an action that depends on it has run */
export const requireFabricRecords = (status: Status): void => status.part(requireRecords);

function requireRecords(all: State): void {
  const state = all.filter(({ isForgotten }) => !isForgotten);
  const tested = readActions<SmokeSpec>(state, "gate:SmokeTest", ofChannel).map(({ spec }) => spec);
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

/** Returns the action that has this name, unless the next update runs it again whatever its input. */
export function actionNamed<One extends StoredAction<unknown, unknown>>(
  actions: readonly One[],
  name: string,
): One | undefined {
  return allNamed(actions, name).find((one) => !one.isForgotten);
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
