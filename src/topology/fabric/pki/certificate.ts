import { createHash, createPrivateKey, createPublicKey, X509Certificate } from "node:crypto";
import { p256 } from "@noble/curves/nist.js";
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import type { Enrollment } from "../types.js";

export const ecdsaWithSha256 = new x509.AlgorithmIdentifier({ algorithm: "1.2.840.10045.4.3.2" });

/** The extension that holds attributes as JSON (fabric-ca, lib/attrmgr; fabric-chaincode-go, pkg/attrmgr). */
const attributesId = "1.2.3.4.5.6.7.8.1";

/** Signs an ASN.1 structure. The same input gives the same bytes (RFC 6979). @param key P-256, PEM */
export function signatureOf(content: object, key: string): ArrayBuffer {
  const scalar = Buffer.from(createPrivateKey(key).export({ format: "jwk" }).d ?? "", "base64url");
  const signature = p256.sign(new Uint8Array(AsnConvert.serialize(content)), scalar, { prehash: true });
  return Uint8Array.from(signature.toBytes("der")).buffer;
}

/** Returns a non-critical extension. */
export function extension(extnID: string, value: object): x509.Extension {
  return new x509.Extension({ extnID, extnValue: new OctetString(AsnConvert.serialize(value)) });
}

const contentOf = (pem: string) =>
  AsnConvert.parse(new X509Certificate(pem).raw, x509.Certificate).tbsCertificate;

const publicKeyInfo = (pem: string) =>
  AsnConvert.parse(createPublicKey(pem).export({ type: "spki", format: "der" }), x509.SubjectPublicKeyInfo);

/** Signs a certificate, with a serial number that is derived from its content. */
function signed(tbsCertificate: x509.TBSCertificate, key: string): string {
  const digest = createHash("sha256")
    .update(new Uint8Array(AsnConvert.serialize(tbsCertificate)))
    .digest();
  tbsCertificate.serialNumber = Uint8Array.of(0x40, ...digest.subarray(0, 15)).buffer;
  const signatureValue = signatureOf(tbsCertificate, key);
  const certificate = new x509.Certificate({
    tbsCertificate,
    signatureAlgorithm: ecdsaWithSha256,
    signatureValue,
  });
  return new X509Certificate(new Uint8Array(AsnConvert.serialize(certificate))).toString();
}

/**
 * Issues a copy of a user's certificate with attributes or the user's own key, which Pulumi's TLS provider cannot do.
 * The name, role and validity are the original's, so nothing else of a CSR is used, and renewal needs no other code.
 * @param caKey the private key of the original's CA, PEM
 */
export function enroll(original: string, { attributes, publicKey }: Enrollment, caKey: string): string {
  const content = contentOf(original);
  if (publicKey !== undefined) content.subjectPublicKeyInfo = publicKeyInfo(publicKey);
  if (Object.keys(attributes).length > 0) {
    const extnValue = new OctetString(Uint8Array.from(Buffer.from(JSON.stringify({ attrs: attributes }))));
    content.extensions?.push(new x509.Extension({ extnID: attributesId, extnValue }));
  }
  return signed(content, caKey);
}

/** Returns the attributes of a certificate. */
export function attributesIn(pem: string): Readonly<Record<string, string>> {
  const found = contentOf(pem).extensions?.find(({ extnID }) => extnID === attributesId);
  return found ? JSON.parse(Buffer.from(found.extnValue.buffer).toString()).attrs : {};
}

/** Returns a self-signed certificate for 127.0.0.1, for both ends of a local TLS connection. @param key P-256, PEM */
export function loopbackCertificate(key: string, validity: { notBefore: Date; notAfter: Date }): string {
  const value = new x509.AttributeValue({ utf8String: "consortium shell" });
  const name = new x509.Name([
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type: "2.5.4.3", value })]),
  ]);
  const addresses = new x509.SubjectAlternativeName([new x509.GeneralName({ iPAddress: "127.0.0.1" })]);
  const content = new x509.TBSCertificate({
    version: x509.Version.v3,
    signature: ecdsaWithSha256,
    issuer: name,
    subject: name,
    validity: new x509.Validity(validity),
    subjectPublicKeyInfo: publicKeyInfo(key),
    extensions: new x509.Extensions([extension(x509.id_ce_subjectAltName, addresses)]),
  });
  return signed(content, key);
}
