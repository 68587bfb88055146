import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { chaincodePolicy } from "./chaincode-policy.js";

const mycc = "channels.mychannel.chaincodes.mycc";

test.each([
  { policy: 'OR("Org1MSP.member", "Org5MSP.member")', paths: [] },
  { policy: "OutOf('1', 'Org1MSP.peer', 'Org5MSP.peer')", paths: [] },
  { policy: "MAJORITY Endorsement", paths: [`${mycc}.policy`] },
  { policy: "OR('Org1MSP.peer','Org5MSP.peer')", paths: [] },
  { policy: "AND('Org1MSP.member','Org5MSP.peer')", paths: [] },
  { policy: "/Channel/Application/Endorsement", paths: [] },
  { policy: "/Channel/Application/Org1MSP/Endorsement", paths: [] },
  { policy: "/Channel/Application/Org1/Endorsement", paths: [`${mycc}.policy`] },
  { policy: "/Channel/Application/Org1MSP/Endorsment", paths: [`${mycc}.policy`] },
  { policy: "/Channel/Application/Endorsment", paths: [`${mycc}.policy`] },
  { policy: "OR('Org1MSP.peer','Org2MSP.peer')", paths: [`${mycc}.policy`] },
  { policy: "OR('Org1MSP.client')", paths: [`${mycc}.policy`] },
  { policy: "OR('OrdererMSP.peer')", paths: [`${mycc}.policy`] },
  { policy: "OR('Org1MSP.pear','Org9MSP.peer')", paths: [`${mycc}.policy`, `${mycc}.policy`] },
  { policy: "Org1MSP.peer", paths: [`${mycc}.policy`] },
])("reports $paths for the endorsement policy $policy", ({ policy, paths }) => {
  const fabric = fabricWith({ [`fabric.${mycc}.policy`]: policy });
  expect(pathsOf(chaincodePolicy, fabric)).toEqual(paths);
});

test.each([
  { collection: { name: "c", policy: "OR('Org1MSP.member')" }, paths: [] },
  { collection: { name: "c", policy: "OR('Org9MSP.member')" }, paths: [`${mycc}.collections[0].policy`] },
  {
    collection: {
      name: "c",
      policy: "OR('Org1MSP.member')",
      endorsementPolicy: { signaturePolicy: "OR('Org1MSP.client')" },
    },
    paths: [`${mycc}.collections[0].endorsementPolicy.signaturePolicy`],
  },
])("reports $paths for the collection $collection", ({ collection, paths }) => {
  const fabric = fabricWith({ [`fabric.${mycc}.collections`]: [collection] });
  expect(pathsOf(chaincodePolicy, fabric)).toEqual(paths);
});

test("a policy refers to an organisation by its configured MSP id", () => {
  const fabric = fabricWith({
    "fabric.organizations.Org1.mspId": "FirstMSP",
    [`fabric.${mycc}.policy`]: "OR('FirstMSP.peer','Org5MSP.peer')",
  });
  expect(pathsOf(chaincodePolicy, fabric)).toEqual([]);
});
