/** Generators for the differential test. Org1 is the organisation whose group changes. */
import { common, msp } from "@hyperledger/fabric-protos";
import * as fc from "fast-check";
import {
  creatorOf,
  type SignatureTree,
  type SigningIdentity,
} from "../../src/protocols/fabric/blocks/index.js";
import { create } from "../../src/protocols/fabric/blocks/message.js";
import {
  implicitMeta,
  signatureEnvelope,
  signaturePolicy,
} from "../../src/protocols/fabric/blocks/policy/policies.js";
import { decode } from "../../src/protocols/fabric/blocks/wire.js";
import type { LoopbackOrderers } from "../support/actions/fabric/loopback-orderers.js";
import {
  field,
  type GroupEdit,
  inMsp,
  nestedPolicy,
  principalPolicy,
  relabelled,
  setPolicy,
  setValue,
  unitPolicy,
} from "../support/protocols/blocks/hostile.js";

/** A generated value, with the text that a counterexample shows. */
export interface Named<T> {
  readonly value: T;
  [fc.toStringMethod](): string;
}

const named = <T>(title: unknown, value: T): Named<T> => ({
  value,
  [fc.toStringMethod]: () => fc.stringify(title),
});
const oneOf = <T>(all: Record<string, T>) =>
  fc.constantFrom(...Object.entries(all).map(([title, one]) => named(title, one)));
const combine = <Parts extends unknown[], T>(
  title: string,
  parts: { [Index in keyof Parts]: fc.Arbitrary<Parts[Index]> },
  build: (...parts: Parts) => T,
) => fc.tuple<Parts>(...parts).map((values) => named([title, ...values], build(...values)));

/** Fields that Go ignores: unknown numbers, wrong wire types and groups. */
export const ignoredFields = fc.constantFrom(
  "7801",
  "1001",
  "0d00000000",
  "1b1c",
  "7a0141",
  "63640b0c",
  "f8008100",
  "190000000000000000",
);
const appended = (bytes: Uint8Array, hex: string) => Buffer.concat([bytes, Buffer.from(hex, "hex")]);

/** Encodings of a certificate that are not one plain PEM block. */
export const encodings = oneOf<(pem: string, decoy: string) => string>({
  "another label": (pem) => relabelled(pem, "CA"),
  "an empty label": (pem) => relabelled(pem, ""),
  "a label with punctuation": (pem, decoy) => relabelled(pem, "A.(B") + decoy,
  "a CRL's label before a decoy": (pem, decoy) => relabelled(pem, "X509 CRL") + decoy,
  "before a decoy": (pem, decoy) => pem + decoy,
  "after a decoy": (pem, decoy) => decoy + pem,
  "after an indented decoy": (pem, decoy) => ` ${decoy}${pem}`,
  "after a decoy without an end": (pem, decoy) => decoy.replace(/-----END.*\n/, "") + pem,
  "after a decoy with another end": (pem, decoy) => decoy.replace("END CERTIFICATE", "END X") + pem,
  "after a decoy with text at its end": (pem, decoy) => `${decoy.trim()}x\n${pem}`,
  "after a decoy with invalid base64": (pem, decoy) => decoy.replace("\n", "\n*") + pem,
  "after a byte order mark": (pem, decoy) => `\uFEFF${decoy}${pem}`,
  "with headers": (pem) => pem.replace("\n", "\nComment: x\n\n"),
  "with text, spaces and CRLF": (pem) => `text\n${pem.replace("\nM", "\nM \t")}`.replaceAll("\n", "\r\n"),
});

