import { common, orderer, peer } from "@hyperledger/fabric-protos";
import { hasSystemChannel } from "../consensus-traits.js";
import { type Batch, batchValues } from "./batch.js";
import { type ConsensusContent, consensusPart } from "./consensus.js";
import { capabilitiesIn, group } from "./group.js";
import { create, type Message } from "./message.js";
import { mspConfig, type PublicOrganization } from "./msp.js";
import { type PartnerOrganization, partnerGroup } from "./partners.js";
import {
  acceptAll,
  collectivePolicies,
  implicitMeta,
  ordererOrganizationPolicies,
  peerOrganizationPolicies,
  policyOf,
} from "./policy/policies.js";

/** Fabric versions whose channels can be created. They differ in their capabilities. */
export type FabricVersion = "2.4" | "2.5" | "3.1";

/** An organisation that runs orderers. */
export interface OrderingOrganization extends PublicOrganization {
  /** `host:port` of its orderers. */
  readonly endpoints: readonly string[];
}

/** The ordering service as a channel's configuration describes it. */
export interface Ordering {
  readonly organizations: readonly OrderingOrganization[];
  readonly consensus: ConsensusContent;
  readonly batch: Batch;
}

/** A channel's policy and ACL overrides, relative to Fabric's sample configuration. */
export interface PolicyOverrides {
  /** Policy expressions by name: `ANY Endorsement`, or a signature policy. */
  readonly policies: Readonly<Record<string, string>>;
  /** Policy names by peer resource. If absent, no ACLs are set. */
  readonly acls?: Readonly<Record<string, string>>;
}

/** The genesis settings of a channel. All of them are public. */
export interface Genesis {
  readonly version: FabricVersion;
  /** The channel's name. On Kafka, this is the system channel, in which the orderers record all other channels. */
  readonly channel: string;
  readonly ordering: Ordering;
  /** The channel's organisations. In a system channel: those that may create channels. */
  readonly organizations: readonly PublicOrganization[];
  /** Organisations of other owners. Default: none. */
  readonly partners?: readonly PartnerOrganization[];
  /** Set if another owner created the channel. Only the listed organisations and consenters then apply. */
  readonly invited?: true;
  /** Policy and ACL overrides. Default: Fabric's sample configuration. */
  readonly agreement?: PolicyOverrides;
}

/** The only consortium of the system channel. */
export const consortiumName = "SampleConsortium";

/** Capabilities by version (Fabric's version matrix). Every node must run at least that version. */
const capabilitiesOf: Record<FabricVersion, { channel: string; orderer: string; application: string }> = {
  "2.4": { channel: "V2_0", orderer: "V2_0", application: "V2_0" },
  "2.5": { channel: "V2_0", orderer: "V2_0", application: "V2_5" },
  "3.1": { channel: "V3_0", orderer: "V2_0", application: "V2_5" },
};

/** All capabilities, oldest first (common/capabilities). */
export const knownCapabilities = {
  channel: ["V1_1", "V1_3", "V1_4_2", "V1_4_3", "V2_0", "V3_0"],
  orderer: ["V1_1", "V1_4_2", "V2_0"],
  application: ["V1_1", "V1_2", "V1_3", "V1_4_2", "V2_0", "V2_5"],
};

/** Returns a configuration's capabilities with which nodes of this version exit, e.g. `application capability V3_0`. */
export function unsupportedCapabilities(root: common.ConfigGroup, version: FabricVersion): string[] {
  const groups = {
    channel: root,
    orderer: root.getGroupsMap().get("Orderer"),
    application: root.getGroupsMap().get("Application"),
  };
  return (["channel", "orderer", "application"] as const).flatMap((level) => {
    const all = knownCapabilities[level];
    const supported = all.slice(0, all.indexOf(capabilitiesOf[version][level]) + 1);
    return capabilitiesIn(groups[level]).flatMap((one) =>
      supported.includes(one) ? [] : `${level} capability ${JSON.stringify(one)}`,
    );
  });
}

/**
 * Builds the configuration of a channel's genesis block, with all elements at version 0.
 * @param kind the channel type. The default is `system` on Kafka and `application` otherwise
 */
