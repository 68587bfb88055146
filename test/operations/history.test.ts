/** What one server can make a stack believe about a channel. The stack has Org1; partners run the orderers. */

import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { configEnvelope } from "../../src/protocols/fabric/blocks/envelope.js";
import { applyUpdate } from "../../src/protocols/fabric/blocks/history.js";
import {
  configOf,
  configUpdate,
  updateEnvelope,
  verifySuccessor,
} from "../../src/protocols/fabric/blocks/index.js";
import type { OrganizationGroup } from "../../src/protocols/fabric/blocks/partners.js";
import { policyOf } from "../../src/protocols/fabric/blocks/policy/policies.js";
import { type Edit, forged, groupAt } from "../support/protocols/blocks/edits.js";
import { type GroupEdit, inMsp, nestedPolicy, setPolicy } from "../support/protocols/blocks/hostile.js";
import { origin } from "../support/protocols/blocks/network.js";
import { signUpdate } from "../support/protocols/blocks/signed.js";
import { firstBlock, ordererOrg, type org1, partner } from "./support/channels.js";

type Update = readonly [Edit, ...Pick<typeof org1, "admin">[]];

/** Verifies a history of these updates. @returns the unproven MSP IDs, or the error */
function verify(updates: readonly Update[]): string {
  let trusted: Uint8Array = firstBlock("trade");
  let unproven: readonly OrganizationGroup[] = [];
  for (const [edit, ...signers] of updates) {
    const { root, config } = configOf(trusted);
    const to = configOf(trusted).root;
    edit(to);
    const update = configUpdate("trade", root, to) ?? expect.unreachable();
    const envelope = updateEnvelope(
      update,
      signers.map(({ admin }) => signUpdate(update, admin, randomBytes(24))),
    );
    const block = forged(trusted, (content) => {
      content.getConfig()?.setSequence(config.getSequence() + 1);
      content.getConfig()?.setChannelGroup(applyUpdate(root, update));
      content.setLastUpdate(configEnvelope("CONFIG_UPDATE", "trade", origin, envelope));
    });
    try {
      [trusted, unproven] = [block, verifySuccessor(trusted, block, ["Org1MSP"], unproven)];
    } catch (error) {
      return String(error);
    }
  }
  return `unproven: [${unproven.map(({ mspId }) => mspId)}]`;
}

const at =
  (path: string, edit: GroupEdit): Edit =>
  (root) =>
    edit(groupAt(root, path));
const addRoot = inMsp((msp) => msp.addRootCerts(Buffer.from(partner.ca.pem)));
const shared = at("Orderer", setPolicy("Other", policyOf("ANY Readers")));
const unreadable: Update = [
  at("Orderer/OrdererMSP", setPolicy("Admins", nestedPolicy("OrdererMSP", 200))),
  ordererOrg,
];
const forgedRoot: Update = [at("Orderer/OrdererMSP", addRoot)];
const impostor = { admin: { ...partner.admin, mspId: "OrdererMSP" } };
const secondGroup: Edit = (root) => {
  const copy = groupAt(root, "Application/Org1MSP").cloneMessage();
  addRoot(copy);
  groupAt(root, "Orderer").getGroupsMap().set("zz", copy);
};

test.each<[string, Update[], string]>([
  ["an unsigned change of the stack's group", [[at("Application/Org1MSP", addRoot)]], "do not satisfy"],
  ["an unsigned change of a partner's group", [forgedRoot], "unproven: [OrdererMSP]"],
  ["a signature under a forged root", [forgedRoot, [shared, impostor]], "do not satisfy"],
  [
    "a forged policy that needs nobody",
    [[at("Orderer/OrdererMSP", setPolicy("Admins", policyOf("ANY Admins")))], [shared]],
    "do not satisfy",
  ],
  ["a real signature after an unproven change", [forgedRoot, [shared, ordererOrg]], "unproven: [OrdererMSP]"],
  ["an unknown policy and no signature", [unreadable, [shared]], "do not satisfy"],
  ["an unknown policy and its admin's signature", [unreadable, [shared, ordererOrg]], "unproven: []"],
  ["a second version of the stack's MSP", [[secondGroup, ordererOrg]], "two versions of the MSP Org1MSP"],
])("a history with %s gives: $2", (_, updates, outcome) => expect(verify(updates)).toContain(outcome));