/** Identities that claim to be Org1's. Its CRL revokes User2. */
export function signersOf(network: LoopbackOrderers) {
  const admin = network.identity("Org1", "Admin");
  const reissued = (subject: string, options: string): SigningIdentity => ({
    ...admin,
    certificate: network.openssl(
      admin,
      `req -x509 -config ca.cnf -key own.key -CA ca.pem -CAkey ca.key -subj ${subject} -addext basicConstraints=CA:false ${options}`.trim(),
    ),
  });
  return fc.oneof(
    oneOf({ admin }),
    oneOf({
      user: network.identity("Org1", "User1"),
      revoked: network.identity("Org1", "User2"),
      peer: network.identity("Org1", "peer0"),
      "Org2's admin": network.identity("Org2", "Admin"),
      "an admin from Org2's CA": { ...network.identity("Org2", "Admin"), mspId: "Org1MSP" },
      renewed: reissued("/OU=admin/CN=a", ""),
      "two admin OUs": reissued("/OU=admin/OU=admin/CN=a", ""),
      "two roles": reissued("/OU=admin/OU=client/CN=a", ""),
      "for TLS clients": reissued("/OU=admin/CN=a", "-addext extendedKeyUsage=clientAuth"),
      "an unknown critical extension": reissued("/OU=admin/CN=a", "-addext 1.2.3.4=critical,DER:0500"),
      "SHA-1": reissued("/OU=admin/CN=a", "-sha1"),
    }),
  );
}

