import { valueAt } from "../../../config/errors/issues.js";
import { contentOf, defaultPolicy } from "../../../protocols/fabric/definition.js";
import type { UpdateRule } from "../../rules/rule.js";
import { chaincodeSubject } from "../changes/history/records.js";
import { deployedFabric } from "../state/status.js";

/** A new member counts for the majority at once, but endorses only after it has joined and approved the chaincode. */
export const admissionOutage: UpdateRule = {
  id: "admission-outage",
  severity: "error",
  holds:
    "a committed chaincode must state its `policy` before partners are admitted without whom the default one cannot be satisfied",
  source: "Fabric docs, endorsement-policies.rst: the default needs a majority of the channel's members",
  check({ plan, status, written }, at) {
    const { channels = [], partners = [] } = plan.networks.fabric ?? {};
    return channels.flatMap(({ name, invitation, agreement, chaincodes, partners: listed = [] }) => {
      if (invitation || listed.length === 0 || agreement?.policies.Endorsement !== undefined) return [];
      const deployed = deployedFabric(status);
      const { applied } = deployed.channels.get(name) ?? {};
      const members = [...(applied?.organizations ?? []), ...(applied?.participants?.partners ?? [])];
      const added = partners.filter((one) => listed.includes(one.name) && !members.includes(one.mspId));
      if (members.length > added.length) return [];
      return chaincodes.flatMap((chaincode) => {
        const committed = deployed.chaincodes.get(chaincodeSubject(name, chaincode.name))?.applied;
        const path = ["fabric", "channels", name, "chaincodes", chaincode.name, "policy"];
        if (chaincode.isNext || !committed || contentOf(committed).policy !== defaultPolicy) return [];
        if (valueAt(written, path) !== undefined) return [];
        const newcomers = added.map((one) => one.name).join(", ");
        const present = members.map((mspId) => `'${mspId}.peer'`).join(",");
        return at(path, {
          message: `transactions would fail until ${newcomers} runs this chaincode, because the default policy needs a majority of the members`,
          found: "nothing",
          allowed: "a stated policy",
          remedy: `first deploy \`policy: OutOf(${Math.floor(members.length / 2) + 1},${present})\` with \`sequence: ${committed.sequence + 1}\`, without ${newcomers} in the channel. To accept the outage instead, add \`policy: ${defaultPolicy}\``,
        });
      });
    });
  },
};
