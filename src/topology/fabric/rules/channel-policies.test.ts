import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { runRules } from "../../rules/rule.js";
import { channelAccess, channelPolicies } from "./channel-policies.js";

const mychannel = "channels.mychannel";

test.each([
  { text: "ANY Endorsement", right: true },
  { text: "MAJORITY Admins", right: true },
  { text: "OR('Org1MSP.admin')", right: true },
  { text: "ANY Endorsment", right: false },
  { text: "SOME Admins", right: false },
  { text: "OR('Org9MSP.admin')", right: false },
  { text: "OR('Org1MSP.boss')", right: false },
])("the channel policy $text is validated (accepted: $right)", ({ text, right }) => {
  const fabric = fabricWith({ [`fabric.${mychannel}.policies`]: { Endorsement: text } });
  expect(pathsOf(channelPolicies, fabric)).toEqual(right ? [] : [`${mychannel}.policies.Endorsement`]);
});

test.each([
  { resource: "event/Block", policy: "Admins", right: true },
  { resource: "event/Block", policy: "/Channel/Application/Auditors", right: true },
  { resource: "event/Blocks", policy: "Admins", right: false },
  { resource: "event/Block", policy: "Admin", right: false },
])("an ACL that maps $resource to $policy is validated (accepted: $right)", ({ resource, policy, right }) => {
  const fabric = fabricWith({
    [`fabric.${mychannel}.policies`]: { Auditors: "OR('Org1MSP.client')" },
    [`fabric.${mychannel}.acls`]: { [resource]: policy },
  });
  expect(pathsOf(channelAccess, fabric)).toEqual(right ? [] : [`${mychannel}.acls["${resource}"]`]);
});

test.each(["lscc/ChaincodeExists", "lscc/GetInstantiatedChaincodes", "cscc/GetConfigTree"])(
  "the ACL of %s is called obsolete, and no other permission is suggested",
  (resource) => {
    const fabric = fabricWith({ [`fabric.${mychannel}.acls`]: { [resource]: "Readers" } });
    expect(runRules([channelAccess], fabric)).toMatchObject([
      { message: expect.stringContaining("obsolete"), remedy: "remove the key" },
    ]);
  },
);
