import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../rules/testing/stack.js";
import { chaincodeEnv, chaincodeIndex } from "./chaincodes.js";

describe("chaincode env", () => {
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
});

describe("chaincode index", () => {
  const mycc = "channels.mychannel.chaincodes.mycc";
  const couchdb = { "fabric.organizations.Org5.stateDatabase": "couchdb" };
  const prices = {
    [`fabric.${mycc}.collections`]: [{ name: "prices", policy: "OR('Org1MSP.member')" }],
  };

  test.each([
    { title: "on a CouchDB state database is valid", index: {}, changes: couchdb, paths: [] },
    { title: "without any CouchDB is refused", index: {}, changes: {}, paths: [`${mycc}.indexes`] },
    {
      title: "on a collection of the chaincode is valid",
      index: { collection: "prices" },
      changes: { ...couchdb, ...prices },
      paths: [],
    },
    {
      title: "on a misspelt collection is refused",
      index: { collection: "price" },
      changes: { ...couchdb, ...prices },
      paths: [`${mycc}.indexes.byOwner.collection`],
    },
  ])("validates an index $title", ({ index, changes, paths }) => {
    const fabric = fabricWith({
      ...changes,
      [`fabric.${mycc}.indexes`]: { byOwner: { fields: ["owner"], ...index } },
    });
    expect(pathsOf(chaincodeIndex, fabric)).toEqual(paths);
  });
});