/** Changes of Org1's group. None of them is expected by its owner. */
export function changesOf(network: LoopbackOrderers): fc.Arbitrary<Named<GroupEdit>> {
  const own = network.organization("Org1");
  const other = network.organization("Org2");
  const admin = network.identity("Org1", "Admin");
  const principals = fc.constantFrom(
    "Org1MSP.admin",
    "Org1MSP.member",
    "Org1MSP.client",
    "Org1MSP.peer",
    "Org2MSP.admin",
    "Org1MSP.admin, Org1MSP.client",
  );
  const gateOf = (parts: fc.Arbitrary<SignatureTree>) =>
    fc.record({ outOf: fc.integer({ min: -1, max: 2 }), of: fc.array(parts, { maxLength: 3 }) });
  const isDeclared = ({ outOf, of }: { outOf: number; of: SignatureTree[] }) =>
    outOf === 1 &&
    of.length > 0 &&
    of.every((one) => /^Org1MSP\.(admin|client|peer)$/.test(typeof one === "string" ? one : ""));
  const trees = gateOf(fc.oneof(principals, principals, gateOf(principals))).filter(
    (tree) => !isDeclared(tree),
  );
  const adminOnly = signatureEnvelope({ outOf: 1, of: ["Org1MSP.admin"] }).serializeBinary();
  const extended = (more: Uint8Array) =>
    create(common.Policy, { type: 1, value: Buffer.concat([adminOnly, more]) });
  const policies = fc.oneof(
    combine("tree", [trees], (tree) => signaturePolicy(signatureEnvelope(tree))),
    combine("appended", [ignoredFields], (hex) => extended(Buffer.from(hex, "hex"))),
    oneOf({
      OU: unitPolicy("Org1MSP", own.caCertificate),
      identity: principalPolicy(2, creatorOf(admin)),
      anonymity: principalPolicy(3, Buffer.of()),
      "an MSP ID that is not UTF-8": principalPolicy(
        0,
        Buffer.concat([field(1, Buffer.from("Org1MSP\x80", "latin1")), Buffer.of(16, 1)]),
      ),
      "a malformed role": principalPolicy(0, Buffer.of(255)),
      "a merged rule": extended(field(2, field(2, Buffer.of(8, 2)))),
      "a number above 32 bits": extended(field(2, field(2, Buffer.from("088080808010", "hex")))),
      nested: nestedPolicy("Org1MSP", 30),
      "deeply nested": nestedPolicy("Org1MSP", 4000),
      implicit: implicitMeta("ANY", "Admins"),
      "an unknown rule": create(common.Policy, { type: 3, value: Buffer.of(16, 7) }),
    }),
  );
  const names = fc.oneof(
    fc.constant("Admins"),
    fc.constantFrom("Readers", "Writers", "Endorsement", "Other", "constructor", "toString"),
  );
  const cas = oneOf({
    own: own.caCertificate,
    other: other.caCertificate,
    "the orderers'": network.organization("Orderer").tlsCaCertificate,
  });
  const lists = fc.constantFrom("addRootCerts", "addTlsRootCerts", "addIntermediateCerts" as const);
  const rawMsp = (more: Uint8Array) =>
    setValue("MSP", (was) => field(2, decode.wrappedMsp(was).getConfig_asU8(), more));
  const alteredCrl = (change: (der: Buffer) => Buffer) =>
    inMsp((config) =>
      config.setRevocationListList(
        config.getRevocationListList_asU8().map((crl) =>
          change(
            Buffer.from(
              Buffer.from(crl)
                .toString()
                .replace(/-----.*/g, ""),
              "base64",
            ),
          ),
        ),
      ),
    );
  const otherCrl = Buffer.from(network.crl("User1", "Org2"));
  const unit = (name: string) =>
    create(msp.FabricOUIdentifier, {
      organizationalUnitIdentifier: name,
      certificate: Buffer.from(own.caCertificate),
    });
  const setPolicies = combine("policy", [names, policies], (name, policy) => setPolicy(name, policy.value));
  return fc.oneof(
    { weight: 3, arbitrary: setPolicies },
    combine("add", [lists, cas, encodings], (add, ca, encoding) =>
      inMsp((config) => config[add](Buffer.from(encoding.value(ca.value, own.caCertificate)))),
    ),
    combine("replace the root", [cas, cas, encodings], (ca, decoy, encoding) =>
      inMsp((config) => config.setRootCertsList([Buffer.from(encoding.value(ca.value, decoy.value))])),
    ),
    combine("append to", [fc.constantFrom("MSP", "AnchorPeers", "inner"), ignoredFields], (key, hex) =>
      key === "inner" ? rawMsp(Buffer.from(hex, "hex")) : setValue(key, (was) => appended(was, hex)),
    ),
    combine(
      "mod_policy",
      [fc.nat(5), fc.constantFrom("Writers", "valueOf", "/Channel/Application/Org2MSP/Admins")],
      (index, to): GroupEdit =>
        (group) => {
          const all = [group, ...group.getValuesMap().values(), ...group.getPoliciesMap().values()];
          all[index % all.length]?.setModPolicy(to);
        },
    ),
    {
      weight: 2,
      arbitrary: oneOf<GroupEdit>({
        "another root": inMsp((config) => config.addRootCerts(Buffer.from(other.caCertificate))),
        "no TLS root": inMsp((config) => config.clearTlsRootCertsList()),
        "a user as admin": inMsp((config) =>
          config.addAdmins(Buffer.from(network.identity("Org1", "User1").certificate)),
        ),
        "no NodeOUs": inMsp((config) => [
          config.clearFabricNodeOus(),
          config.addAdmins(Buffer.from(admin.certificate)),
        ]),
        "clients as admins": inMsp((config) =>
          config.getFabricNodeOus()?.setAdminOuIdentifier(unit("client")),
        ),
        "merged NodeOUs": rawMsp(field(11, field(4, field(2, Buffer.from("peer"))))),
        "a required OU": inMsp((config) => config.addOrganizationalUnitIdentifiers(unit("client"))),
        SHA3: inMsp((config) => config.getCryptoConfig()?.setSignatureHashFamily("SHA3")),
        "no CRL": inMsp((config) => config.clearRevocationListList()),
        "another's CRL": inMsp((config) => config.addRevocationList(otherCrl)),
        "a CRL with another algorithm": alteredCrl((der) => {
          const at = der.lastIndexOf("2a8648ce3d040302", "hex") + 7;
          return at < 7 ? der : der.fill(3, at, at + 1);
        }),
        "an anchor with a line break": setValue("AnchorPeers", () =>
          field(1, field(1, Buffer.from("a\nb")), Buffer.of(16, 1)),
        ),
        "no Admins": (group) => group.getPoliciesMap().del("Admins"),
        "no Endorsement": (group) => group.getPoliciesMap().del("Endorsement"),
      }),
    },
  );
}
