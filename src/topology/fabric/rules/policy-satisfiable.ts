import type { ChannelSettings, CollectionSettings, FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { applicationGroup } from "../../../protocols/fabric/blocks/channel-groups.js";
import {
  group,
  isSatisfied,
  parseSignaturePolicy,
  policyAt,
  type SignatureTree,
  type Signer,
  signerInRole,
} from "../../../protocols/fabric/blocks/index.js";
import { peerOrganizationPolicies } from "../../../protocols/fabric/blocks/policy/policies.js";
import { sufficientSigners } from "../../../protocols/policy.js";
import { type Rule, runRules, type Violation } from "../../rules/rule.js";
import { holdersOf } from "../plan/chaincode/collections.js";
import { chaincodePolicy } from "./chaincode-policy.js";
import { channelOrganizations, channelPeers } from "./channel-organizations.js";
import { channelAccess, channelPolicies } from "./channel-policies.js";
import { collectionShape } from "./collections.js";
import { hasOtherOwners, mspIdOf } from "./stack.js";

/** Rules that would report the same problems as this rule. */
const prerequisites = [
  channelOrganizations,
  channelPeers,
  channelPolicies,
  channelAccess,
  chaincodePolicy,
  collectionShape,
];

/** Fabric accepts unsatisfiable policies. An unsatisfiable `Admins` policy can never be corrected. */
export const policySatisfiable: Rule<FabricSettings> = {
  id: "policy-satisfiable",
  severity: "error",
  holds:
    "every policy, ACL and `requiredPeerCount` of a channel must be satisfiable by the existing admins, peers and users",
  source: "Fabric source, common/cauthdsl: a signature counts once; a request carries one signature",
  check(fabric, at) {
    return Object.entries(fabric.channels).flatMap(([name, channel]) => {
      const alone = { ...fabric, channels: { [name]: channel } };
      // The identities of other owners are unknown. An update checks the policies against the channel's MSPs.
      if (hasOtherOwners(fabric, channel) || runRules(prerequisites, alone).length > 0) return [];
      const members = membersOf(fabric, channel);
      if (members.firstPeers.length < members.admins.length) return [];
      return problemsOf(channel, members).map(({ path, ...finding }) =>
        at(["channels", name, ...path], finding),
      );
    });
  },
};

type Member = ReturnType<typeof signerInRole>;

/** The identities in a channel. */
type Members = Readonly<Record<"admins" | "peers" | "firstPeers" | "users", readonly Member[]>>;

function membersOf(fabric: FabricSettings, channel: ChannelSettings): Members {
  const each = (role: string, names: (organization: string) => readonly string[]) =>
    [...channel.organizations]
      .sort()
      .flatMap((one) => names(one).map(() => signerInRole(mspIdOf(fabric, one), role)));
  const joined = (one: string) => channel.peers[one] ?? Object.keys(fabric.organizations[one]?.peers ?? {});
  return {
    admins: each("admin", () => ["Admin"]),
    peers: each("peer", joined),
    firstPeers: each("peer", (one) => joined(one).slice(0, 1)),
    users: each("client", (one) => fabric.organizations[one]?.users.map(({ name }) => name) ?? []),
  };
}

/** The signers that must satisfy a policy: some of them together, each of them alone, or one of them alone. */
interface Requirement {
  readonly how: "together" | "each" | "one";
  readonly signers: readonly Member[];
  /** The consequence if they cannot. */
  readonly message: string;
}

function channelRequirement(policy: string, { admins, peers, firstPeers, users }: Members): Requirement {
  switch (policy) {
    case "Admins":
      return {
        how: "together",
        signers: admins,
        message: "the admins cannot satisfy this policy, so the channel could never be changed again",
      };
    case "Readers":
      return {
        how: "each",
        signers: [...admins, ...peers],
        message: "this policy would prevent an admin or a peer from reading the channel",
      };
    case "Writers":
      return {
        how: "each",
        signers: admins,
        message: "this policy would prevent an admin from setting anchor peers or approving a chaincode",
      };
    case "Endorsement":
      return {
        how: "together",
        signers: peers,
        message: "the peers in the channel cannot satisfy this policy",
      };
    case "LifecycleEndorsement":
      return {
        how: "together",
        signers: firstPeers,
        message:
          "one endorsement per organisation cannot satisfy this policy, so no chaincode could be committed",
      };
    default:
      return {
        how: "together",
        signers: [...users, ...peers, ...admins],
        message: "the identities in the channel cannot satisfy this policy",
      };
  }
}

/** The ACL resources that `pulumi up` calls as every organisation's admin, and as only the first one's admin. */
const calledByAll = [
  "_lifecycle/QueryChaincodeDefinition",
  "qscc/GetChainInfo",
  "qscc/GetBlockByNumber",
  "gateway/CommitStatus",
];
const calledByFirst = ["_lifecycle/CheckCommitReadiness", "_lifecycle/CommitChaincodeDefinition"];

function aclRequirement(
  resource: string,
  { chaincodes }: ChannelSettings,
  { admins, peers, users }: Members,
): Requirement {
  const message = "pulumi up calls this resource as an admin, and this policy would deny the call";
  const invoked =
    resource === "peer/Propose" && Object.values(chaincodes).some(({ init, check }) => init ?? check);
  if (calledByAll.includes(resource)) return { how: "each", signers: admins, message };
  if (invoked || calledByFirst.includes(resource))
    return { how: "each", signers: admins.slice(0, 1), message };
  return {
    how: "one",
    signers: [...admins, ...peers, ...users],
    message: "a request has one signature, and no single identity satisfies this policy",
  };
}

interface Problem extends Violation {
  readonly path: Path;
}

function problemsOf(channel: ChannelSettings, members: Members): Problem[] {
  const { policies, acls = {}, chaincodes } = channel;
  const organizations = members.admins.map(({ mspId }) => [
    mspId,
    group({ policies: peerOrganizationPolicies(mspId) }),
  ]);
  const root = attempt(() =>
    group({
      groups: { Application: applicationGroup("2.5", Object.fromEntries(organizations), { policies }) },
    }),
  );
  if (!root) return [];
  const named = (name: string) =>
    policyAt(root, name.startsWith("/") ? name : `/Channel/Application/${name}`);
  const own = Object.entries(policies).flatMap(([name, text]) =>
    unmet(["policies", name], text, named(name), channelRequirement(name, members)),
  );
  // Stop at errors in the channel's own policies, because ACLs and chaincodes may refer to them.
  if (own.length > 0) return own;
  const endorsed = (path: Path, text: string) => {
    const policy = /[('"]/.test(text) ? attempt(() => parseSignaturePolicy(text)) : named(text);
    return policy ? unmet(path, text, policy, channelRequirement("Endorsement", members)) : [];
  };
  return [
    ...Object.entries(acls).flatMap(([resource, name]) =>
      unmet(["acls", resource], name, named(name), aclRequirement(resource, channel, members)),
    ),
    ...Object.entries(chaincodes).flatMap(([name, { policy, collections }]) => [
      ...endorsed(["chaincodes", name, "policy"], policy),
      ...collections.flatMap((collection, index) => {
        const path = ["chaincodes", name, "collections", index];
        return [
          ...Object.entries(collection.endorsementPolicy ?? {}).flatMap(([key, text]) =>
            endorsed([...path, "endorsementPolicy", key], text.replace(/^Application\//, "")),
          ),
          ...tooFewPeers([...path, "requiredPeerCount"], collection, members.peers),
        ];
      }),
    ]),
  ];
}

function unmet(
  path: Path,
  found: string,
  policy: SignatureTree,
  { how, signers, message }: Requirement,
): Problem[] {
  const alone = (signer: Signer) => isSatisfied(policy, [signer]);
  if (
    how === "together"
      ? sufficientSigners([policy], signers)
      : signers[how === "each" ? "every" : "some"](alone)
  )
    return [];
  const all = signers.map(({ principals }) => principals.at(-1));
  const distinct = [...new Set(all)];
  const counted = distinct.map((one) => `${all.filter((other) => other === one).length} × ${one}`);
  const byName = path[0] === "acls" || path.at(-1) === "channelConfigPolicy";
  // An application that satisfies the user's policy must keep its access.
  const keeps = how === "each" && !byName && attempt(() => parseSignaturePolicy(found)) !== undefined;
  const added = keeps ? signers.filter((one) => !alone(one)) : signers;
  const principals = new Set(added.map(({ principals }) => `'${principals.at(-1)}'`));
  const example = `OR(${[...(keeps ? [found] : []), ...principals].join(",")})`;
  return [
    {
      path,
      message,
      found,
      allowed:
        how === "together"
          ? `a policy that these identities can satisfy together: ${counted.join(", ")}`
          : `a policy that ${how} of these identities can satisfy alone: ${distinct.join(", ")}`,
      remedy: `${byName ? "reference" : "use"} a policy such as ${example}`,
    },
  ];
}

function tooFewPeers(
  path: Path,
  { policy, requiredPeerCount = 0 }: CollectionSettings,
  peers: readonly Member[],
): Problem[] {
  const tree = attempt(() => parseSignaturePolicy(policy));
  if (!tree) return [];
  const others = Math.max(0, holdersOf(tree, peers).replicating.length - 1);
  if (requiredPeerCount <= others) return [];
  return [
    {
      path,
      message: "the collection has too few peers, so none of them could endorse a write",
      found: String(requiredPeerCount),
      allowed: `at most ${others}, the number of the collection's peers in the channel other than the endorser`,
      remedy: `set requiredPeerCount to ${others}, or add a peer to an organisation of the collection`,
    },
  ];
}

/** Syntax errors in policies and MSP ids are reported by other rules. */
function attempt<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
