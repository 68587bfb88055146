import { describe, expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { chaincodeIndex } from "./chaincodes.js";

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
