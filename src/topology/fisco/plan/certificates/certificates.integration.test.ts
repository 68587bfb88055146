import { describe, expect, test } from "vitest";
import {
  fourNodes,
  keySources,
  planOf,
  settingsOf,
  testTime,
} from "../../../../../test/support/topology/fisco/chain.js";
import { openssl } from "../../../../../test/support/topology/fisco/openssl.js";
import { chainKey, nodeId } from "../../../../protocols/fisco/keys.js";
import { type Issued, issueAll } from "./issue.js";
import { planCertificates, planKeys } from "./planned.js";

const term = { notBefore: testTime, validityDays: 3650 };

function issuedFor(sdkCertificate: "rsa" | "ec"): ReadonlyMap<string, Issued> {
  const { fisco } = planOf(settingsOf({ ...fourNodes, sdkCertificate }));
  return issueAll(fisco.certificates, keySources(fisco), term);
}

const rsa = issuedFor("rsa");
const ec = issuedFor("ec");

function getIssued(issued: ReadonlyMap<string, Issued>, id: string): Issued {
  const one = issued.get(id);
  if (!one) throw new Error(`no certificate ${id}`);
  return one;
}

/** Returns the output of `openssl x509 -text` for a certificate. */
const runOpensslText = ({ certificate }: Issued) =>
  openssl(["x509", "-in", "one.crt", "-noout", "-text", "-nameopt", "RFC2253"], { "one.crt": certificate });

/** Returns the text after an extension's heading. */
const extension = (text: string, heading: string) =>
  new RegExp(`X509v3 ${heading}:( critical)?\\s*\\n\\s*(.+)`).exec(text)?.slice(1, 3);

test.each([
  { version: "2.9.1", permanent: ["chain", "agency/bank", "node/node2", "node/node3"] },
  { version: "3.7.3", permanent: ["chain", "agency/bank", "admin", "node/node2", "node/node3"] },
])("in $version, TLS and SDK keys may be regenerated, but $permanent may not", ({ version, permanent }) => {
  const agencies = [
    { name: "bank", nodes: ["node2", "node3"] },
    { name: "guest", nodes: [] },
  ];
  const certificates = planCertificates({ version, agencies, sdkCertificate: "rsa" });
  const keys = planKeys({ version, agencies, certificates });
  expect(keys.filter((key) => key.permanent).map(({ id }) => id)).toEqual(permanent);
});

describe("each certificate has the expected issuer", () => {
  test.each([
    {
      sdkCertificate: "rsa" as const,
      expected: [
        "chain by chain, secp256k1, authority",
        "agency/bank by chain, secp256k1, authority",
        "node/node2 by agency/bank, secp256k1, node",
        "channel/bank by channel/bank, rsa-2048, authority",
        "channel-node/node2 by channel/bank, rsa-2048, channel",
        "sdk/bank by channel/bank, rsa-2048, channel",
      ],
    },
    {
      sdkCertificate: "ec" as const,
      expected: [
        "chain by chain, secp256k1, authority",
        "agency/bank by chain, secp256k1, authority",
        "node/node2 by agency/bank, secp256k1, node",
        "sdk/bank by agency/bank, secp256k1, node",
      ],
    },
  ])("with $sdkCertificate on the SDK channel", ({ sdkCertificate, expected }) => {
    const planned = planCertificates({
      version: "2.9.1",
      agencies: [{ name: "bank", nodes: ["node2"] }],
      sdkCertificate,
    });
    expect(planned.map(({ id, issuer, key, use }) => `${id} by ${issuer}, ${key}, ${use}`)).toEqual(expected);
  });
});

