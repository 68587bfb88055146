import { peer } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { desiredDefinition, initRequired } from "./definition.js";
import { readDefinition, writeDefinition } from "./definition-message.js";

const chaincode = {
  name: "mycc",
  version: "1.1",
  sequence: 2,
  policy: "OR('Org1MSP.peer', AND('Org5MSP.peer', 'Org1MSP.admin'))",
  init: { function: "init", args: ["A", "10", "B", "20"] },
  collections: [
    {
      name: "secrets",
      policy: "OR('Org1MSP.member', 'Org5MSP.member')",
      requiredPeerCount: 0,
      maxPeerCount: 2,
      blockToLive: 100,
      memberOnlyRead: true,
      endorsementPolicy: { signaturePolicy: "OR('Org1MSP.peer')" },
    },
    {
      name: "second",
      policy: "OR('Org5MSP.member')",
      endorsementPolicy: { channelConfigPolicy: "/Channel/Application/Endorsement" },
    },
  ],
};

/** The bytes (base64) that Fabric 2.5 peers stored when the `peer` CLI approved the `chaincode` fixture. */
const approved = {
  policy: "CkUSFhIUCAESAggCEgwSCggCEgIIABICCAEaDRILCgdPcmc1TVNQEAMaDRILCgdPcmcxTVNQEAEaDRILCgdPcmcxTVNQEAM=",
  collections:
    "CloKWAoHc2VjcmV0cxIqCigSDBIKCAESAggAEgIIARoLEgkKB09yZzFNU1AaCxIJCgdPcmc1TVNQIAIoZDABQhsKGR" +
    "IIEgYIARICCAAaDRILCgdPcmcxTVNQEAMKSwpJCgZzZWNvbmQSGQoXEggSBggBEgIIABoLEgkKB09yZzVNU1AgAUIi" +
    "EiAvQ2hhbm5lbC9BcHBsaWNhdGlvbi9FbmRvcnNlbWVudA==",
};

test("the encoding matches that of the Fabric CLI, so that both tools approve identical definitions", () => {
  const message = writeDefinition(new peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs(), chaincode);
  const collections = message.getCollections()?.serializeBinary() ?? [];
  expect(message.getValidationParameter_asB64()).toBe(approved.policy);
  expect(Buffer.from(collections).toString("base64")).toBe(approved.collections);
});

/** Returns a definition as a peer reports it. */
function given(definition: typeof chaincode): peer.lifecycle.QueryChaincodeDefinitionResult {
  const sent = writeDefinition(new peer.lifecycle.CommitChaincodeDefinitionArgs(), definition);
  const result = new peer.lifecycle.QueryChaincodeDefinitionResult();
  result.setSequence(sent.getSequence());
  result.setVersion(sent.getVersion());
  result.setValidationParameter(sent.getValidationParameter());
  result.setCollections(sent.getCollections());
  return result;
}

test("the definition that a peer reports equals the requested one", () => {
  expect(readDefinition(given(chaincode))).toEqual(desiredDefinition(chaincode));
});

test.each([
  { change: { version: "1.2" } },
  { change: { policy: "OR('Org1MSP.peer', 'Org5MSP.peer')" } },
  { change: { policy: "/Channel/Application/Endorsement" } },
  { change: { collections: [] } },
  { change: { collections: chaincode.collections.map((one) => ({ ...one, blockToLive: 7 })) } },
])("the change $change is detected as a different definition", ({ change }) => {
  expect(readDefinition(given(chaincode)).content).not.toBe(
    desiredDefinition({ ...chaincode, ...change }).content,
  );
});

test.each([
  { sequence: 1, init: chaincode.init, required: true },
  { sequence: 2, init: chaincode.init, required: false },
  { sequence: 1, init: undefined, required: false },
])("with sequence $sequence and init $init, initRequired is $required", ({ sequence, init, required }) => {
  expect(initRequired({ sequence, ...(init ? { init } : {}) })).toBe(required);
});

test("a definition without a policy uses the channel's endorsement policy", () => {
  const plain = {
    name: "x",
    version: "1",
    sequence: 1,
    collections: [],
    policy: "/Channel/Application/Endorsement",
  };
  const result = new peer.lifecycle.QueryChaincodeDefinitionResult();
  result.setSequence(1);
  result.setVersion("1");
  expect(readDefinition(result)).toEqual(desiredDefinition(plain));
});
