import { common, msp } from "@hyperledger/fabric-protos";
import { sha256 } from "../../../formats/sha256.js";
import { principalsOf } from "../../../policy.js";
import { admins } from "../group.js";
import { create, encode } from "../message.js";
import { pathSegment } from "../msp.js";
import { decode } from "../wire.js";
import { certificateRole } from "./identity.js";
import {
  type PrincipalRole,
  parseImplicitMeta,
  parseSignaturePolicy,
  type Rule,
  roles,
  type SignatureTree,
} from "./policy-text.js";
import { formatPolicy } from "./satisfied.js";

/** Builds an ImplicitMeta policy over the sub-policies of the child groups, e.g. `MAJORITY Admins`. */
export function implicitMeta(rule: Rule, subPolicy: string): common.Policy {
  const value = encode(common.ImplicitMetaPolicy, { rule: common.ImplicitMetaPolicy.Rule[rule], subPolicy });
  return create(common.Policy, { type: common.Policy.PolicyType.IMPLICIT_META, value });
}

/** Builds a signature policy from an expression in Fabric's policy language. @throws Error */
function signedBy(text: string): common.Policy {
  return signaturePolicy(signatureEnvelope(parseSignaturePolicy(text)));
}

/** Builds a policy from an expression: `MAJORITY Admins`, or a signature policy. @throws Error */
export function policyOf(text: string): common.Policy {
  const counted = parseImplicitMeta(text);
  return counted ? implicitMeta(counted.rule, counted.subPolicy) : signedBy(text);
}

/** Builds a policy that requires no signature. Used for the `Consortiums` group, which the orderer admins govern. */
export function acceptAll(): common.Policy {
  return signaturePolicy(signatureEnvelope({ outOf: 0, of: [] }));
}

/** Wraps a signature policy envelope in a policy. */
export function signaturePolicy(envelope: common.SignaturePolicyEnvelope): common.Policy {
  return create(common.Policy, {
    type: common.Policy.PolicyType.SIGNATURE,
    value: envelope.serializeBinary(),
  });
}

const roleNumbers: Record<PrincipalRole, 0 | 1 | 2 | 3 | 4> = {
  member: msp.MSPRole.MSPRoleType.MEMBER,
  admin: msp.MSPRole.MSPRoleType.ADMIN,
  client: msp.MSPRole.MSPRoleType.CLIENT,
  peer: msp.MSPRole.MSPRoleType.PEER,
  orderer: msp.MSPRole.MSPRoleType.ORDERER,
};

/** Encodes a tree as Fabric stores it. Principals are numbered as in Fabric's parser: inner gates first. */
export function signatureEnvelope(tree: SignatureTree): common.SignaturePolicyEnvelope {
  const identitiesList: msp.MSPPrincipal[] = [];
  const rule = (node: SignatureTree): common.SignaturePolicy => {
    if (typeof node === "string") {
      identitiesList.push(principal(node));
      return create(common.SignaturePolicy, { signedBy: identitiesList.length - 1 });
    }
    const inner = node.of.map((part) => (typeof part === "string" ? undefined : rule(part)));
    const rulesList = node.of.map((part, index) => inner[index] ?? rule(part));
    const nOutOf = create(common.SignaturePolicy.NOutOf, { n: node.outOf, rulesList });
    return create(common.SignaturePolicy, { nOutOf });
  };
  return create(common.SignaturePolicyEnvelope, { rule: rule(tree), identitiesList });
}

function principal(text: string): msp.MSPPrincipal {
  const dot = text.lastIndexOf(".");
  const role = roleNumbers[text.slice(dot + 1) as PrincipalRole];
  return create(msp.MSPPrincipal, {
    principalClassification: msp.MSPPrincipal.Classification.ROLE,
    principal: encode(msp.MSPRole, { mspIdentifier: text.slice(0, dot), role }),
  });
}

/** Returns `MSP.role`, or `MSP.key:FINGERPRINT` for a single identity. No signer matches other kinds of principal. */
function principalName(principal: msp.MSPPrincipal, onUnknown?: () => void): string {
  const bytes = principal.getPrincipal_asU8();
  switch (principal.getPrincipalClassification()) {
    case msp.MSPPrincipal.Classification.ROLE: {
      const role = decode.role(bytes, onUnknown);
      return `${pathSegment(role.getMspIdentifier())}.${roles[role.getRole()]}`;
    }
    case msp.MSPPrincipal.Classification.IDENTITY: {
      const identity = decode.identity(bytes, onUnknown);
      return `${pathSegment(identity.getMspid())}.${certificateRole(identity.getIdBytes_asU8())}`;
    }
    default:
      return `principal:${sha256(bytes).slice(0, 32)}`;
  }
}

