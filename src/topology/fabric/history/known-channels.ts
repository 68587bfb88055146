import type { Finding } from "../../../config/findings.js";
import { appliedResource, appliedResources, appliedSpecs } from "../../../state/applied.js";
import { channelBeingDeleted } from "../../../state/in-progress.js";
import { readRecords } from "../../../state/records.js";
import type { StoredResource } from "../../../state/stored-resource.js";
import { summarize } from "../../formats/certificate-summary.js";
import { identityRule } from "../../identities.js";
import { type Rule, runRules } from "../../rules/rule.js";
import type { Genesis } from "../blocks/index.js";
import type { Applied, Managed } from "../managed.js";
import { usesBrokers } from "../ordering/traits.js";
import { sharesOrdering } from "../partners.js";
import { clientCasOf } from "../pki/client-cas.js";
import { domainOf, issuedIn } from "../pki/issued.js";
import type { PlanWithFabric } from "../types.js";
import { channelRecord, deletedChannelsIn, deployedIn, type Participants, sharingRecord } from "./records.js";

/** Name of the resource that holds {@link formerChannels}. */
export const formerChannelsName = "fabric-former-channels";

/** A channel as of its last successful update. */
export interface KnownChannel {
  /** Hash of block 0. */
  readonly genesisHash?: string;
  /** Domains of its organisations, by MSP id. */
  readonly members: Readonly<Record<string, string>>;
  /** Set if another owner created it. */
  readonly invited?: true;
}

type Channels = Readonly<Record<string, KnownChannel>>;
type State = readonly StoredResource[];

interface ChannelUpdate {
  readonly channel: string;
  readonly kind: "system" | "application";
  readonly genesisHash?: string;
  readonly desired: Genesis;
  readonly managed?: Partial<Managed>;
  readonly orderers: readonly { readonly name: string; readonly host: string }[];
}

const updatesIn = (state: State) => appliedSpecs<ChannelUpdate>(state, "fabric:ChannelConfig");

const statusIn = (state: State) => deployedIn(readRecords(state, channelRecord));

const recordIn = (state: State) =>
  (state.find(({ name }) => name === formerChannelsName)?.outputs.input ?? {}) as Channels;

/** Returns the MSP ids that the stack manages in a channel. The next update removes those not in the stack file. */
const managedIn = (state: State, channel: string) =>
  updatesIn(state).find((one) => one.channel === channel)?.managed?.organizations ?? [];

/**
 * Returns all channels ever removed from the stack file, including in this run. The record is append-only. It does not
 * track channels that are still in the stack file, because each update would then cause a change in the next one.
 */
