import { common } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { channelConfig } from "../../../../../test/support/protocols/blocks/channel-block.js";
import { genesis } from "../../../../../test/support/protocols/blocks/network.js";
import { configUpdate } from "../changes/update.js";
import { channelRoot } from "../channel-groups.js";
import { configValue, group } from "../group.js";
import { implicitMeta } from "./policies.js";
import { signersOf } from "./signers.js";

/** Returns a channel with two organisations and its orderers. */
function channel(): common.ConfigGroup {
  const root = channelRoot({ ...genesis, organizations: [] }, "system");
  root.getGroupsMap().del("Consortiums");
  const members = channelConfig({ Org1MSP: [], Org5MSP: [] }).getChannelGroup();
  root.getGroupsMap().set("Application", at(members, "Application"));
  return root;
}

function at(root: common.ConfigGroup | undefined, ...path: readonly string[]): common.ConfigGroup {
  const found = path.reduce((above, name) => above?.getGroupsMap().get(name), root);
  if (!found) throw new Error(`no group ${path.join("/")}`);
  return found;
}

const value = (name: string) => configValue(new common.Capabilities(), name);
const organizations = ["Org1MSP.admin", "Org5MSP.admin"];
type Edit = (root: common.ConfigGroup) => unknown;

test.each<{ change: string; before?: Edit; edit: Edit; signers: ReturnType<typeof signersOf> }>([
  {
    change: "anchor peers need their organisation's admin",
    edit: (root) => at(root, "Application", "Org1MSP").getValuesMap().set("AnchorPeers", value("Admins")),
    signers: { "/Channel/Application/Org1MSP/Admins": "Org1MSP.admin" },
  },
  {
    change: "adding an organisation needs a majority of admins",
    edit: (root) => at(root, "Application").getGroupsMap().set("Org6MSP", group({})),
    signers: { "/Channel/Application/Admins": { outOf: 2, of: organizations, implicit: true } },
  },
  {
    change: "removing an organisation needs a majority of admins",
    edit: (root) => at(root, "Application").getGroupsMap().del("Org5MSP"),
    signers: { "/Channel/Application/Admins": { outOf: 2, of: organizations, implicit: true } },
  },
  {
    change: "the batch size and an orderer policy need the orderer admins",
    edit(root) {
      at(root, "Orderer").getValuesMap().set("BatchSize", value("Admins"));
      at(root, "Orderer", "OrdererMSP").getPoliciesMap().del("Writers");
    },
    signers: {
      "/Channel/Orderer/Admins": "OrdererMSP.admin",
      "/Channel/Orderer/OrdererMSP/Admins": "OrdererMSP.admin",
    },
  },
  {
    change: "channel capabilities need application and orderer admins",
    edit: (root) => root.getValuesMap().set("Capabilities", value("Admins")),
    signers: {
      "/Channel/Admins": {
        outOf: 2,
        of: [{ outOf: 2, of: organizations, implicit: true }, "OrdererMSP.admin"],
        implicit: true,
      },
    },
  },
  {
    change: "the current mod_policy governs a change of mod_policy",
    before: (root) => root.getValuesMap().set("Capabilities", value("/Channel/Orderer/Admins")),
    edit: (root) => root.getValuesMap().set("Capabilities", value("Readers")),
    signers: { "/Channel/Orderer/Admins": "OrdererMSP.admin" },
  },
  {
    change: "ANY needs one organisation",
    before: (root) => setAdmins(at(root, "Application"), "ANY"),
    edit: (root) => at(root, "Application").getValuesMap().set("ACLs", value("Admins")),
    signers: { "/Channel/Application/Admins": { outOf: 1, of: organizations, implicit: true } },
  },
  {
    change: "ALL needs no signature from a group without organisations",
    before(root) {
      setAdmins(root, "ALL");
      at(root, "Application").getGroupsMap().clear();
    },
    edit: (root) => root.setModPolicy("Readers"),
    signers: {
      "/Channel/Admins": {
        outOf: 2,
        of: [{ outOf: 0, of: [], implicit: true }, "OrdererMSP.admin"],
        implicit: true,
      },
    },
  },
  {
    change: "a missing policy cannot be satisfied",
    before: (root) => root.getValuesMap().set("Capabilities", value("/Channel/Nowhere/Admins")),
    edit: (root) => root.getValuesMap().set("Capabilities", value("Admins")),
    signers: { "/Channel/Nowhere/Admins": { outOf: 1, of: [] } },
  },
])("$change", ({ before, edit, signers }) => {
  const present = channel();
  before?.(present);
  const desired = present.cloneMessage();
  edit(desired);
  const update = configUpdate("mychannel", present, desired);
  expect(update && signersOf(update, present)).toEqual(signers);
});

function setAdmins(root: common.ConfigGroup, rule: "ANY" | "ALL"): void {
  root.getPoliciesMap().get("Admins")?.setPolicy(implicitMeta(rule, "Admins"));
}
