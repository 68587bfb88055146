import { expect, test } from "vitest";
import { mergeCaDatabases, removedCas, withLaterUserKeys } from "../../topology/fabric/state/edits.js";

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
  const before = cas("Org1-ca", "Org5-ca", "peer0");
  const now = cas("Org1-ca-2", "Org5-ca");
  expect(removedCas({ deployment: { resources: before } }, { deployment: { resources: now } })).toEqual([
    "Org1-ca",
  ]);
});

test("a restore keeps a user's later key, but no key of a node or of a later CA", () => {
  const base = [
    { urn: "::tls", id: "1", type: "provider" },
    { urn: "::ca", type: "ca" },
  ];
  const key = (name: string, parent = "::ca") => ({
    urn: `::${name}`,
    type: "key",
    parent,
    provider: "::tls::1",
  });
  const kept = key("Eve@org1-key-2");
  const now = [...base, kept, key("peer0.org1-identity-key-2"), key("Bob@org1-key-2", "::ca-2")];
  expect(withLaterUserKeys({ deployment: { resources: base } }, { deployment: { resources: now } })).toEqual({
    deployment: { resources: [...base, kept] },
  });
});
