/** The credentials of Fabric CA's REST API (fabric-ca, swagger/swagger-fabric-ca.json and util/util.go). */

import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { p256 } from "@noble/curves/nist.js";
import { CertificationRequest, CertificationRequestInfo } from "@peculiar/asn1-csr";
import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import { contentOf, ecdsaWithSha256 } from "./certificate.js";

const commonNameId = "2.5.4.3";

/** Returns the CSR with which an identity enrolls, PEM. @param key P-256, PEM */
export function enrollmentRequest(identity: string, key: string): string {
  const value = new x509.AttributeValue({ utf8String: identity });
  const name = new x509.AttributeTypeAndValue({ type: commonNameId, value });
  const publicKey = createPublicKey(key).export({ type: "spki", format: "der" });
  const certificationRequestInfo = new CertificationRequestInfo({
    subject: new x509.Name([new x509.RelativeDistinguishedName([name])]),
    subjectPKInfo: AsnConvert.parse(publicKey, x509.SubjectPublicKeyInfo),
  });
  const content = new Uint8Array(AsnConvert.serialize(certificationRequestInfo));
  const request = new CertificationRequest({
    certificationRequestInfo,
    signatureAlgorithm: ecdsaWithSha256,
    signature: Uint8Array.from(sign("sha256", content, key)).buffer,
  });
  const lines = Buffer.from(AsnConvert.serialize(request))
    .toString("base64")
    .replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN CERTIFICATE REQUEST-----\n${lines}-----END CERTIFICATE REQUEST-----\n`;
}

/** Returns the `Authorization` header of an enrolled identity's request. The server rejects a high S. */
export function authorizationToken(
  { certificate, key }: Readonly<Record<"certificate" | "key", string>>,
  { method, path, body }: Readonly<Record<"method" | "path" | "body", string>>,
): string {
  const base64 = (content: string | Uint8Array) => Buffer.from(content).toString("base64");
  const signed = [method, ...[path, body, certificate].map(base64)].join(".");
  const scalar = Buffer.from(createPrivateKey(key).export({ format: "jwk" }).d ?? "", "base64url");
  const signature = p256.sign(Buffer.from(signed), scalar, { format: "der", lowS: true });
  return `${base64(certificate)}.${base64(signature)}`;
}

/** Returns the identity that has enrolled for a certificate. Unlike a printed subject, it has no escapes. */
export function enrollmentIdOf(certificate: string): string {
  const names = [...contentOf(certificate).subject].flatMap((part) => [...part]);
  return names.findLast(({ type }) => type === commonNameId)?.value.toString() ?? "";
}
