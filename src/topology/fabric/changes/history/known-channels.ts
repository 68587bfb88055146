import type { Finding } from "../../../../config/findings.js";
import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import { identityRule } from "../../../changes/identities.js";
import { allNamed } from "../../../plan/services-on.js";
import { type Rule, runRules } from "../../../rules/rule.js";
import { sharesOrdering } from "../../plan/partners.js";
import type { PlanWithFabric } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import type { ConfigureChannelSpec } from "../../state/specs.js";
import { channelBeingDeleted, deletedChannelsIn, deployedFabric } from "../../state/status.js";
import type { Applied } from "../managed.js";
import { clientCasOf } from "../pki/client-cas.js";
import { storedClientCa } from "../pki/fabric-ca.js";
import { domainOf } from "../pki/issued.js";
import type { KnownChannel } from "./records.js";
import { deployedIn, type Participants } from "./records.js";

type Channels = Readonly<Record<string, KnownChannel>>;
const updatesIn = (status: Status) => deployedFabric(status).configs.map(({ spec }) => spec);

const deployedChannels = (status: Status) => deployedIn(deployedFabric(status).channels);

const recordIn = (status: Status): Channels => deployedFabric(status).formerChannels;

/** Returns the MSP ids that the stack manages in a channel. The next update removes those not in the stack file. */
const managedIn = (status: Status, channel: string) =>
  updatesIn(status).find((one) => one.channel === channel)?.managed?.organizations ?? [];

/**
 * Returns all channels ever removed from the stack file, including in this run. The record is append-only. It does not
 * track channels that are still in the stack file, because each update would then cause a change in the next one.
 */
