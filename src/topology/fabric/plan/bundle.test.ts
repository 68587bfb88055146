import { generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { asPartner, bundleText, invitationText } from "../../../../test/support/protocols/blocks/bundles.js";
import { organization, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { FileError } from "../../../files/file-error.js";
import { requireUnexpired } from "../../../protocols/exchange.js";
import { channelRoot, type Genesis } from "../../../protocols/fabric/blocks/index.js";
import { mspConfig } from "../../../protocols/fabric/blocks/msp.js";
import { irremovableOwners } from "../../../protocols/fabric/blocks/partners.js";
import { readBundle, readInvitation } from "./bundle.js";

const org5 = organization("Org5MSP");
const base64 = (text: string) => Buffer.from(text).toString("base64");
const key = String(
  generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" }),
);

test("a bundle gives the same MSP as the organisation's own stack", () => {
  expect(asPartner(org5).msp).toBe(Buffer.from(mspConfig(org5).serializeBinary()).toString("base64"));
});

test("whitespace does not change a bundle's fingerprint", () => {
  const text = bundleText(org5);
  const reformatted = JSON.stringify(JSON.parse(text), null, 4).replaceAll("\n", "\r\n");
  expect(readBundle(reformatted).fingerprint).toBe(readBundle(text).fingerprint);
});

test("a member cannot prevent invitations by putting a private key into its group", () => {
  const organizations = [{ ...org5, crls: [key] }];
  expect(readInvitation(invitationText({ ...raftChannel, organizations })).invitation.channel).toBe(
    raftChannel.channel,
  );
});

test.each([
  ["a private key", bundleText(org5, { note: key }), "has a private key"],
  [
    "a private key after a certificate",
    bundleText(org5, { admins: [base64(org5.caCertificate + key)] }),
    "has a private key",
  ],
  ["an altered field", bundleText(org5).replace("192.0.2.7", "192.0.2.8"), "was altered"],
  ["a missing end", bundleText(org5).slice(0, -20), "truncated"],
  ["another kind", invitationText(raftChannel), "not a fabric-bundle"],
  ["an unknown field", bundleText(org5, { policies: {} }), "policies"],
  ["no root CA", bundleText(org5, { root_certs: [] }), "root_certs is invalid"],
  [
    "a CA that is no certificate",
    bundleText(org5, { tls_root_certs: [base64("x")] }),
    "tls_root_certs.0 is invalid",
  ],
  ["a malformed CRL", bundleText(org5, { revocation_list: [base64("x")] }), "not a CRL"],
  ["no admin", bundleText(org5, { fabric_node_ous: { enable: false } }), "neither an admin certificate"],
  ["a quote in its MSP ID", bundleText(org5, { msp_id: "A.member','B" }), "msp_id is invalid"],
  ["a path as its name", bundleText(org5, { name: "../index" }), "name is invalid"],
  ["an anchor that is not its peer", bundleText(org5, { anchors: ["kafka1:9092"] }), "not one of its peers"],
  ["a line break in a host", bundleText(org5, { peers: ["a\n10.0.0.1 b:7051"] }), "peers.0 is invalid"],
  [
    "an address for another's node",
    bundleText(org5, { hosts: { "orderer0.example.com": "192.0.2.7" } }),
    "not one of its nodes",
  ],
])("a bundle with %s is refused", (_title, text, reason) => {
  expect(() => readBundle(text)).toThrow(FileError);
  expect(() => readBundle(text)).toThrow(reason);
});

test.each([
  { ageDays: 29, refused: undefined },
  { ageDays: 31, refused: "expired" },
  { ageDays: -2, refused: "more than 30 days from now" },
])("a bundle that is $ageDays days old: $refused", ({ ageDays, refused }) => {
  const check = () =>
    requireUnexpired(
      readBundle(bundleText(org5, {}, new Date(Date.now() - ageDays * 86_400_000))),
      new Date(),
    );
  if (refused) expect(check).toThrow(refused);
  else expect(check).not.toThrow();
});

const orderedBy = (mspId: string, endpoints: string[], tlsCaOf = mspId): Genesis => ({
  ...raftChannel,
  ordering: {
    ...raftChannel.ordering,
    organizations: [
      { ...organization(mspId), tlsCaCertificate: organization(tlsCaOf).tlsCaCertificate, endpoints },
    ],
  },
});
const first = orderedBy("OrdererMSP", ["a:7050", "b:7050"]);

test.each([
  {
    title: "one orderer of block 0 remains",
    latest: orderedBy("OrdererMSP", ["b:7050", "c:7050"]),
    overrides: [],
  },
  {
    title: "all were replaced",
    latest: orderedBy("OrdererMSP", ["c:7050"]),
    overrides: ["a:7050 c:7050", "b:7050 c:7050"],
  },
  {
    title: "their TLS CA was replaced",
    latest: orderedBy("OrdererMSP", ["a:7050", "b:7050"], "Org5MSP"),
    overrides: ["a:7050 a:7050", "b:7050 b:7050"],
  },
])("a new peer reaches the orderers if $title", ({ latest, overrides }) => {
  const { invitation } = readInvitation(invitationText(first, latest));
  expect(invitation.overrides.map(({ from, to }) => `${from} ${to}`)).toEqual(overrides);
});

test.each([
  ["blocks of two channels", invitationText(first, { ...first, channel: "other" }), "not of one channel"],
  ["a truncated block", invitationText(first, first, { configBlock: "CgIIAQ==" }), "truncated"],
  ["no orderer", invitationText(orderedBy("OrdererMSP", [])), "lists no orderer"],
])("an invitation with %s is refused", (_title, text, reason) => {
  expect(() => readInvitation(text)).toThrow(reason);
});

test.each([
  {
    title: "two owners under MAJORITY",
    admins: "MAJORITY Admins",
    named: ["Org1MSP and OrdererMSP", "Org5MSP"],
  },
  { title: "two owners under ANY", admins: "ANY Admins", named: ["Org1MSP and OrdererMSP"] },
])("with $title, the others cannot remove $named", ({ admins, named }) => {
  const root = channelRoot({ ...first, agreement: { policies: { Admins: admins } } });
  const warnings = irremovableOwners(root, ["OrdererMSP", "Org1MSP"]);
  expect(warnings.map((one) => /^if the owner of (.*) stops/.exec(one)?.[1])).toEqual(named);
});

test("an endpoint with shell code, which any member can add to its group, is omitted from an invitation", () => {
  const hostile = orderedBy("OrdererMSP", ["a';id;':7050", "gone:7050"]);
  expect(readInvitation(invitationText(hostile, first)).invitation.overrides.map(({ from }) => from)).toEqual(
    ["gone:7050"],
  );
  expect(JSON.stringify(readInvitation(invitationText(first, hostile)).invitation)).not.toContain(";id;");
});
