import { valueAt } from "../../../config/errors/issues.js";
import type { OverrideSettings } from "../../../config/overrides.js";
import type { FabricVersion } from "../../../protocols/fabric/blocks/channel-groups.js";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import type { NetworkPart, NetworkPlanner } from "../../network-type.js";
import { defaultLifetime, type Lifetime } from "../../plan/model/lifetime.js";
import type { PlannedQuorum } from "../../plan/model/quorum.js";
import { nodeName, sortedEntries } from "../../plan/names.js";
import type { Override } from "../../plan/overrides.js";
import type { ChannelPeers } from "../changes/history/records.js";
import { domainOf } from "../changes/pki/issued.js";
import { withLocalMsps } from "../changes/pki/revocation.js";
import { addressOverrides } from "./address-overrides.js";
import { chaincodeBridges, planChaincodeServices, planChannels } from "./chaincode/chaincode.js";
import type { FabricContext } from "./context.js";
import { planCouchDB } from "./couchdb.js";
import { foreignHosts, hostsFileEntries, planExternal } from "./endpoints.js";
import { planFabricCa } from "./fabric-ca.js";
import { clustersOf } from "./ordering/clusters.js";
import type { Consensus } from "./ordering/consensus.js";
import { planConsensus } from "./ordering/kinds.js";
import { type OrdererMember, ordererEndpoints, ordererQuorum, planOrderers } from "./ordering/orderer.js";
import { everyOrganization, monitorUser, writtenServices } from "./organizations.js";
import { planPartners } from "./partners.js";
import { type PeerMember, peersOf, placePeers, planPeer } from "./peer.js";
import { withAwaited, withPaused } from "./peer-start.js";
import { placementsOf } from "./placements.js";
import type { PeerOnServer, PlannedChannel, PlannedOrganization } from "./types.js";
import { minorVersion } from "./versions.js";

/** Plans every organisation, starting with the orderer-only one, if any. */
function planOrganizations(
  context: FabricContext,
  orderers: readonly OrdererMember[],
  peers: readonly PeerOnServer[],
): PlannedOrganization[] {
  return everyOrganization(context.fabric).map(({ name, mspId, domain, users, signer, fabricCa }) => {
    const own = peersOf(peers, name);
    const clientCas =
      new Map(Object.entries(context.packages.clientCas ?? {})).get(name) ??
      (fabricCa && { roots: [], intermediates: [], crls: [] });
    const caServers = new Map(Object.entries(context.packages.caServers ?? {})).get(name);
    const given = Object.entries(context.packages.intermediateCas ?? {}).filter(
      ([ca]) => domainOf(ca) === domain,
    );
    return {
      name,
      mspId,
      domain,
      anchors: own.filter((peer) => peer.anchor).map((peer) => peer.published),
      peers: own.map((peer) => peer.name),
      orderers: orderers.filter(({ owner }) => owner === name).map((orderer) => orderer.name),
      users: signer ? [...users, monitorUser] : users,
      ...(signer && { signer }),
      ...enrollmentsOf(context, name),
      ...(clientCas ? { clientCas } : {}),
      ...(caServers ? { caServers } : {}),
      ...(fabricCa && { fabricCa: { service: nodeName(fabricCa.name, domain) } }),
      ...(given.length > 0 ? { intermediateCas: Object.fromEntries(given) } : {}),
    };
  });
}

/** Plans a Fabric network: services, quorums and genesis settings. */
export function fabricPlanner(context: FabricContext): NetworkPlanner {
  return {
    claimPorts() {
      for (const { server, port } of placementsOf(context.fabric))
        if (port !== undefined) context.ports.claim(server, port);
    },
    plan: () => planFabric(context, planConsensus(context)),
  };
}

