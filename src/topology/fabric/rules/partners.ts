import type { FabricSettings } from "../../../config/fabric/schema.js";
import { hasRaftLog } from "../../../protocols/fabric/consensus-traits.js";
import { compareVersions } from "../../../protocols/formats/version.js";
import type { Plan } from "../../plan/model/plan.js";
import type { Rule } from "../../rules/rule.js";
import { everyOrderer, everyOrganization } from "../plan/organizations.js";
import { hasFabric } from "../plan/types.js";
import { everyChaincode, hasOtherOwners } from "./stack.js";

const partnerName: Rule<FabricSettings> = {
  id: "partner-name",
  severity: "error",
  holds: "a partner must not have the name of one of the stack's organisations",
  source: "project rule: channels list both by name",
  check: (fabric, at) =>
    everyOrganization(fabric)
      .filter(({ name }) => Object.hasOwn(fabric.partners, name))
      .map(({ name }) =>
        at(["partners", name], {
          message: "an organisation of the stack has this name",
          found: name,
          allowed: "another name",
          remedy: "rename the partner",
        }),
      ),
};

const channelOwner: Rule<FabricSettings> = {
  id: "channel-owner",
  severity: "error",
  holds:
    "a channel must have an organisation of the stack. With `invitation`, it must have no partners, `policies` or `acls`",
  source: "project rule: only the stack that created a channel proposes its members and policies",
  check({ channels, partners }, at) {
    return Object.entries(channels).flatMap(([name, { organizations, invitation, policies, acls }]) => {
      const foreign = organizations.filter((one) => Object.hasOwn(partners, one));
      if (foreign.length === organizations.length || (invitation !== undefined && foreign.length > 0))
        return at(["channels", name, "organizations"], {
          message:
            invitation === undefined
              ? "the stack has no member of this channel"
              : "another owner admits this channel's members",
          found: foreign.join(", "),
          allowed:
            invitation === undefined
              ? "at least one of the stack's organisations"
              : "only the stack's organisations",
          remedy:
            invitation === undefined
              ? "add an organisation that has a peer"
              : "remove the partners from this list",
        });
      const set = [...(Object.keys(policies).length > 0 ? ["policies"] : []), ...(acls ? ["acls"] : [])];
      return (invitation === undefined ? [] : set).map((key) =>
        at(["channels", name, key], {
          message: "another owner manages this setting",
          found: key,
          allowed: "nothing, in a channel with `invitation`",
          remedy: "remove the key, and ask the channel's creator to propose the change",
        }),
      );
    });
  },
};

const addedOrderers: Rule<FabricSettings> = {
  id: "added-orderers",
  severity: "error",
  holds: "`addOrderers` needs `invitation`, and Raft orderers in the stack",
  source: "project rule: orderers of several owners are supported only on Raft",
  check(fabric, at) {
    const hasOrderers = hasRaftLog(fabric.ordering) && everyOrderer(fabric).length > 0;
    return Object.entries(fabric.channels)
      .filter(([, { addOrderers, invitation }]) => addOrderers && (invitation === undefined || !hasOrderers))
      .map(([name]) =>
        at(["channels", name, "addOrderers"], {
          message: hasOrderers
            ? "the stack's orderers serve its own channels anyway"
            : "the stack has no Raft orderer",
          found: "true",
          allowed: "true only with `invitation` and Raft orderers",
          remedy: hasOrderers ? "remove the key" : "add `orderers` to an organisation, or remove the key",
        }),
      );
  },
};

const sharedSequence: Rule<FabricSettings> = {
  id: "shared-sequence",
  severity: "error",
  holds:
    "a chaincode in a channel with other owners must state its `sequence`. `next` is allowed only there, with the following sequence",
  source:
    "project rule: with derived sequences, each stack would replace the other's definition with its own",
  check(fabric, at) {
    return everyChaincode(fabric).flatMap(({ channel, sequence, next, path }) => {
      const isShared = hasOtherOwners(fabric, channel);
      if (isShared && sequence === undefined)
        return at([...path, "sequence"], {
          message: "all owners must approve the same sequence",
          found: "nothing",
          allowed: "1 or more",
          remedy:
            "set it to 1 for a new chaincode, or to the sequence that npx consortium chaincode list shows",
        });
      // Otherwise a partner's name may be misspelt, which another rule reports.
      const own = [...new Set(channel.organizations)].filter((one) =>
        Object.hasOwn(fabric.organizations, one),
      );
      if (next && !isShared && own.length === channel.organizations.length)
        return at([...path, "next"], {
          message: "no other owner has to approve an upgrade in this channel",
          found: "next",
          allowed: "`next` only in a channel with partners or `invitation`",
          remedy: "replace the chaincode's settings with those of `next`",
        });
      if (!next?.sequence || next.sequence === (sequence ?? 0) + 1) return [];
      return at([...path, "next", "sequence"], {
        message: "not the sequence that follows the current definition",
        found: String(next.sequence),
        allowed: String((sequence ?? 0) + 1),
        remedy: "correct it",
      });
    });
  },
};

/** Rules about the settings for other owners. */
export const partnerRules: readonly Rule<FabricSettings>[] = [
  partnerName,
  channelOwner,
  addedOrderers,
  sharedSequence,
];

/** The stack's nodes can serve the channel of an invitation. */
export const invitationUsable: Rule<Plan> = {
  id: "invitation",
  severity: "error",
  holds:
    "the channel of an invitation must have the listed organisations, capabilities that the stack's Fabric version has, and Raft if orderers are added",
  source: "Fabric docs, capabilities_concept.md: a node exits if it lacks a channel's capability",
  check(plan, at) {
    if (!hasFabric(plan)) return [];
    const { version, channels, organizations } = plan.networks.fabric;
    return channels.flatMap(({ name, invitation, organizations: listed, addOrderers }) => {
      if (!invitation) return [];
      const path = ["fabric", "channels", name];
      const members = invitation.members.map(({ mspId }) => mspId);
      const absent = organizations.find((one) => listed.includes(one.name) && !members.includes(one.mspId));
      if (absent)
        return at([...path, "organizations"], {
          message: "the organisation is not a member according to the invitation",
          found: absent.mspId,
          allowed: members.join(", "),
          remedy: "have it admitted, and run npx consortium channel accept with a new invitation",
        });
      const later = invitation.capabilities.find(
        (one) => compareVersions(one.slice(1).replaceAll("_", "."), version) > 0,
      );
      if (later)
        return at(["fabric", "version"], {
          message: `channel ${name} has the capability ${later}, so the peers would exit`,
          found: version,
          allowed: "a version with this capability",
          remedy: "raise the version, and run pulumi up before you add the channel",
        });
      if (!addOrderers || hasRaftLog({ type: invitation.consensus })) return [];
      return at([...path, "addOrderers"], {
        message: "orderers of several owners are supported only on Raft",
        found: invitation.consensus,
        allowed: "etcdraft",
        remedy: "remove the key",
      });
    });
  },
};
