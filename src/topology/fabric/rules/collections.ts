import type { CollectionSettings, FabricSettings } from "../../../config/fabric/schema.js";
import {
  PolicySyntaxError,
  parseSignaturePolicy,
} from "../../../protocols/fabric/blocks/policy/policy-text.js";
import { fabricCollectionDefaults } from "../../../protocols/fabric/definition.js";
import type { SignatureTree } from "../../../protocols/policy.js";
import { allNamed } from "../../plan/services-on.js";
import type { Rule, Violation } from "../../rules/rule.js";
import { everyEligiblePeer, isReadByOthers } from "../plan/chaincode/collection-defaults.js";
import { holdersOf, isOrConcatenation } from "../plan/chaincode/collections.js";
import { everyChaincode } from "./stack.js";

/** Private data collections pass the checks that a peer makes when a definition is approved. */
export const collectionShape: Rule<FabricSettings> = {
  id: "collection",
  severity: "error",
  holds:
    "a chaincode's collections must have unique names and a member policy that is an OR of principals, and satisfy requiredPeerCount <= maxPeerCount",
  source: "Fabric docs, private-data-arch.rst; Fabric source, core/chaincode/lifecycle/scc.go",
  check(fabric, at) {
    return everyChaincode(fabric).flatMap(({ collections, path: base, channel, ...chaincode }) =>
      collections.flatMap((collection, index) => {
        const path = [...base, "collections", index];
        const byDefault = isReadByOthers(fabric, channel, chaincode)
          ? fabricCollectionDefaults.maxPeerCount
          : everyEligiblePeer;
        const { name, requiredPeerCount = 0, maxPeerCount = byDefault } = collection;
        const [first] = allNamed(collections, name);
        const findings = [];
        if (first !== collection)
          findings.push(
            at([...path, "name"], {
              message: "duplicate collection name",
              found: name,
              allowed: "a name that is unique in the chaincode",
              remedy: "rename one of the two; a collection that holds data must keep its name",
            }),
          );
        if (requiredPeerCount > maxPeerCount)
          findings.push(
            at([...path, "requiredPeerCount"], {
              message: "requiredPeerCount is greater than maxPeerCount",
              found: `requiredPeerCount ${requiredPeerCount}, maxPeerCount ${maxPeerCount}`,
              allowed: `requiredPeerCount <= maxPeerCount, which defaults to ${byDefault}`,
              remedy: "lower requiredPeerCount, or raise maxPeerCount",
            }),
          );
        const policy = memberPolicy(collection);
        if (policy && !isOrConcatenation(policy))
          findings.push(
            at([...path, "policy"], {
              message: "a collection's member policy must be an OR of its members",
              found: collection.policy,
              allowed: "OR, or OutOf(1, …)",
              remedy: `use ${anyMember(policy)}. To require several endorsements for writes, set endorsementPolicy`,
            }),
          );
        return findings;
      }),
    );
  },
};

export const collectionReplicated: Rule<FabricSettings> = {
  id: "collection-without-peer",
  severity: "warning",
  holds: "a collection's member policy should name the role peer or member",
  source:
    "Fabric source, gossip/privdata: a peer sends private data only to peers that satisfy the member policy",
  check: (fabric, at) =>
    everyChaincode(fabric).flatMap(({ collections, path }) =>
      collections.flatMap((collection, index) => {
        const violation = withoutPeer(collection);
        return violation ? at([...path, "collections", index, "policy"], violation) : [];
      }),
    ),
};

/** Returns a violation if no peer can satisfy a collection's member policy. */
export function withoutPeer(collection: CollectionSettings): Violation | undefined {
  const policy = memberPolicy(collection);
  if (!policy || !isOrConcatenation(policy)) return undefined;
  const peers = holdersOf(policy, []).members.map((mspId) => ({ mspId }));
  if (holdersOf(policy, peers).replicating.length > 0) return undefined;
  return {
    message: "no peer satisfies this policy, so each value is stored only by the peers that endorsed it",
    found: collection.policy,
    allowed: "a policy with the role peer or member",
    remedy: `use ${anyMember(policy)}`,
  };
}

/** Returns undefined for a syntax error, which the rule `chaincode-policy` reports. */
function memberPolicy({ policy }: CollectionSettings): SignatureTree | undefined {
  try {
    return parseSignaturePolicy(policy);
  } catch (error) {
    if (error instanceof PolicySyntaxError) return undefined;
    throw error;
  }
}

function anyMember(policy: SignatureTree): string {
  const principals = holdersOf(policy, []).members.map((mspId) => `'${mspId}.member'`);
  return `OR(${principals.join(",")})`;
}