function planFabric(context: FabricContext, consensus: Consensus): NetworkPart {
  const { fabric } = context;
  const { timeout: timeoutMs, maxMessageCount, absoluteMaxBytes, preferredMaxBytes } = fabric.ordering.batch;
  const orderers = planOrderers(context, consensus);
  const placed = placePeers(context);
  const couchdbs = new Map(
    placed
      .filter((peer) => fabric.organizations[peer.organization]?.stateDatabase === "couchdb")
      .map((peer) => [peer.name, planCouchDB(context, peer)]),
  );
  const endpoints = ordererEndpoints(context, consensus, orderers);
  const ordering = {
    names: orderers.map(({ name }) => name),
    dialled: consensus.orderersDialEachOther ? [] : orderers,
    overrides: addressOverrides(context, orderers, endpoints, planExternal(context, orderers).external),
  };
  const certificates = lifetimeOf(fabric);
  const cas = everyOrganization(fabric).flatMap((one) => planFabricCa(context, one, certificates) ?? []);
  const channels = planChannels(context, placed).map((one) => withPausedPeers(context, one, placed));
  const known = new Map<string, ChannelPeers>([
    ...(context.packages.channelPeers ?? []),
    ...channels.map((one) => [one.name, one] as const),
  ]);
  const deletedChannels = (context.packages.deletedChannels ?? []).filter(
    (name) => !Object.hasOwn(fabric.channels, name),
  );
  const pausing = [...known].filter(([, { paused }]) => paused?.length);
  const peers = placed.map((peer) => {
    const planned = planPeer(context, peer, placed, ordering, couchdbs.get(peer.name));
    const paused = pausing.flatMap(([name, one]) => (one.paused?.includes(peer.name) ? name : []));
    // A restored peer must not serve a deleted channel, which lacks all later revocations.
    const unserved = [...paused, ...deletedChannels].sort();
    const command = context.packages.withoutAwaited?.includes(peer.name)
      ? planned.command
      : withAwaited(planned.command, unserved);
    return { ...planned, command: withPaused(command, unserved) };
  });
  const inheritsAddresses =
    !usesBrokers(fabric.ordering) &&
    !fabric.ordering.endpoints &&
    context.packages.fabric?.form === "addresses";
  const chaincodes = planChaincodeServices(context, channels, peers);
  const all = planOrganizations(context, orderers, placed);
  const organizations = all.filter(({ name }) => Object.hasOwn(fabric.organizations, name));

  const partners = sortedEntries(context.packages.partners ?? {}).map(([, partner]) => partner);

  const hostAliases = foreignHosts(context);
  const shared =
    channels.some(({ addOrderers }) => addOrderers) || partners.some((one) => one.orderers.length > 0);

  const quorums: PlannedQuorum[] = [
    ...consensus.quorums,
    ...(orderers.length > 0
      ? [{ name: ordererQuorum, kind: consensus.quorumKind, members: orderers, ...(shared && { shared }) }]
      : []),
    ...organizations
      .map(({ name }) => ({
        name: `peers-${name}`,
        kind: "peer",
        members: peersOf(peers, name),
      }))
      .filter((quorum) => quorum.members.length > 0),
  ];

  const part = {
    services: [...consensus.services, ...orderers, ...couchdbs.values(), ...peers, ...chaincodes, ...cas],
    quorums,
    entries: entriesOf(fabric, channels),
    bridges: chaincodeBridges(context, chaincodes),
    ...(consensus.orderersDialEachOther ? { dials: dialsOfOrderers(orderers, peers) } : {}),
    hostsFiles: hostsFileEntries(context, [...orderers, ...peers]),
    partners: planPartners(context),
    own: {
      fabric: {
        // The stack rules have rejected other versions.
        version: minorVersion(fabric.version) as FabricVersion,
        ...(deletedChannels.length > 0 && { deletedChannels }),
        ordering: {
          organizations: all.filter((organization) => organization.orderers.length > 0),
          batch: { timeoutMs, maxMessageCount, absoluteMaxBytes, preferredMaxBytes },
          consensus: consensus.plan(orderers),
          endpoints,
          ...(inheritsAddresses && context.placement.usesHostNetwork ? { inheritsAddresses } : {}),
        },
        organizations,
        ...(partners.length > 0 && { partners }),
        ...(Object.keys(hostAliases).length > 0 && { hostAliases }),
        ...(context.fabric.trustedBlocks && { trustedBlocks: context.fabric.trustedBlocks }),
        channels,
        ...planExternal(context, [...orderers, ...peers, ...cas]),
        certificates,
        revoked: fabric.revoked,
        ...(Object.keys(fabric.caRotations).length > 0 ? { caRotations: fabric.caRotations } : {}),
      },
    },
  } satisfies NetworkPart;
  return withLocalMsps(part, part.own.fabric);
}

