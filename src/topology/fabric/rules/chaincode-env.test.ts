import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { chaincodeEnv } from "./chaincode-env.js";

test.each([
  { env: {}, refused: [] },
  { env: { CORE_CHAINCODE_LOGGING_LEVEL: "debug", JAVA_OPTS: "-Xmx64m" }, refused: [] },
  { env: { CHAINCODE_ID: "mine" }, refused: ["CHAINCODE_ID"] },
  { env: { CORE_CHAINCODE_ID_NAME: "mine", A: "1" }, refused: ["CORE_CHAINCODE_ID_NAME"] },
  { env: { CHAINCODE_SERVER_ADDRESS: ":9999" }, refused: ["CHAINCODE_SERVER_ADDRESS"] },
  { env: { CORE_PEER_LOCALMSPID: "Org1MSP" }, refused: ["CORE_PEER_LOCALMSPID"] },
  { env: { API_TOKEN: "x" }, refused: ["API_TOKEN"] },
  { env: { DATABASE: "postgres://user:hunter2@db/x" }, refused: ["DATABASE"] },
])("validates the chaincode environment $env", ({ env, refused }) => {
  const fabric = fabricWith({ "fabric.channels.mychannel.chaincodes.mycc.env": env });
  expect(pathsOf(chaincodeEnv, fabric)).toEqual(
    refused.map((name) => `channels.mychannel.chaincodes.mycc.env.${name}`),
  );
});
