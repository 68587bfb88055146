import { expect, test } from "vitest";
import { mergeCaDatabases, removedCas } from "./merge-restored.js";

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

test("only the CAs that the current state lacks are named", () => {
  const cas = (...names: string[]) =>
    names.map((name) => ({
      urn: `::${name}-cert`,
      type: "tls",
      inputs: { isCaCertificate: name.includes("ca") },
    }));
  const [before, now] = [cas("Org1-ca", "Org5-ca", "peer0"), cas("Org1-ca-2", "Org5-ca")];
  expect(removedCas({ deployment: { resources: before } }, { deployment: { resources: now } })).toEqual([
    "Org1-ca",
  ]);
});
