import { expect, test } from "vitest";
import { mergeCaDatabases } from "./merge-restored.js";

const stateWith = (input: object) => ({
  deployment: {
    resources: [
      { urn: "::fabric-ca-database", type: "pulumi:index:Stash", inputs: { input }, outputs: { input } },
    ],
  },
});
const saved = stateWith({ certificates: ["A"], revoked: [], clientCas: { Org1MSP: ["CA"] } });

test("a restore keeps the revocations, CRLs and certificates of a surviving state", () => {
  const newer = { certificates: ["A", "B"], revoked: [{ key: "sha256:1" }], clientCrls: ["CRL"] };
  expect(mergeCaDatabases(saved, stateWith(newer))).toEqual(
    stateWith({ ...newer, clientCas: { Org1MSP: ["CA"] } }),
  );
});

test("without a current state, the backup's state is unchanged", () => {
  expect(mergeCaDatabases(saved, {})).toBe(saved);
});
