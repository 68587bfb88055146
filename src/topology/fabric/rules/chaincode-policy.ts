import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { parseImplicitMeta } from "../../../protocols/fabric/blocks/policy/policy-text.js";
import type { Rule } from "../../rules/rule.js";
import { organizationPolicyNames } from "./channel-policies.js";
import { signaturePolicyFindings, signersIn } from "./signature-policy.js";
import { everyChaincode } from "./stack.js";

/** Roles that a peer's certificate can have: with NodeOUs a peer is never a client or an administrator. */
const endorsing = ["peer", "member"];

/** Default channel policies that a chaincode may reference by path, in addition to the configured ones. */
const defaultEndorsementPolicies = ["Endorsement", "LifecycleEndorsement"];

/** Roles that a private data collection may name: an organisation's clients may read it too. */
const reading = ["peer", "member", "client", "admin"];

/** An endorsement policy must name organisations of its channel and roles that their peers have. */
export const chaincodePolicy: Rule<FabricSettings> = {
  id: "chaincode-policy",
  severity: "error",
  holds:
    "endorsement and collection policies must name only organisations of the channel, and only roles that can sign",
  source: "Fabric source, msp/mspimpl.go: roles are determined only by NodeOUs",
  check(fabric, at) {
    return everyChaincode(fabric).flatMap(({ channel, policy, collections, path }) => {
      const signers = signersIn(fabric, channel);
      const validate = (text: string, roles: readonly string[], ...keys: Path) =>
        signaturePolicyFindings(text, { ...signers, roles }, [...path, ...keys], at);
      const named = [...defaultEndorsementPolicies, ...Object.keys(channel.policies)].map(
        (name) => `/Channel/Application/${name}`,
      );
      const validateOwn = () => {
        if (named.includes(policy) || (channel.invitation !== undefined && policy.startsWith("/Channel/")))
          return [];
        const [, mspId = "", name = ""] = /^\/Channel\/Application\/([^/]+)\/(\w+)$/.exec(policy) ?? [];
        const isMember = signers.validated !== "all" || signers.mspIds.includes(mspId);
        if (isMember && organizationPolicyNames.includes(name)) return [];
        if (!parseImplicitMeta(policy) && !/^(\/|[\w/]+$)/.test(policy))
          return validate(policy, endorsing, "policy");
        const rule = channel.policies.Endorsement ?? "MAJORITY Endorsement";
        const ofMembers = signers.mspIds.map((one) => `/Channel/Application/${one}/Endorsement`);
        return [
          at([...path, "policy"], {
            message: "not a signature policy or the path of a channel policy",
            found: policy,
            allowed: `AND, OR and OutOf over 'MSP.role', or ${[...new Set([...named, ...ofMembers])].join(", ")}`,
            remedy: `use a value such as "${named[0]}", which is ${rule} in this channel`,
          }),
        ];
      };
      return [
        ...validateOwn(),
        ...collections.flatMap(({ policy: members, endorsementPolicy: writers }, index) => {
          const base = ["collections", index];
          return [
            ...validate(members, reading, ...base, "policy"),
            ...(writers && "signaturePolicy" in writers
              ? validate(writers.signaturePolicy, endorsing, ...base, "endorsementPolicy", "signaturePolicy")
              : []),
          ];
        }),
      ];
    });
  },
};