export function formerChannels(plan: PlanWithFabric, status: Status): Channels {
  const channels = { ...recordIn(status) };
  for (const [channel, { kind, genesisHash, invited, members }] of deployedChannels(status))
    if (kind !== "system" && !isPlanned(plan, channel))
      channels[channel] = {
        ...(genesisHash === undefined ? {} : { genesisHash }),
        ...(invited && { invited }),
        members: { ...Object.fromEntries(unmanagedMembers(status, channel)), ...members },
      };
  // An action is newer than its record if the update stopped between the two.
  for (const { channel, kind, desired } of updatesIn(status)) {
    if (kind === "system" || isPlanned(plan, channel)) continue;
    const genesisHash = recordedGenesisHash(status, channel);
    const members = [...desired.organizations, ...desired.ordering.organizations].map(
      ({ mspId, caCertificate }) => [mspId, domainOf(summarize(caCertificate).name)],
    );
    channels[channel] = {
      ...(genesisHash === undefined ? {} : { genesisHash }),
      ...(desired.invited && { invited: true }),
      members: Object.fromEntries([...unmanagedMembers(status, channel), ...members]),
    };
  }
  return Object.fromEntries(Object.entries(channels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns errors for deployed channels whose `invitation` was added or removed, or that were deleted. */
export function channelIdentityErrors({ networks: { fabric } }: PlanWithFabric, status: Status): Finding[] {
  const deleted = deletedChannelsIn(status);
  return fabric.channels.flatMap(({ name, invitation }) => {
    // An invitation leads to the same ledger again.
    if (name === channelBeingDeleted(status) || (!invitation && deleted.includes(name)))
      return {
        path: `fabric.channels.${name}`,
        rule: identityRule.id,
        severity: "error",
        message:
          "this channel was deleted, and a restored node could confuse its ledger with that of a new one",
        found: name,
        allowed: "a name that no channel has had",
        remedy: "choose another name",
      };
    const known =
      updatesIn(status).find(({ channel }) => channel === name)?.desired ??
      deployedChannels(status).get(name) ??
      recordIn(status)[name];
    if (!known || Boolean(known.invited) === Boolean(invitation)) return [];
    return {
      path: `fabric.channels.${name}.invitation`,
      rule: identityRule.id,
      severity: "error",
      message: known.invited ? "another owner created this channel" : "this stack created this channel",
      found: invitation ? "an invitation" : "nothing",
      allowed: invitation ? "nothing" : "the invitation",
      remedy: invitation ? "remove the key" : "restore the key",
    };
  });
}

/** Returns the participants of a channel after this update. */
export function participantsAfter(
  { desired, managed, orderers }: Pick<ConfigureChannelSpec, "desired" | "managed" | "orderers">,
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
export function participantsIn(status: Status): [channel: string, Participants][] {
  const known = new Map<string, Participants>();
  for (const [channel, { participants }] of deployedChannels(status))
    if (participants) known.set(channel, participants);
  for (const { spec, result } of deployedFabric(status).configs)
    known.set(spec.channel, participantsAfter(spec, result));
  return [...known];
}

/** Returns errors for partners that the stack file drops while they are members. Its nodes still need their addresses. */
export function droppedPartners({ networks: { fabric } }: PlanWithFabric, status: Status): Finding[] {
  return participantsIn(status).flatMap(([channel, { partners }]) =>
    partners
      .filter((mspId) => !fabric.partners?.some((one) => one.mspId === mspId))
      .map((mspId) => ({
        path: "fabric.partners",
        rule: organizationInChannel.id,
        severity: "error",
        message: `${mspId} was removed, but is still a member of channel ${channel}`,
        found: `no partner with MSP ID ${mspId}`,
        allowed: "every partner that is a member of a channel",
        remedy:
          "restore it under partners, remove it from the channel only, and run pulumi up until that no longer waits",
      })),
  );
}

/** Returns the stored hash of a channel's block 0. A re-added channel keeps its original block, not the new one. */
export function recordedGenesisHash(status: Status, channel: string): string | undefined {
  const { genesisHashes } = deployedFabric(status);
  const update = updatesIn(status).find((one) => one.channel === channel);
  return (
    update?.genesisHash ??
    deployedChannels(status).get(channel)?.genesisHash ??
    recordIn(status)[channel]?.genesisHash ??
    genesisHashes.get(`${channel}-genesis`) ??
    genesisHashes.get(`${channel}-channel`)
  );
}

const isPlanned = (plan: PlanWithFabric, channel: string) =>
  allNamed(plan.networks.fabric.channels, channel).length > 0;

/** Returns the recorded members that the stack file has not listed since the channel was re-added. */
function unmanagedMembers(status: Status, channel: string): [mspId: string, domain: string][] {
  const managed = managedIn(status, channel);
  return Object.entries(recordIn(status)[channel]?.members ?? {}).filter(
    ([mspId]) => !managed.includes(mspId),
  );
}

export const organizationInChannel: Rule<{ readonly plan: PlanWithFabric; readonly status: Status }> = {
  id: "organization-in-channel",
  severity: "error",
  holds: "an organisation must be removed from all channels before it is removed from the stack",
  source:
    "project rule: removal deletes the organisation's CA key, which is needed to revoke its certificates",
  check({ plan, status }, at) {
    const { organizations, ordering } = plan.networks.fabric;
    const staying = [...organizations, ...ordering.organizations].map(({ domain }) => domain);
    const deployed = issuedIn(status).keys.map(({ identity }) => domainOf(identity));
    return Object.entries(formerChannels(plan, status)).flatMap(([channel, { members }]) =>
      (isPlanned(plan, channel) ? unmanagedMembers(status, channel) : Object.entries(members))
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

export const clientCaInChannel: Rule<{ readonly plan: PlanWithFabric; readonly status: Status }> = {
  id: "client-ca-in-channel",
  severity: "error",
  holds: "a client CA can be removed only while the stack file lists all channels of its organisation",
  source: "project rule: the other channels would keep trusting the CA",
  check({ plan, status }, at) {
    const before = issuedIn(status).clientCas ?? {};
    const former = Object.entries(formerChannels(plan, status)).filter(
      ([channel]) => !isPlanned(plan, channel),
    );
    // The CA database is written first, so a failed run may have left a removed CA in a channel.
    const leaving = updatesIn(status)
      .filter(({ channel, kind }) => kind !== "system" && !isPlanned(plan, channel))
      .flatMap(({ desired }) => [...desired.organizations, ...desired.ordering.organizations]);
    return plan.networks.fabric.organizations.flatMap((organization) => {
      const { name, mspId } = organization;
      const deployed = [storedClientCa(name, status)?.certificate ?? []].flat();
      const kept = [...clientCasOf(organization), ...(organization.fabricCa ? deployed : [])].map(
        (one) => summarize(one).key,
      );
      const removed = [
        ...deployed,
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
function droppedConsenters(plan: PlanWithFabric, status: Status): Finding[] {
  return [...deployedFabric(status).channels].flatMap(([channel, { applied }]) => {
    if (
      applied?.kind !== "application" ||
      applied.invited ||
      isPlanned(plan, channel) ||
      channel === channelBeingDeleted(status)
    )
      return [];
    const dropped = (applied.participants?.orderers ?? []).filter(
      ({ name, listed }) => listed && !Object.hasOwn(plan.networks.fabric.ordering.endpoints, name),
    );
    return dropped.slice(0, 1).map(({ name }) => ({
      path: "fabric.channels",
      rule: organizationInChannel.id,
      severity: "error",
      message: `${name} was removed, but is still a consenter of channel ${channel}`,
      found: `no channel ${channel}`,
      allowed: "every channel whose consenters change",
      remedy: `add the channel back for this update, or restore the orderer and run npx consortium channel delete ${channel} first`,
    }));
  });
}

/** Checks that the stack file still lists the organisations of channels that were removed from it. */
export function checkFormerChannels(plan: PlanWithFabric, status: Status): readonly Finding[] {
  const findings = runRules([organizationInChannel, clientCaInChannel], { plan, status }, ["fabric"]);
  return findings.length > 0 ? findings : droppedConsenters(plan, status);
}

/** Returns the channels that the stack's orderers serve, and that have or once had other owners as members. */
export function sharedOrdering({ networks: { fabric } }: PlanWithFabric, status: Status): string[] {
  const planned = fabric.channels.filter(sharesOrdering);
  return [...new Set([...planned.map(({ name }) => name), ...deployedFabric(status).sharing.keys()])];
}
