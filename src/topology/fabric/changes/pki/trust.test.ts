import { expect, test } from "vitest";
import { raftChannel } from "../../../../../test/support/protocols/blocks/network.js";
import { issueCrl } from "../../../../../test/support/protocols/blocks/signed.js";
import { testCa } from "../../../../../test/support/test-ca.js";
import { channelRoot } from "../../../../protocols/fabric/blocks/channel-groups.js";
import { keyFingerprint } from "../../../../protocols/fabric/blocks/policy/identity.js";
import { notInForce, toRevalidate } from "./trust.js";

const ca = await testCa();
const eve = {
  identity: "Eve@a.com",
  mspId: "A",
  serial: "f3a",
  cas: [keyFingerprint(ca.certificate)],
  wasEnforced: true,
};

test.each([
  { given: "has no CRL", listed: [], revoked: eve, isAccepted: true },
  { given: "has an older CRL", listed: ["b0b"], revoked: eve, isAccepted: true },
  { given: "lists the serial number", listed: ["b0b", "f3a"], revoked: eve, isAccepted: false },
  {
    given: "no longer trusts the issuer",
    listed: [],
    revoked: { ...eve, cas: ["other"] },
    isAccepted: false,
  },
  { given: "may trust the issuer", listed: [], revoked: { ...eve, cas: [] }, isAccepted: true },
  { given: "lacks the organisation", listed: [], revoked: { ...eve, mspId: "B" }, isAccepted: false },
])("a channel that $given accepts a revoked certificate: $isAccepted", ({ listed, revoked, isAccepted }) => {
  const entry = { identity: "", key: "", date: "2026-12-01T00:00:00Z", serials: listed };
  const crls = listed.length > 0 ? [issueCrl(ca, [entry])] : [];
  const organization = { mspId: "A", caCertificate: ca.certificate, tlsCaCertificate: ca.certificate, crls };
  const root = channelRoot({ ...raftChannel, organizations: [organization] });
  expect(notInForce([revoked], root)).toEqual(isAccepted ? [revoked] : []);
});

test.each([
  { identity: "peer1.org1.io", wasEnforced: false, mspIds: ["Org1MSP"] },
  { identity: "peer1.org1.io", wasEnforced: true, mspIds: [] },
  { identity: "peer0.org1.io", wasEnforced: false, mspIds: [] },
  { identity: "Eve@org1.io", wasEnforced: false, mspIds: ["Org1MSP"] },
  { identity: "Eve@org1.io", wasEnforced: true, mspIds: [] },
  { identity: "Admin@org1.io", wasEnforced: false, mspIds: [] },
  { identity: "clients of ca", wasEnforced: false, mspIds: [] },
])("the revocation of $identity, enforced $wasEnforced, makes peers revalidate $mspIds", (row) => {
  const revoked = [{ ...row, mspId: "Org1MSP", serial: "1", cas: [] }];
  expect(toRevalidate(revoked, [{ name: "peer0.org1.io" }])).toEqual(row.mspIds);
});