describe("openssl reads", () => {
  test.each([
    {
      id: "chain",
      subject: "OU=chain,O=fisco-bcos,CN=chain",
      issuer: "OU=chain,O=fisco-bcos,CN=chain",
      constraints: [" critical", "CA:TRUE"],
      usage: [" critical", "Certificate Sign, CRL Sign"],
      signature: "ecdsa-with-SHA256",
    },
    {
      id: "agency/union",
      subject: "OU=agency,O=fisco-bcos,CN=union",
      issuer: "OU=chain,O=fisco-bcos,CN=chain",
      constraints: [" critical", "CA:TRUE"],
      usage: [" critical", "Certificate Sign, CRL Sign"],
      signature: "ecdsa-with-SHA256",
    },
    {
      id: "node/node0",
      subject: "OU=node,O=fisco-bcos,CN=node0",
      issuer: "OU=agency,O=fisco-bcos,CN=union",
      constraints: [" critical", "CA:FALSE"],
      usage: [" critical", "Digital Signature, Non Repudiation, Key Encipherment"],
      signature: "ecdsa-with-SHA256",
    },
    {
      id: "channel/union",
      subject: "OU=chain,O=fisco-bcos,CN=union",
      issuer: "OU=chain,O=fisco-bcos,CN=union",
      constraints: [" critical", "CA:TRUE"],
      usage: [" critical", "Certificate Sign, CRL Sign"],
      signature: "sha256WithRSAEncryption",
    },
    {
      id: "channel-node/node0",
      subject: "OU=agency,O=fisco-bcos,CN=FISCO-BCOS",
      issuer: "OU=chain,O=fisco-bcos,CN=union",
      constraints: undefined,
      usage: [" critical", "Digital Signature, Key Encipherment"],
      signature: "sha256WithRSAEncryption",
    },
    {
      id: "sdk/union",
      subject: "OU=agency,O=fisco-bcos,CN=FISCO-BCOS",
      issuer: "OU=chain,O=fisco-bcos,CN=union",
      constraints: undefined,
      usage: [" critical", "Digital Signature, Key Encipherment"],
      signature: "sha256WithRSAEncryption",
    },
  ])("the expected fields from certificate $id", ({ id, subject, issuer, constraints, usage, signature }) => {
    const text = runOpensslText(getIssued(rsa, id));
    expect(text).toContain("Version: 3 (0x2)");
    expect(text).toContain(`Signature Algorithm: ${signature}`);
    expect(text).toContain(`Subject: ${subject}\n`);
    expect(text).toContain(`Issuer: ${issuer}\n`);
    expect(text).toContain("Not Before: Mar  1 00:00:00 2026 GMT");
    expect(text).toContain("Not After : Feb 27 00:00:00 2036 GMT");
    expect(extension(text, "Basic Constraints")).toEqual(constraints);
    expect(extension(text, "Key Usage")).toEqual(usage);
  });

  test("an SDK certificate on secp256k1, which has a node's profile", () => {
    const text = runOpensslText(getIssued(ec, "sdk/union"));
    expect(text).toContain("Subject: OU=sdk,O=fisco-bcos,CN=sdk\n");
    expect(text).toContain("Issuer: OU=agency,O=fisco-bcos,CN=union\n");
    expect(text).toContain("ASN1 OID: secp256k1");
    expect(extension(text, "Basic Constraints")).toEqual([" critical", "CA:FALSE"]);
  });
});