/** If a whole organisation leaves, its peers must endorse until the channel is updated. The orderers then reject them. */
function withPausedPeers(
  { packages }: FabricContext,
  channel: PlannedChannel,
  placed: readonly PeerOnServer[],
): PlannedChannel {
  const before = packages.channelPeers?.get(channel.name);
  const ofMembers = new Set(
    channel.organizations.flatMap((one) => peersOf(placed, one).map(({ name }) => name)),
  );
  const joined = new Set(channel.peers);
  const paused = (before?.peers ?? []).filter(
    (name) => !joined.has(name) && (ofMembers.has(name) || before?.paused?.includes(name)),
  );
  return paused.length > 0 ? { ...channel, paused } : channel;
}

function enrollmentsOf(
  { fabric, packages }: FabricContext,
  organization: string,
): Pick<PlannedOrganization, "enrollments"> {
  const entries = (fabric.organizations[organization]?.users ?? [])
    .filter(({ attributes = {}, csr }) => csr !== undefined || Object.keys(attributes).length > 0)
    .map(({ name, attributes = {}, csr }) => [
      name,
      {
        attributes: Object.fromEntries(sortedEntries(attributes)),
        publicKey: csr && packages.requestedKeys?.[csr],
      },
    ]);
  return entries.length > 0 ? { enrollments: Object.fromEntries(entries) } : {};
}

/** Returns the entry that declares each service, by service name. */
function entriesOf(
  fabric: FabricContext["fabric"],
  channels: readonly PlannedChannel[],
): Map<string, Override> {
  const members = clustersOf(fabric.ordering).flatMap(([role, byName]) =>
    Object.keys(byName).map((name) => ({ name, path: ["ordering", role, name] })),
  );
  const nodes = everyOrganization(fabric).flatMap((one) =>
    writtenServices(one).map(({ name, path }) => ({ name: nodeName(name, one.domain), path })),
  );
  const chaincodes = channels
    .flatMap((channel) => channel.chaincodes)
    .flatMap(({ channel, name: chaincode, isNext, services }) =>
      services.map((name) => ({
        name,
        path: ["channels", channel, "chaincodes", chaincode, ...(isNext ? ["next"] : [])],
      })),
    );
  return new Map(
    [...members, ...nodes, ...chaincodes].map(({ name, path }) => [
      name,
      { path: ["fabric", ...path], settings: valueAt(fabric, path) as OverrideSettings },
    ]),
  );
}

function lifetimeOf({ certificates: { duration, renewBefore } }: FabricContext["fabric"]): Lifetime {
  const hourMs = 3_600_000;
  const durationHours = duration / hourMs;
  const byDefault = Math.min(defaultLifetime.renewBeforeHours, Math.floor(durationHours / 3));
  return { durationHours, renewBeforeHours: renewBefore === undefined ? byDefault : renewBefore / hourMs };
}

/** Returns the pairs of servers that connect without host entries: every orderer and peer connects to every orderer. */
function dialsOfOrderers(
  orderers: readonly OrdererMember[],
  peers: readonly PeerMember[],
): NonNullable<NetworkPart["dials"]> {
  return [...orderers, ...peers].flatMap((caller) =>
    orderers.map((orderer) => [caller.server, orderer.server] as const),
  );
}
