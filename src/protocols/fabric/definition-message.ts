import { peer } from "@hyperledger/fabric-protos";
import type { CollectionSettings } from "../../config/fabric/schema.js";
import { readSignatureEnvelope, signatureEnvelope } from "./blocks/policy/policies.js";
import {
  type DefinedChaincode,
  type Definition,
  defaultPolicy,
  initRequired,
  type NormalPolicy,
  normalCollection,
  readPolicy,
} from "./definition.js";

/** The fields shared by Fabric's chaincode definition messages. */
interface DefinitionMessage {
  setSequence(value: number): void;
  setName(value: string): void;
  setVersion(value: string): void;
  setValidationParameter(value: Uint8Array): void;
  setCollections(value?: peer.CollectionConfigPackage): void;
  setInitRequired(value: boolean): void;
}

/**
 * Writes a definition into a message with the same encoding as `peer lifecycle chaincode`, because Fabric compares
 * approvals byte by byte.
 */
export function writeDefinition<T extends DefinitionMessage>(message: T, chaincode: DefinedChaincode): T {
  message.setSequence(chaincode.sequence);
  message.setName(chaincode.name);
  message.setVersion(chaincode.version);
  message.setValidationParameter(policyOf(readPolicy(chaincode.policy)).serializeBinary());
  message.setInitRequired(initRequired(chaincode));
  if (chaincode.collections.length > 0) {
    const collections = new peer.CollectionConfigPackage();
    collections.setConfigList(chaincode.collections.map((one) => collectionOf(one)));
    message.setCollections(collections);
  }
  return message;
}

function collectionOf(written: CollectionSettings): peer.CollectionConfig {
  const collection = normalCollection(written);
  const members = new peer.CollectionPolicyConfig();
  members.setSignaturePolicy(signatureEnvelope(collection.policy));
  const created = new peer.StaticCollectionConfig();
  created.setName(collection.name);
  created.setMemberOrgsPolicy(members);
  created.setRequiredPeerCount(collection.requiredPeerCount);
  created.setMaximumPeerCount(collection.maxPeerCount);
  created.setBlockToLive(collection.blockToLive);
  created.setMemberOnlyRead(collection.memberOnlyRead);
  created.setMemberOnlyWrite(collection.memberOnlyWrite);
  if (collection.endorsementPolicy) created.setEndorsementPolicy(policyOf(collection.endorsementPolicy));
  const config = new peer.CollectionConfig();
  config.setStaticCollectionConfig(created);
  return config;
}

function policyOf(desired: NormalPolicy): peer.ApplicationPolicy {
  const policy = new peer.ApplicationPolicy();
  if (typeof desired === "object" && "channel" in desired)
    policy.setChannelConfigPolicyReference(desired.channel);
  else policy.setSignaturePolicy(signatureEnvelope(desired));
  return policy;
}

/** Normalises a definition returned by a peer. */
export function readDefinition(
  given:
    | peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs
    | peer.lifecycle.QueryChaincodeDefinitionResult
    | peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition
    | peer.lifecycle.QueryApprovedChaincodeDefinitionResult,
): Definition {
  const parameter = given.getValidationParameter_asU8();
  return {
    sequence: given.getSequence(),
    content: JSON.stringify({
      version: given.getVersion(),
      initRequired: given.getInitRequired(),
      policy:
        parameter.length === 0
          ? { channel: defaultPolicy }
          : normal(peer.ApplicationPolicy.deserializeBinary(parameter)),
      collections: (given.getCollections()?.getConfigList() ?? []).map(readCollection),
    }),
  };
}

function normal(policy: peer.ApplicationPolicy): NormalPolicy {
  const signature = policy.getSignaturePolicy();
  return signature ? readSignatureEnvelope(signature) : { channel: policy.getChannelConfigPolicyReference() };
}

function readCollection(config: peer.CollectionConfig) {
  const found = config.getStaticCollectionConfig() ?? new peer.StaticCollectionConfig();
  const members = found.getMemberOrgsPolicy()?.getSignaturePolicy();
  const endorsement = found.getEndorsementPolicy();
  return {
    name: found.getName(),
    policy: members && readSignatureEnvelope(members),
    requiredPeerCount: found.getRequiredPeerCount(),
    maxPeerCount: found.getMaximumPeerCount(),
    blockToLive: found.getBlockToLive(),
    memberOnlyRead: found.getMemberOnlyRead(),
    memberOnlyWrite: found.getMemberOnlyWrite(),
    endorsementPolicy: endorsement ? normal(endorsement) : null,
  };
}
