import { expect, test } from "vitest";
import { storedRecord, storedStatus } from "../../../test/support/state/stored.js";
import { fabricPlanOf, referenceStack } from "../../../test/support/topology/stack.js";
import { caDatabaseName } from "../../topology/fabric/changes/pki/issued.js";
import { withRevokedKeys } from "./unfinished.js";

const plan = fabricPlanOf(referenceStack(), "dev");
const identity = "orderer1.example.com";
const type = "docker:index/container:Container";
const container = { urn: `urn:pulumi:dev::p::consortium:fabric:Orderers$${type}::dev-${identity}`, type };

test.each([
  { created: "2026-12-01T09:00:00Z", revoked: [identity] },
  { created: undefined, revoked: [identity] },
  { created: "2026-12-01T09:31:00Z", revoked: [] },
])("during a revocation of 09:30, a container created at $created has a revoked key: $revoked", (row) => {
  const revocation = { identity, key: "old", date: "2026-12-01T09:30:00Z", serials: ["1a"] };
  const status = storedStatus([
    storedRecord(caDatabaseName, { certificates: [], revoked: [revocation] }),
    { ...container, ...(row.created && { created: row.created }) },
  ]);
  expect(withRevokedKeys(plan, status)).toEqual(row.revoked);
});
