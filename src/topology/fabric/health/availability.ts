/** Derives from a channel's policies which peers its applications need. */

import { isIP } from "node:net";
import {
  parseImplicitMeta,
  parseSignaturePolicy,
} from "../../../protocols/fabric/blocks/policy/policy-text.js";
import { implicitGate, signerInRole } from "../../../protocols/fabric/blocks/policy/satisfied.js";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import { principalsOf, type SignatureTree, sufficientSigners } from "../../../protocols/policy.js";
import type { Status } from "../../../state/status.js";
import type { AvailabilityRules } from "../../network-type.js";
import type { Channel, Requirement } from "../../plan/model/channel.js";
import type { PlannedService } from "../../plan/model/service.js";
import { byName } from "../../plan/names.js";
import { allNamed, indexBy } from "../../plan/services-on.js";
import { sidecarsOf } from "../../plan/sidecars.js";
import { chaincodeSubject } from "../changes/history/records.js";
import { holdersOf, mspIdOfPrincipal } from "../plan/chaincode/collections.js";
import { releaseOutage } from "../plan/chaincode/release.js";
import { listedEndpoints } from "../plan/endpoints.js";
import { kafkaQuorum } from "../plan/ordering/kafka/brokers.js";
import { ordererQuorum } from "../plan/ordering/orderer.js";
import { organizationsIn } from "../plan/organizations.js";
import { foreignMembers, isShared } from "../plan/partners.js";
import type { FabricPlan, PlannedChaincode, PlannedChannel } from "../plan/types.js";
import { type DeployedFabric, deployedFabric } from "../state/status.js";

type Definition = Pick<PlannedChaincode, "name" | "policy" | "collections">;

/** What decides who can endorse in a channel. */
interface Endorsement {
  readonly mspIds: readonly string[];
  readonly peers: readonly { readonly name: string; readonly mspId: string }[];
  /** The channel's own policies, by name. */
  readonly policies: Readonly<Record<string, string>>;
  readonly definitions: readonly Definition[];
  /** The endpoints of the orderers in the deployed configuration. */
  readonly endpoints?: readonly string[];
}

/** What all channels of a network share. */
interface Network {
  readonly fabric: FabricPlan;
  readonly services: readonly PlannedService[];
  readonly orderers: readonly PlannedService[];
  /** The definitions in all channels, by name. */
  readonly chaincodes: ReadonlyMap<string, readonly PlannedChaincode[]>;
}

const inChannel = indexBy(({ spec }: { readonly spec: { readonly channel: string } }) => spec.channel);

export const fabricAvailability: AvailabilityRules = {
  channels({ networks: { fabric }, services }, status) {
    if (!fabric) return [];
    const network = {
      fabric,
      services,
      orderers: services.filter(({ role }) => role === "orderer"),
      chaincodes: Map.groupBy(
        fabric.channels.flatMap(({ chaincodes }) => chaincodes),
        ({ name }) => name,
      ),
    };
    return fabric.channels.flatMap((channel) => {
      const endorsement = asDeployed(channel.name, asPlanned(fabric, channel), status);
      return endorsement ? channelOf(network, channel, endorsement) : [];
    });
  },
  otherOutages(plan, status) {
    const chaincodes = plan.networks.fabric?.channels.flatMap((one) => one.chaincodes) ?? [];
    const channels = fabricAvailability.channels(plan, status);
    const planned = new Set(chaincodes.map(({ channel, name }) => chaincodeSubject(channel, name)));
    const removed = committed(deployedFabric(status).commits).filter(
      ({ channel, chaincode }) => !planned.has(chaincodeSubject(channel, chaincode.name)),
    );
    return [
      ...removed.map(
        ({ channel, chaincode }) =>
          `channel ${channel} is unavailable for chaincode ${chaincode.name}, which is removed`,
      ),
      ...chaincodes.flatMap((one) => releaseOutage(one, channels, plan.services, status)),
    ];
  },
};

/** Checks whether the peers of a channel can find each other. Other owners are assumed to have anchor peers. */
export function hasAnchors(fabric: FabricPlan, channel: PlannedChannel): boolean {
  return isShared(channel) || organizationsIn(fabric, channel).some(({ anchors }) => anchors.length > 0);
}

function asPlanned(fabric: FabricPlan, channel: PlannedChannel): Endorsement {
  const own = organizationsIn(fabric, channel).sort((a, b) => byName(a.name, b.name));
  const joined = new Set(channel.peers);
  return {
    mspIds: [...own, ...foreignMembers(fabric, channel)].map(({ mspId }) => mspId),
    peers: own.flatMap(({ mspId, peers }) =>
      peers.filter((name) => joined.has(name)).map((name) => ({ name, mspId })),
    ),
    policies: channel.agreement?.policies ?? {},
    definitions: channel.chaincodes.filter(({ isNext }) => !isNext),
  };
}

