import type { OrderingSettings } from "../../../config/fabric/ordering.js";
import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Finding, RuleDescription } from "../../../config/findings.js";
import type { LoadedSettings } from "../../../config/load.js";
import type { NetworkRules } from "../../network-type.js";
import type { Plan } from "../../plan/model/plan.js";
import { type Rule, runRules } from "../../rules/rule.js";
import { genesisSettingsRule, migrationRequiredRule } from "../changes/history/genesis-settings.js";
import { clientCaInChannel, organizationInChannel } from "../changes/history/known-channels.js";
import { fabricChange } from "../changes/history/refusals.js";
import { revocationRules } from "../changes/pki/revocation.js";
import { signerWithoutRotation } from "../changes/pki/signer-keys.js";
import { keyNotRevoked } from "../changes/pki/unnamed-keys.js";
import { stateDatabaseUniform } from "../changes/state-database.js";
import { chaincodeCheck } from "../plan/chaincode/chaincode-port.js";
import { admissionOutage } from "./admission.js";
import { channelRedundancy } from "./availability.js";
import { batchPair, batchPreferred, batchSizes } from "./batch.js";
import { bftFindings, bftRuleGroup, bftVersion } from "./bft.js";
import {
  certificateLifetime,
  clientCaServer,
  fabricCaWithoutPeers,
  manyUsers,
  revokedOrganization,
} from "./certificates.js";
import { chaincodePolicy } from "./chaincode-policy.js";
import {
  chaincodeBuild,
  chaincodeDependencies,
  chaincodeIndex,
  chaincodeMessageSize,
  chaincodeSource,
  chaincodeVariables,
} from "./chaincodes.js";
import { channelName, channelOrganizations, channelPeers } from "./channel-organizations.js";
import { channelAccess, channelPolicies } from "./channel-policies.js";
import { collectionUpdateRules } from "./collection-updates.js";
import { collectionReplicated, collectionShape } from "./collections.js";
import { editionLimit } from "./edition.js";
import { fabricSettingIgnored } from "./ignored.js";
import { imageTag, imageVersion } from "./image-version.js";
import { kafkaFindings, kafkaRuleGroup } from "./kafka/index.js";
import { kafkaUpdateRules } from "./kafka/updates.js";
import {
  certificateName,
  duplicateDomain,
  duplicateMspId,
  externalEndpointTwice,
  hostName,
  nameLength,
  nameReserved,
  organizationTwice,
} from "./names.js";
import { peerServiceDisabled } from "./needed-services.js";
import { bftQuorum, consensusVersion, consenterSurplus, ordererCount, ordererNames } from "./orderers.js";
import { pairedOverrides } from "./paired-settings.js";
import { invitationUsable, partnerRules } from "./partners.js";
import { anchorMissing, anchorUnknown, organizationPeers, stateDatabaseMixed } from "./peers.js";
import { dataDirectoryOnCluster, explicitPortRequired, sharedServer } from "./placement.js";
import { policySatisfiable } from "./policy-satisfiable.js";
import { sourcePrivateFile } from "./private-files.js";
import { raftFindings, raftRuleGroup } from "./raft.js";
import type { FabricStack } from "./stack.js";

const stackRules: readonly Rule<FabricStack>[] = [
  ordererCount,
  bftQuorum,
  consenterSurplus,
  sharedServer,
  explicitPortRequired,
  dataDirectoryOnCluster,
  imageVersion,
  imageTag,
  editionLimit,
  certificateLifetime,
  revokedOrganization,
  clientCaServer,
  manyUsers,
  fabricCaWithoutPeers,
  chaincodeSource,
  chaincodeBuild,
  chaincodeMessageSize,
  chaincodeDependencies,
];

const orderingRules: readonly Rule<OrderingSettings>[] = [batchSizes, batchPreferred, batchPair];

const networkRules: readonly Rule<FabricSettings>[] = [
  consensusVersion,
  organizationPeers,
  anchorUnknown,
  anchorMissing,
  organizationTwice,
  duplicateMspId,
  duplicateDomain,
  nameLength,
  nameReserved,
  hostName,
  channelOrganizations,
  channelPeers,
  channelName,
  channelPolicies,
  channelAccess,
  stateDatabaseMixed,
  chaincodePolicy,
  chaincodeIndex,
  collectionShape,
  collectionReplicated,
  policySatisfiable,
  ...partnerRules,
];

const planRules: readonly Rule<Plan>[] = [
  certificateName,
  externalEndpointTwice,
  ordererNames,
  invitationUsable,
  channelRedundancy,
  pairedOverrides,
];

const stateRules: readonly RuleDescription[] = [
  genesisSettingsRule,
  migrationRequiredRule,
  ...revocationRules,
  fabricChange,
  organizationInChannel,
  clientCaInChannel,
];

/** Rules about a Fabric network. */
export const fabricRules: NetworkRules = {
  groups: [
    { title: "Orderers and images of Fabric", rules: [...stackRules, ...orderingRules] },
    kafkaRuleGroup,
    raftRuleGroup,
    bftRuleGroup,
    { title: "Versions, organisations, channels and chaincodes", rules: networkRules },
    { title: "Planned and running Fabric networks", rules: [...planRules, ...stateRules] },
  ],
  updates: [
    fabricSettingIgnored,
    ...kafkaUpdateRules,
    bftVersion,
    ...collectionUpdateRules,
    admissionOutage,
    stateDatabaseUniform,
    keyNotRevoked,
    signerWithoutRotation,
    sourcePrivateFile,
    chaincodeVariables,
    chaincodeCheck,
    peerServiceDisabled,
  ],
  settings(settings: LoadedSettings): Finding[] {
    const { fabric } = settings;
    if (!fabric) return [];
    const stack = settings as FabricStack;
    return [
      ...runRules(stackRules, stack),
      ...runRules(networkRules, fabric, ["fabric"]),
      ...kafkaFindings(stack),
      ...raftFindings(stack),
      ...bftFindings(stack),
      ...runRules(orderingRules, fabric.ordering, ["fabric", "ordering"]),
    ];
  },
  plan: (plan) => runRules(planRules, plan),
};