export function formerChannels(plan: PlanWithFabric, state: State): Channels {
  const channels = { ...recordIn(state) };
  for (const [channel, { kind, genesisHash, invited, members }] of statusIn(state))
    if (kind !== "system" && !isPlanned(plan, channel))
      channels[channel] = {
        ...(genesisHash === undefined ? {} : { genesisHash }),
        ...(invited && { invited }),
        members: { ...Object.fromEntries(unmanagedMembers(state, channel)), ...members },
      };
  // A step is newer than its record if the update stopped between the two.
  for (const { channel, kind, desired } of updatesIn(state)) {
    if (kind === "system" || isPlanned(plan, channel)) continue;
    const genesisHash = recordedGenesisHash(state, channel);
    const members = [...desired.organizations, ...desired.ordering.organizations].map(
      ({ mspId, caCertificate }) => [mspId, domainOf(summarize(caCertificate).name)],
    );
    channels[channel] = {
      ...(genesisHash === undefined ? {} : { genesisHash }),
      ...(desired.invited && { invited: true }),
      members: Object.fromEntries([...unmanagedMembers(state, channel), ...members]),
    };
  }
  return Object.fromEntries(Object.entries(channels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns errors for deployed channels whose `invitation` was added or removed, or that were deleted. */
export function channelIdentityErrors({ networks: { fabric } }: PlanWithFabric, state: State): Finding[] {
  return fabric.channels.flatMap(({ name, invitation }) => {
    // An invitation leads to the same ledger again.
    if (name === channelBeingDeleted(state) || (!invitation && deletedChannelsIn(state).includes(name)))
      return {
        ...{ path: `fabric.channels.${name}`, rule: identityRule.id, severity: "error" },
        message:
          "this channel was deleted, and a restored node could confuse its ledger with that of a new one",
        found: name,
        allowed: "a name that no channel has had",
        remedy: "choose another name",
      };
    const known =
      updatesIn(state).find(({ channel }) => channel === name)?.desired ??
      statusIn(state).get(name) ??
      recordIn(state)[name];
    if (!known || Boolean(known.invited) === Boolean(invitation)) return [];
    return {
      ...{ path: `fabric.channels.${name}.invitation`, rule: identityRule.id, severity: "error" },
      message: known.invited ? "another owner created this channel" : "this stack created this channel",
      found: invitation ? "an invitation" : "nothing",
      allowed: invitation ? "nothing" : "the invitation",
      remedy: invitation ? "remove the key" : "restore the key",
    };
  });
}

/** Returns the participants of a channel after this update. */
export function participantsAfter(
  { desired, managed, orderers }: Pick<ChannelUpdate, "desired" | "managed" | "orderers">,
  { revisions = {} }: Applied,
): Participants {
  const waiting = Object.keys(revisions)
    .filter((name) => revisions[name] === "")
    .flatMap((name) => /^Application\/([^/]+)$/.exec(name)?.[1] ?? [])
    .filter((one) => !["ACLs", "Capabilities"].includes(one));
  const listed = (desired.partners ?? []).map(({ mspId }) => mspId);
  return {
    // One that is both listed and waiting was never admitted.
    partners: [...listed, ...waiting].filter(
      (one) => listed.includes(one) !== waiting.includes(one) && !managed?.organizations?.includes(one),
    ),
    orderers: orderers.map(({ name, host: address }) => {
      const { consensus } = desired.ordering;
      if (usesBrokers(consensus)) return { name, address };
      return {
        name,
        address,
        listed: consensus.consenters.some(({ host }) => host === name) ? name : address,
      };
    }),
  };
}

/** Returns the participants of each deployed channel. A resource is newer than its record if the update stopped between the two. */
export function participantsIn(state: readonly Partial<StoredResource>[]): [channel: string, Participants][] {
  const known = new Map<string, Participants>();
  for (const [channel, { participants }] of deployedIn(readRecords(state, channelRecord)))
    if (participants) known.set(channel, participants);
  for (const { spec, result } of appliedResources<ChannelUpdate, Applied>(state, "fabric:ChannelConfig"))
    known.set(spec.channel, participantsAfter(spec, result));
  return [...known];
}

/** Returns errors for partners that the stack file drops while they are members. Its nodes still need their addresses. */
export function droppedPartners({ networks: { fabric } }: PlanWithFabric, state: State): Finding[] {
  return participantsIn(state).flatMap(([channel, { partners }]) =>
    partners
      .filter((mspId) => !fabric.partners?.some((one) => one.mspId === mspId))
      .map((mspId) => ({
        ...{ path: "fabric.partners", rule: organizationInChannel.id, severity: "error" },
        message: `${mspId} was removed, but is still a member of channel ${channel}`,
        found: `no partner with MSP ID ${mspId}`,
        allowed: "every partner that is a member of a channel",
        remedy:
          "restore it under partners, remove it from the channel only, and run pulumi up until that no longer waits",
      })),
  );
}

/** Returns the stored hash of a channel's block 0. A re-added channel keeps its original block, not the new one. */
export function recordedGenesisHash(state: State, channel: string): string | undefined {
  const update = updatesIn(state).find((one) => one.channel === channel);
  return (
    update?.genesisHash ??
    statusIn(state).get(channel)?.genesisHash ??
    recordIn(state)[channel]?.genesisHash ??
    genesisHashIn(state, `${channel}-genesis`) ??
    genesisHashIn(state, `${channel}-channel`)
  );
}

/** Returns the hash of block 0 in the result of the resource with this name. */
export function genesisHashIn(state: State, name: string): string | undefined {
  return [
    "fabric:GenesisRecord",
    "fabric:GenesisBlock",
    "fabric:FetchedGenesisBlock",
    "fabric:GenesisHash",
    "fabric:ChannelCreation",
  ].flatMap(
    (type) => appliedResource<unknown, { readonly hash?: string }>(state, type, name)?.result.hash ?? [],
  )[0];
}

const isPlanned = (plan: PlanWithFabric, channel: string) =>
  plan.networks.fabric.channels.some(({ name }) => name === channel);

/** Returns the recorded members that the stack file has not listed since the channel was re-added. */
function unmanagedMembers(state: State, channel: string): [mspId: string, domain: string][] {
  const managed = managedIn(state, channel);
  return Object.entries(recordIn(state)[channel]?.members ?? {}).filter(
    ([mspId]) => !managed.includes(mspId),
  );
}

export const organizationInChannel: Rule<{ readonly plan: PlanWithFabric; readonly state: State }> = {
  id: "organization-in-channel",
  severity: "error",
  holds: "an organisation must be removed from all channels before it is removed from the stack",
  source:
    "project rule: removal deletes the organisation's CA key, which is needed to revoke its certificates",
  check({ plan, state }, at) {
    const { organizations, ordering } = plan.networks.fabric;
    const staying = [...organizations, ...ordering.organizations].map(({ domain }) => domain);
    const deployed = issuedIn(state).keys.map(({ identity }) => domainOf(identity));
    return Object.entries(formerChannels(plan, state)).flatMap(([channel, { members }]) =>
      (isPlanned(plan, channel) ? unmanagedMembers(state, channel) : Object.entries(members))
        .filter(([, domain]) => deployed.includes(domain) && !staying.includes(domain))
        .flatMap(([mspId]) =>
          at(["organizations"], {
            message: `${mspId} was removed, but is still a member of channel ${channel}, where its users would stay valid`,
            found: `no organisation with MSP id ${mspId}`,
            allowed: "every organisation that is a member of a channel",
            remedy: `restore the organisation, list it as a member of ${channel} under channels, and run pulumi up. Then remove it from that channel and run pulumi up again. Finally, remove the organisation and the channel from the stack file`,
          }),
        ),
    );
  },
};

export const clientCaInChannel: Rule<{ readonly plan: PlanWithFabric; readonly state: State }> = {
  id: "client-ca-in-channel",
  severity: "error",
  holds: "a client CA can be removed only while the stack file lists all channels of its organisation",
  source: "project rule: the other channels would keep trusting the CA",
  check({ plan, state }, at) {
    const before = issuedIn(state).clientCas ?? {};
    const former = Object.entries(formerChannels(plan, state)).filter(
      ([channel]) => !isPlanned(plan, channel),
    );
    // The CA database is written first, so a failed run may have left a removed CA in a channel.
    const leaving = updatesIn(state)
      .filter(({ channel, kind }) => kind !== "system" && !isPlanned(plan, channel))
      .flatMap(({ desired }) => [...desired.organizations, ...desired.ordering.organizations]);
    return plan.networks.fabric.organizations.flatMap((organization) => {
      const { name, mspId } = organization;
      const kept = clientCasOf(organization).map((one) => summarize(one).key);
      const removed = [
        ...(before[mspId] ?? []),
        ...leaving.filter((one) => one.mspId === mspId).flatMap(clientCasOf),
      ]
        .map(summarize)
        .find(({ key }) => !kept.includes(key));
      const channels = former.filter(([, { members }]) => mspId in members).map(([channel]) => channel);
      if (!removed || channels.length === 0) return [];
      return at(["organizations", name, "clientCas"], {
        message: `the clients of ${removed.name} would stay valid in channels that are no longer in the stack file`,
        found: channels.join(", "),
        allowed: "a removal while the stack file lists these channels",
        remedy:
          "restore the CA, add the channels again and run pulumi up. Then remove the CA, run pulumi up, and remove the channels",
      });
    });
  },
};

/** Returns errors for removed orderers that a channel outside the stack file needs. No update changes its consenters. */
function droppedConsenters(plan: PlanWithFabric, state: State): Finding[] {
  return [...readRecords(state, channelRecord)].flatMap(([channel, { applied }]) => {
    if (
      applied?.kind !== "application" ||
      applied.invited ||
      isPlanned(plan, channel) ||
      channel === channelBeingDeleted(state)
    )
      return [];
    const dropped = (applied.participants?.orderers ?? []).filter(
      ({ name, listed }) => listed && !Object.hasOwn(plan.networks.fabric.ordering.endpoints, name),
    );
    return dropped.slice(0, 1).map(({ name }) => ({
      ...{ path: "fabric.channels", rule: organizationInChannel.id, severity: "error" },
      message: `${name} was removed, but is still a consenter of channel ${channel}`,
      found: `no channel ${channel}`,
      allowed: "every channel whose consenters change",
      remedy: `add the channel back for this update, or restore the orderer and run npx consortium channel delete ${channel} first`,
    }));
  });
}

/** Checks that the stack file still lists the organisations of channels that were removed from it. */
export function checkFormerChannels(plan: PlanWithFabric, state: State): readonly Finding[] {
  const findings = runRules([organizationInChannel, clientCaInChannel], { plan, state }, ["fabric"]);
  return findings.length > 0 ? findings : droppedConsenters(plan, state);
}

/** Returns the channels that the stack's orderers serve, and that have or once had other owners as members. */
export function sharedOrdering(
  { networks: { fabric } }: PlanWithFabric,
  state: readonly Partial<StoredResource>[],
): string[] {
  const planned = fabric.channels.filter(sharesOrdering);
  return [...new Set([...planned.map(({ name }) => name), ...readRecords(state, sharingRecord).keys()])];
}