/** Limits the time to evaluate a policy. One that names 100 certificates has about 90 kB. */
const maxPolicyBytes = 128 * 1024;

/** Estimates the length of a policy as JSON. A stored policy can refer to a long principal any number of times. */
export const expandedSize = (tree: SignatureTree): number =>
  typeof tree === "string" ? tree.length + 3 : tree.of.reduce((sum, one) => sum + expandedSize(one), 20);

/** Decodes a stored policy. Returns undefined if it cannot be evaluated here, for example because it names an OU. */
export function readStoredPolicy(
  policy: common.Policy | undefined,
  onUnknown?: () => void,
): { readonly rule: Rule; readonly subPolicy: string } | { readonly tree: SignatureTree } | undefined {
  const bytes = policy?.getValue_asU8();
  if (!bytes || bytes.length > maxPolicyBytes) return undefined;
  try {
    if (policy?.getType() === common.Policy.PolicyType.SIGNATURE) {
      const tree = readSignatureEnvelope(decode.signaturePolicy(bytes, onUnknown), onUnknown);
      if (expandedSize(tree) > maxPolicyBytes) return undefined;
      // Such a principal may consume a signature that a later rule needs.
      return principalsOf(tree).some((one) => one.startsWith("principal:")) ? undefined : { tree };
    }
    if (policy?.getType() !== common.Policy.PolicyType.IMPLICIT_META) return undefined;
    const meta = decode.implicitPolicy(bytes, onUnknown);
    const rule = (["ANY", "ALL", "MAJORITY"] as const)[meta.getRule()];
    return rule && { rule, subPolicy: meta.getSubPolicy() };
  } catch {
    return undefined;
  }
}

/** Formats a stored policy, e.g. `MAJORITY Admins` or `1 of (Org1MSP.admin)`. */
export function policyText(policy: common.Policy | undefined): string {
  const stored = readStoredPolicy(policy);
  if (!stored) return "invalid";
  if ("rule" in stored) return `${stored.rule} ${stored.subPolicy}`;
  const { tree } = stored;
  // Sort the identities, because BFT lists its consenters in the order in which they joined.
  const identities = typeof tree !== "string" && tree.of.every((one) => String(one).includes(".key:"));
  // Only the key is shown, so that a renewal changes no setting.
  return formatPolicy(identities ? { ...tree, of: [...tree.of].sort() } : tree).replace(/#\w+/g, "");
}

/** Decodes the tree of a stored policy, regardless of how its principals are numbered. */
export function readSignatureEnvelope(
  envelope: common.SignaturePolicyEnvelope,
  onUnknown?: () => void,
): SignatureTree {
  const names = envelope.getIdentitiesList().map((one) => principalName(one, onUnknown));
  const read = (rule: common.SignaturePolicy): SignatureTree => {
    const gate = rule.getNOutOf();
    if (gate) return { outOf: gate.getN(), of: gate.getRulesList().map(read) };
    return names[rule.getSignedBy()] ?? "?";
  };
  const rule = envelope.getRule();
  if (!rule) throw new Error("the policy has no rule");
  return read(rule);
}

/** Returns a peer organisation's policies, which are based on NodeOU roles and the same in every group. */
export function peerOrganizationPolicies(mspId: string): Record<string, common.Policy> {
  return {
    Readers: signedBy(`OR('${mspId}.admin', '${mspId}.peer', '${mspId}.client')`),
    Writers: signedBy(`OR('${mspId}.admin', '${mspId}.client')`),
    [admins]: signedBy(`OR('${mspId}.admin')`),
    Endorsement: signedBy(`OR('${mspId}.peer')`),
  };
}

/**
 * Returns an ordering organisation's policies.
 * @param blocksSignedBy roles of the organisation whose signature makes a block valid
 */
export function ordererOrganizationPolicies(
  mspId: string,
  blocksSignedBy: readonly PrincipalRole[],
): Record<string, common.Policy> {
  return {
    Readers: signedBy(`OR('${mspId}.member')`),
    Writers: signedBy(`OR(${blocksSignedBy.map((role) => `'${mspId}.${role}'`).join(", ")})`),
    [admins]: signedBy(`OR('${mspId}.admin')`),
  };
}

/** Returns a group's Readers, Writers and Admins policies, which delegate to its child groups. */
export function collectivePolicies(): Record<string, common.Policy> {
  return {
    Readers: implicitMeta("ANY", "Readers"),
    Writers: implicitMeta("ANY", "Writers"),
    [admins]: implicitMeta("MAJORITY", admins),
  };
}
