import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { runRules } from "../../rules/rule.js";
import { policySatisfiable } from "./policy-satisfiable.js";

const twice = "AND('Org1MSP.peer','Org1MSP.peer')";
const collection = (more: object) => [{ name: "a", policy: "OR('Org1MSP.member')", ...more }];

/** Only one peer of Org1 joins. */
test.each<[string, unknown, "refused" | "accepted"]>([
  ["policies", { Admins: "OR('Org1MSP.peer')" }, "refused"],
  ["policies", { Admins: "ANY Endorsement" }, "refused"],
  ["policies", { Admins: "AND('Org1MSP.admin','Org1MSP.member')" }, "refused"],
  ["policies", { Admins: "AND(OR('Org1MSP.admin','Org5MSP.admin'),'Org5MSP.admin')" }, "refused"],
  ["policies", { Admins: "ALL Admins" }, "accepted"],
  ["policies", { Readers: "MAJORITY Readers" }, "refused"],
  ["policies", { Readers: "ANY Admins" }, "refused"],
  ["policies", { Writers: "OR('Org1MSP.client','Org5MSP.client')" }, "refused"],
  ["policies", { Endorsement: "ANY Admins" }, "refused"],
  ["policies", { LifecycleEndorsement: twice }, "refused"],
  ["policies", { Auditors: "OR('Org5MSP.client')" }, "accepted"],
  ["policies", { Auditors: "OR('Org5MSP.orderer')" }, "refused"],
  ["acls", { "event/Block": "Admins" }, "refused"],
  ["acls", { "qscc/GetChainInfo": "Endorsement" }, "refused"],
  ["acls", { "event/Block": "Writers" }, "accepted"],
  ["chaincodes.mycc.policy", twice, "refused"],
  ["chaincodes.mycc.policy", "AND('Org1MSP.peer','Org5MSP.member')", "accepted"],
  ["chaincodes.mycc.collections", collection({ requiredPeerCount: 1 }), "refused"],
  [
    "chaincodes.mycc.collections",
    collection({ requiredPeerCount: 1, policy: "OR('Org1MSP.member','Org5MSP.member')" }),
    "accepted",
  ],
  ["chaincodes.mycc.collections", collection({ endorsementPolicy: { signaturePolicy: twice } }), "refused"],
  [
    "chaincodes.mycc.collections",
    collection({ endorsementPolicy: { channelConfigPolicy: "Admins" } }),
    "refused",
  ],
  [
    "chaincodes.mycc.collections",
    collection({ endorsementPolicy: { channelConfigPolicy: "Endorsement" } }),
    "accepted",
  ],
])("setting %s to %j is %s", (path, value, verdict) => {
  const fabric = fabricWith({
    "fabric.channels.mychannel.peers": { Org1: ["peer0"] },
    [`fabric.channels.mychannel.${path}`]: value,
  });
  expect(pathsOf(policySatisfiable, fabric)).toEqual(
    verdict === "refused" ? [expect.stringContaining(path)] : [],
  );
});

test("the remedy adds the missing signers to the user's policy, and is accepted", () => {
  const findings = (Writers: string) =>
    runRules([policySatisfiable], fabricWith({ "fabric.channels.mychannel.policies": { Writers } }));
  const remedy = "OR(OR('Org1MSP.member'),'Org5MSP.admin')";
  expect(findings("OR('Org1MSP.member')")).toMatchObject([{ remedy: `use a policy such as ${remedy}` }]);
  expect(findings(remedy)).toEqual([]);
});