/** Returns the committed definitions, oldest first. */
function committed(commits: Readonly<DeployedFabric["commits"]>) {
  return commits
    .flatMap(({ spec, result }) => (result.waiting ? [] : spec))
    .sort((a, b) => a.chaincode.sequence - b.chaincode.sequence);
}

/**
 * An update restarts peers before it changes channels, so the deployed policies apply to it. Returns the planned ones
 * if the status lacks the channel's actions, as in a restore, and undefined for a channel that is yet to be added.
 */
function asDeployed(channel: string, planned: Endorsement, status: Status): Endorsement | undefined {
  const { configs, smokeTests, commits, startedChannels } = deployedFabric(status);
  const desired = inChannel(configs, channel)[0]?.spec.desired;
  const [tested] = inChannel(smokeTests, channel);
  if (!desired || !tested)
    return smokeTests.length === 0 || startedChannels.includes(channel) ? planned : undefined;
  const joined = tested.spec.organizations.flatMap(({ mspId, peers }) =>
    peers.map(({ name }) => ({ name, mspId })),
  );
  const latest = new Map(
    committed(inChannel(commits, channel)).map(({ chaincode }) => [chaincode.name, chaincode]),
  );
  return {
    mspIds: [...desired.organizations, ...(desired.partners ?? [])].map(({ mspId }) => mspId),
    // A peer of a forgotten server would count as one that runs until the end of the update.
    peers: tested.isForgotten ? planned.peers : joined,
    policies: desired.agreement?.policies ?? {},
    endpoints: desired.ordering.organizations.flatMap(({ endpoints }) => endpoints),
    definitions: planned.definitions.flatMap(({ name }) => latest.get(name) ?? []),
  };
}

function channelOf(network: Network, channel: PlannedChannel, endorsement: Endorsement): Channel {
  const { fabric, services } = network;
  const { name, invitation, addOrderers } = channel;
  const { peers, definitions } = endorsement;
  const serviceOf = (service: string) => allNamed(services, service)[0];
  const signer = (mspId: string) => ({ principals: signerInRole(mspId, "peer").principals });
  const orderers = invitation && !addOrderers ? [] : network.orderers;
  const nodes = peers.flatMap((peer) => {
    const service = serviceOf(peer.name);
    if (!service) return [];
    const sidecars = sidecarsOf(service, services).map((one) => one.name);
    const upstream = upstreamOf(service, channel, endorsement, { fabric, orderers });
    const { CORE_PEER_GOSSIP_ENDPOINT: internal, CORE_PEER_GOSSIP_EXTERNALENDPOINT: external } = service.env;
    const endpoints = internal && external ? { endpoints: { internal, external } } : {};
    return { name: peer.name, ...signer(peer.mspId), sidecars, upstream, ...endpoints };
  });
  const ofChaincodes = definitions.flatMap((definition) => {
    const namesakes = network.chaincodes.get(definition.name) ?? [];
    const own = namesakes.find((one) => one.channel === name);
    const contract = {
      name: definition.name,
      services: Object.fromEntries((own?.services ?? []).map((one) => [serviceOf(one)?.belongsTo, one])),
      addresses: Object.fromEntries((own?.services ?? []).flatMap((one) => addressEntry(serviceOf(one)))),
      namesakes: namesakes
        .filter((one) => one.channel !== name && one.packageId !== own?.packageId)
        .map(({ packageId }) => packageId),
    };
    return requirementsOf(definition, contract, (text) => policyOf(text, endorsement, channel));
  });
  const foreign = foreignMembers(fabric, channel).flatMap((one) => one.peers.map(() => one.mspId));
  const known = new Set([...foreign, ...peers.map(({ mspId }) => mspId)]);
  const named = ofChaincodes.flatMap(({ policy }) => principalsOf(policy).map(mspIdOfPrincipal));
  const external = [
    ...foreign,
    ...new Set(named.filter((mspId) => !known.has(mspId))),
    // A removed peer runs until the end of the update.
    ...peers.flatMap((peer) => (serviceOf(peer.name) ? [] : peer.mspId)),
  ].map(signer);
  const gateway = {
    title: "the need for a gateway peer",
    policy: anyPeerOf(peers.map(({ mspId }) => mspId)),
  };
  return {
    name,
    title: `channel ${name}`,
    nodes,
    external,
    usesDiscovery: hasAnchors(fabric, channel),
    // Brokers keep serving their partitions without ZooKeeper.
    quorums: invitation && !addOrderers ? [] : [kafkaQuorum, ordererQuorum],
    // No application relies on a policy that all peers together cannot satisfy.
    requirements: [...ofChaincodes, gateway].filter(({ policy }) =>
      sufficientSigners([policy], [...nodes, ...external]),
    ),
  };
}