describe("openssl verifies", () => {
  const verify = (leaf: string, ca: string, ...args: readonly string[]) =>
    openssl(["verify", "-x509_strict", ...args, "-CAfile", "ca.crt", "-untrusted", "leaf.crt", "leaf.crt"], {
      "ca.crt": ca,
      "leaf.crt": leaf,
    });
  // Verify at a fixed time within the validity period, independent of the system clock.
  const now = ["-attime", String(testTime.getTime() / 1000 + 86_400)];

  test.each(["node/node0", "node/node1", "node/node2", "node/node3"])(
    "%s from its bundle, up to the chain certificate",
    (id) => {
      for (const purpose of ["sslserver", "sslclient"])
        expect(
          verify(getIssued(rsa, id).bundle, getIssued(rsa, "chain").bundle, ...now, "-purpose", purpose),
        ).toBe("leaf.crt: OK\n");
    },
  );

  test.each(["sdk/union", "sdk/bank"])("%s on secp256k1", (id) => {
    expect(verify(getIssued(ec, id).bundle, getIssued(ec, "chain").bundle, ...now)).toBe("leaf.crt: OK\n");
  });

  test.each(["channel-node/node0", "sdk/union"])("%s against its agency's channel CA", (id) => {
    for (const purpose of ["sslserver", "sslclient"])
      expect(
        verify(
          getIssued(rsa, id).bundle,
          getIssued(rsa, "channel/union").bundle,
          ...now,
          "-purpose",
          purpose,
        ),
      ).toBe("leaf.crt: OK\n");
  });

  test("that a node certificate is invalid under another chain's CA", () => {
    const { fisco } = planOf(settingsOf(fourNodes));
    const sources = keySources(fisco);
    const random = { ...sources.random, chain: "77".repeat(32) };
    const other = issueAll(fisco.certificates, { ...sources, random }, term);
    expect(() =>
      verify(getIssued(rsa, "node/node0").bundle, getIssued(other, "chain").bundle, ...now),
    ).toThrow();
  });

  test("that an expired certificate is invalid", () => {
    const late = String(Date.parse("2036-02-28T00:00:00Z") / 1000);
    expect(() =>
      verify(getIssued(rsa, "node/node0").bundle, getIssued(rsa, "chain").bundle, "-attime", late),
    ).toThrow();
  });

  test("that a key matches its certificate and the node ID", () => {
    const { certificate, key } = getIssued(rsa, "node/node0");
    const fromKey = openssl(["pkey", "-in", "node.key", "-pubout"], { "node.key": key });
    expect(openssl(["x509", "-in", "node.crt", "-pubkey", "-noout"], { "node.crt": certificate })).toBe(
      fromKey,
    );
    const { fisco } = planOf(settingsOf(fourNodes));
    const random = keySources(fisco).random["node/node0"] ?? "";
    const der = Buffer.from(fromKey.replace(/-----[^-]+-----/g, ""), "base64").toString("hex");
    expect(der.endsWith(`04${nodeId(chainKey(Buffer.from(random, "hex"), "secp256k1"))}`)).toBe(true);
  });
});

test("node.crt contains the node, agency and chain certificates, in this order", () => {
  const { bundle } = getIssued(rsa, "node/node2");
  expect(bundle).toBe(
    getIssued(rsa, "node/node2").certificate +
      getIssued(rsa, "agency/bank").certificate +
      getIssued(rsa, "chain").certificate,
  );
  expect(getIssued(rsa, "chain").bundle).toBe(getIssued(rsa, "chain").certificate);
});

test("on the RSA channel the bundle contains only the certificate", () => {
  expect(getIssued(rsa, "sdk/union").bundle).toBe(getIssued(rsa, "sdk/union").certificate);
});

test("the same keys and validity period produce the same certificates, byte for byte", () => {
  expect([...issuedFor("rsa")]).toEqual([...rsa]);
  expect([...issuedFor("ec")]).toEqual([...ec]);
});

test("serial numbers are unique", () => {
  const numbers = [...ec.values()].map(({ certificate }) =>
    openssl(["x509", "-in", "one.crt", "-noout", "-serial"], { "one.crt": certificate }),
  );
  expect(new Set(numbers).size).toBe(numbers.length);
  for (const number of numbers) expect(number).toMatch(/^serial=[4-7][0-9A-F]{31}\n$/);
});

test("a renewed certificate has the same key", () => {
  const { fisco } = planOf(settingsOf(fourNodes));
  const renewed = issueAll(fisco.certificates, keySources(fisco), {
    ...term,
    notBefore: new Date("2027-03-01T00:00:00Z"),
  });
  expect(getIssued(renewed, "node/node0").key).toBe(getIssued(rsa, "node/node0").key);
  expect(getIssued(renewed, "node/node0").certificate).not.toBe(getIssued(rsa, "node/node0").certificate);
});

test("validity beyond 2049 is encoded as RFC 5280 requires", () => {
  const { fisco } = planOf(settingsOf(fourNodes));
  const long = issueAll(fisco.certificates, keySources(fisco), { ...term, validityDays: 36_500 });
  expect(runOpensslText(getIssued(long, "node/node0"))).toContain("Not After : Feb  5 00:00:00 2126 GMT");
});

test.each([
  { what: "missing key material", random: {}, message: "key chain: missing key material" },
  { what: "a short random value", random: { chain: "11" }, message: "key chain: expected 64 hex digits" },
])("$what is rejected", ({ random, message }) => {
  const planned = planCertificates({ version: "2.9.1", agencies: [], sdkCertificate: "ec" });
  expect(() => issueAll(planned, { random, rsa: {} }, term)).toThrow(message);
});