export function channelRoot(
  { version, ordering, organizations, partners = [], agreement }: Genesis,
  kind: "system" | "application" = hasSystemChannel(ordering.consensus) ? "system" : "application",
): common.ConfigGroup {
  const Orderer = ordererGroup(version, ordering);
  const members = {
    ...peerOrganizationGroups(organizations),
    ...Object.fromEntries(partners.map((partner) => [partner.mspId, partnerGroup(partner)])),
  };
  const groups =
    kind === "system"
      ? { Orderer, Consortiums: consortiumsGroup(members) }
      : { Orderer, Application: applicationGroup(version, members, agreement) };
  return group({
    values: {
      HashingAlgorithm: create(common.HashingAlgorithm, { name: "SHA256" }),
      // Fabric accepts only this width: a block's data is hashed in one piece.
      BlockDataHashingStructure: create(common.BlockDataHashingStructure, { width: 2 ** 32 - 1 }),
      Capabilities: capabilities(capabilitiesOf[version].channel),
    },
    policies: collectivePolicies(),
    groups,
  });
}

/** Builds a channel's application group. Its organisations are added when the channel is created. */
export function applicationGroup(
  version: FabricVersion,
  organizations: Readonly<Record<string, common.ConfigGroup>>,
  { policies, acls }: PolicyOverrides = { policies: {} },
): common.ConfigGroup {
  return group({
    values: {
      Capabilities: capabilities(capabilitiesOf[version].application),
      ...(acls ? { ACLs: accessControl(acls) } : {}),
    },
    policies: {
      ...collectivePolicies(),
      LifecycleEndorsement: implicitMeta("MAJORITY", "Endorsement"),
      Endorsement: implicitMeta("MAJORITY", "Endorsement"),
      ...Object.fromEntries(Object.entries(policies).map(([name, text]) => [name, policyOf(text)])),
    },
    groups: organizations,
  });
}

function ordererGroup(version: FabricVersion, ordering: Ordering): common.ConfigGroup {
  const consensus = consensusPart(ordering.consensus, ordering.batch);
  return group({
    values: {
      ...batchValues(ordering.batch),
      // Empty: the number of channels is not limited.
      ChannelRestrictions: new orderer.ChannelRestrictions(),
      Capabilities: capabilities(capabilitiesOf[version].orderer),
      ...consensus.values,
    },
    policies: { ...collectivePolicies(), ...consensus.policies },
    groups: Object.fromEntries(
      ordering.organizations.map((organization) => [
        organization.mspId,
        ordererOrganizationGroup(organization, blocksSignedBy[ordering.consensus.type]),
      ]),
    ),
  });
}

/**
 * The roles that may sign blocks. Fabric's samples allow every member of the ordering organisation. That is safe on
 * Kafka, where this organisation has no applications. With other consensus types it may have some, which must not sign.
 */
const blocksSignedBy = {
  kafka: ["member"],
  etcdraft: ["orderer", "admin"],
  BFT: ["orderer", "admin"],
} as const;

function ordererOrganizationGroup(
  organization: OrderingOrganization,
  signedBy: readonly ("member" | "orderer" | "admin")[],
): common.ConfigGroup {
  const addresses = create(common.OrdererAddresses, { addressesList: [...organization.endpoints] });
  return group({
    values: { MSP: mspConfig(organization), Endpoints: addresses },
    policies: ordererOrganizationPolicies(organization.mspId, signedBy),
  });
}

/** Builds the group of the system channel that lists the organisations that may create channels. */
function consortiumsGroup(members: Readonly<Record<string, common.ConfigGroup>>): common.ConfigGroup {
  const modPolicy = "/Channel/Orderer/Admins";
  const consortium = group({
    values: { ChannelCreationPolicy: { message: implicitMeta("ANY", "Admins"), modPolicy } },
    groups: members,
    modPolicy,
  });
  return group({
    policies: { Admins: { policy: acceptAll(), modPolicy } },
    groups: { [consortiumName]: consortium },
    modPolicy,
  });
}

/** Builds the groups of peer organisations, by MSP id. */
function peerOrganizationGroups(
  organizations: readonly PublicOrganization[],
): Record<string, common.ConfigGroup> {
  return Object.fromEntries(
    organizations.map((organization) => [
      organization.mspId,
      group({
        values: { MSP: mspConfig(organization) },
        policies: peerOrganizationPolicies(organization.mspId),
      }),
    ]),
  );
}

function accessControl(acls: Readonly<Record<string, string>>): Message {
  const created = new peer.ACLs();
  for (const [resource, policy] of Object.entries(acls))
    created.getAclsMap().set(resource, create(peer.APIResource, { policyRef: policy }));
  return created;
}

function capabilities(name: string): Message {
  const created = new common.Capabilities();
  created.getCapabilitiesMap().set(name, new common.Capability());
  return created;
}