/** Returns a chaincode server's address by its peer. On a cluster it has a name, which a peer's handle cannot dial. */
function addressEntry(service: PlannedService | undefined) {
  const { address: host = "", port = 0 } = service?.ports[0] ?? {};
  return service?.belongsTo && isIP(host) ? [[service.belongsTo, { host, port }] as const] : [];
}

/** Returns the endpoints of the orderers, of which a peer must reach one. */
function upstreamOf(
  peer: PlannedService,
  channel: PlannedChannel,
  { endpoints: deployed = [] }: Endorsement,
  { fabric, orderers }: { readonly fabric: FabricPlan; readonly orderers: readonly PlannedService[] },
): string[] {
  const endpointsOf = (some: readonly PlannedService[]) =>
    listedEndpoints(
      fabric,
      some.map(({ name }) => name),
    );
  const foreign = foreignMembers(fabric, channel).flatMap((one) => one.orderers);
  const local = orderers.filter(({ server }) => server === peer.server);
  // A minority on the peer's own server cannot order, and would hide a fault of that server's links.
  const needsRemote =
    !usesBrokers(fabric.ordering.consensus) && foreign.length === 0 && local.length * 2 < orderers.length;
  const ignored = needsRemote ? endpointsOf(local) : [];
  return [...new Set([...endpointsOf(orderers), ...foreign, ...deployed])].filter(
    (one) => !ignored.includes(one),
  );
}

const anyPeerOf = (mspIds: readonly string[]) => ({
  outOf: 1,
  of: [...new Set(mspIds)].map((one) => `${one}.peer`),
});
const unsatisfiable = anyPeerOf([]);

function requirementsOf(
  { name, policy, collections }: Definition,
  contract: NonNullable<Requirement["contract"]>,
  resolve: (policy: string) => SignatureTree,
): Requirement[] {
  const ofCollections = collections.flatMap(
    ({ requiredPeerCount = 0, endorsementPolicy = {}, ...collection }) => {
      const { members } = holdersOf(resolve(collection.policy), []);
      const subject = `collection ${collection.name} of ${name}`;
      // The gateway sends private data only to the collection's members (internal/pkg/gateway, planFromFirstEndorser).
      const amongMembers = (tree: SignatureTree): SignatureTree => {
        if (typeof tree !== "string") return { ...tree, of: tree.of.map(amongMembers) };
        return members.includes(mspIdOfPrincipal(tree)) ? tree : unsatisfiable;
      };
      const [own = policy] = Object.values<string>(endorsementPolicy);
      const title = `the endorsement policy of ${subject}`;
      // The endorser does not count towards requiredPeerCount.
      const outOf = requiredPeerCount + 1;
      const holders = { outOf, of: members.flatMap((mspId) => Array<string>(outOf).fill(`${mspId}.peer`)) };
      return [
        { title, policy: amongMembers(resolve(own)), contract },
        ...(own === policy ? [] : [{ title, policy: resolve(own), contract }]),
        ...(requiredPeerCount > 0 ? [{ title: `the requiredPeerCount of ${subject}`, policy: holders }] : []),
      ];
    },
  );
  return [
    { title: `the endorsement policy of ${name}`, policy: resolve(policy), contract },
    ...ofCollections,
  ];
}

/** Resolves a signature policy, or the path of a channel policy. */
function policyOf(
  text: string,
  { mspIds, policies }: Endorsement,
  { invitation }: PlannedChannel,
): SignatureTree {
  const name = text.includes("(") ? undefined : text.replace(/^(\/Channel\/)?Application\//, "");
  // An organisation's own policy, such as Org1MSP/Endorsement.
  if (name?.includes("/")) return anyPeerOf(name.split("/", 1));
  if (name !== undefined && invitation)
    return new Map(Object.entries(invitation.policies)).get(name) ?? unsatisfiable;
  const written =
    name === undefined ? text : (new Map(Object.entries(policies)).get(name) ?? "MAJORITY Endorsement");
  const implicit = parseImplicitMeta(written);
  if (implicit) return implicitGate(implicit.rule, anyPeerOf(mspIds).of);
  try {
    return parseSignaturePolicy(written);
  } catch {
    // Validation reports the syntax error.
    return unsatisfiable;
  }
}
