import type { FabricSettings } from "../../../config/fabric/schema.js";
import { suggestion } from "../../../config/findings.js";
import { parseImplicitMeta } from "../../../protocols/fabric/blocks/index.js";
import { roles as principalRoles } from "../../../protocols/fabric/blocks/policy/policy-text.js";
import type { Rule } from "../../rules/rule.js";
import { signaturePolicyFindings, signersIn } from "./signature-policy.js";

/** Policies that every organisation of a channel has. */
export const organizationPolicyNames = ["Readers", "Writers", "Admins", "Endorsement"];

/** Policies that every channel has. */
const channelPolicyNames = [...organizationPolicyNames, "LifecycleEndorsement"];

/** Peer resources that channel ACLs control (Fabric source, core/aclmgmt/defaultaclprovider.go). */
const resources = [
  ...["CheckCommitReadiness", "CommitChaincodeDefinition", "QueryChaincodeDefinition"].map(
    (name) => `_lifecycle/${name}`,
  ),
  "_lifecycle/QueryChaincodeDefinitions",
  ...["GetChainInfo", "GetBlockByNumber", "GetBlockByHash", "GetTransactionByID", "GetBlockByTxID"].map(
    (name) => `qscc/${name}`,
  ),
  "cscc/GetConfigBlock",
  "cscc/GetChannelConfig",
  "peer/Propose",
  "peer/ChaincodeToChaincode",
  "event/Block",
  "event/FilteredBlock",
  "gateway/CommitStatus",
  "gateway/ChaincodeEvents",
];

/** Resources of older configtx.yaml files: those of the legacy lifecycle, and two that Fabric 2.5 does not have. */
const obsoleteResource = /^lscc\/|^cscc\/(GetConfigTree|SimulateConfigTreeUpdate)$/;

/** A channel's policies aggregate existing organisation policies, or name roles that can sign. */
export const channelPolicies: Rule<FabricSettings> = {
  id: "channel-policy",
  severity: "error",
  holds: "a channel's policy must aggregate existing organisation policies, or name roles that can sign",
  source: "Fabric docs, policies.rst",
  check(fabric, at) {
    return Object.entries(fabric.channels).flatMap(([name, channel]) =>
      Object.entries(channel.policies).flatMap(([policy, text]) => {
        const path = ["channels", name, "policies", policy];
        const counted = parseImplicitMeta(text);
        if (!counted) {
          const roles = [...new Set([policy === "Admins" ? "admin" : "member", ...principalRoles])];
          return signaturePolicyFindings(text, { ...signersIn(fabric, channel), roles }, path, at);
        }
        if (organizationPolicyNames.includes(counted.subPolicy)) return [];
        return at(path, {
          message: "the policy references a sub-policy that the organisations do not have",
          found: counted.subPolicy,
          allowed: organizationPolicyNames.join(", "),
          remedy:
            suggestion(counted.subPolicy, organizationPolicyNames) ||
            `use a policy such as ${counted.rule} Admins`,
        });
      }),
    );
  },
};

/** ACLs reference known resources and existing policies. */
export const channelAccess: Rule<FabricSettings> = {
  id: "channel-access",
  severity: "error",
  holds: "`acls` must reference known peer resources and existing channel policies",
  source: "Fabric source, core/aclmgmt: an unknown resource is ignored, an unknown policy denies all access",
  check({ channels }, at) {
    return Object.entries(channels).flatMap(([name, { acls = {}, policies }]) => {
      const known = [...new Set([...channelPolicyNames, ...Object.keys(policies)])];
      return Object.entries(acls).flatMap(([resource, policy]) => {
        const path = ["channels", name, "acls", resource];
        if (obsoleteResource.test(resource))
          return at(path, {
            message: "this resource is obsolete, so its ACL would have no effect",
            found: resource,
            allowed: resources.join(", "),
            remedy: "remove the key",
          });
        const unknown = !resources.includes(resource);
        const short = policy.replace(/^\/Channel\/Application\//, "");
        if (!unknown && known.includes(short)) return [];
        const [found, allowed] = unknown ? [resource, resources] : [policy, known];
        return at(path, {
          message: unknown
            ? "not a resource that channel ACLs control"
            : "the channel does not have this policy",
          found,
          allowed: allowed.join(", "),
          remedy: suggestion(found, allowed) || "correct the name, or remove it",
        });
      });
    });
  },
};
