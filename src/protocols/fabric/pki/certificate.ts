import { createHash, createPrivateKey, createPublicKey, X509Certificate } from "node:crypto";
import { p256 } from "@noble/curves/nist.js";
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import { isUnknownAddress } from "../../formats/ipv4.js";
import type { Unsigned } from "../../formats/unsigned.js";

/** What a user's certificate holds in addition to its name. */
export interface Enrollment {
  readonly attributes: Readonly<Record<string, string>>;
  /** The public key from its CSR, PEM. Absent if the stack holds the key. */
  readonly publicKey?: string | undefined;
}

export const ecdsaWithSha256 = new x509.AlgorithmIdentifier({ algorithm: "1.2.840.10045.4.3.2" });

/** The extension that holds attributes as JSON (fabric-ca, lib/attrmgr; fabric-chaincode-go, pkg/attrmgr). */
const attributesId = "1.2.3.4.5.6.7.8.1";

/** Signs a certificate or a CRL. The same input gives the same bytes (RFC 6979). @param key P-256, PEM */
export function signWithKey({ content, withSignature }: Unsigned<string>, key: string): string {
  const scalar = Buffer.from(createPrivateKey(key).export({ format: "jwk" }).d ?? "", "base64url");
  // A normalised S would change half of the certificates that nodes already have.
  return withSignature(p256.sign(content, scalar, { format: "der", lowS: false }));
}

/** Returns a non-critical extension. */
export function extension(extnID: string, value: object): x509.Extension {
  return new x509.Extension({ extnID, extnValue: new OctetString(AsnConvert.serialize(value)) });
}

/** Returns the extension that names a CA's key. @throws Error when its certificate has no Subject Key Identifier */
export function authorityKeyId({ extensions }: x509.TBSCertificate): x509.Extension {
  const keyId = extensions?.find(({ extnID }) => extnID === x509.id_ce_subjectKeyIdentifier);
  if (!keyId) throw new Error("the CA's certificate has no Subject Key Identifier");
  const keyIdentifier = AsnConvert.parse(keyId.extnValue, x509.KeyIdentifier);
  return extension(x509.id_ce_authorityKeyIdentifier, new x509.AuthorityKeyIdentifier({ keyIdentifier }));
}

/** Returns the signed part of a certificate. */
export const contentOf = (pem: string) =>
  AsnConvert.parse(new X509Certificate(pem).raw, x509.Certificate).tbsCertificate;

const publicKeyInfo = (pem: string) =>
  AsnConvert.parse(createPublicKey(pem).export({ type: "spki", format: "der" }), x509.SubjectPublicKeyInfo);

/** Returns a certificate with a serial number that is derived from its content. */
function unsigned(tbsCertificate: x509.TBSCertificate): Unsigned<string> {
  const digest = createHash("sha256")
    .update(new Uint8Array(AsnConvert.serialize(tbsCertificate)))
    .digest();
  tbsCertificate.serialNumber = Uint8Array.of(0x40, ...digest.subarray(0, 15)).buffer;
  return {
    content: new Uint8Array(AsnConvert.serialize(tbsCertificate)),
    withSignature(signature) {
      const signatureValue = Uint8Array.from(signature).buffer;
      const certificate = new x509.Certificate({
        tbsCertificate,
        signatureAlgorithm: ecdsaWithSha256,
        signatureValue,
      });
      return new X509Certificate(new Uint8Array(AsnConvert.serialize(certificate))).toString();
    },
  };
}

/** The content of a certificate, except its validity. */
export interface CertificateRequest {
  readonly commonName: string;
  readonly organization?: string;
  readonly organizationalUnit?: string;
  /** PEM. */
  readonly publicKey: string;
  /** The CA's certificate, PEM. Default: the certificate is self-signed. */
  readonly issuer?: string;
  /** Key usages, named as in Pulumi's TLS provider. With `cert_signing`, the certificate is a CA. */
  readonly profile: readonly string[];
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
}

const keyUsages: Readonly<Record<string, number>> = {
  digital_signature: x509.KeyUsageFlags.digitalSignature,
  key_encipherment: x509.KeyUsageFlags.keyEncipherment,
  cert_signing: x509.KeyUsageFlags.keyCertSign,
  crl_signing: x509.KeyUsageFlags.cRLSign,
};
const extendedKeyUsages: Readonly<Record<string, string>> = {
  server_auth: x509.id_kp_serverAuth,
  client_auth: x509.id_kp_clientAuth,
};

type Validity = Readonly<Record<"notBefore" | "notAfter", Date>>;

/** Builds a certificate with the subject and extensions that Pulumi's TLS provider would give it. */
export function certificateFor(request: CertificateRequest, validity: Validity): Unsigned<string> {
  const { organization, organizationalUnit, commonName, profile, dnsNames = [], ipAddresses = [] } = request;
  const parts = { "2.5.4.10": organization, "2.5.4.11": organizationalUnit, "2.5.4.3": commonName };
  const subject = new x509.Name();
  for (const [type, utf8String] of Object.entries(parts)) {
    const value = utf8String && new x509.AttributeValue({ utf8String });
    if (value)
      subject.push(new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type, value })]));
  }
  const issuer = request.issuer === undefined ? undefined : contentOf(request.issuer);
  const subjectPublicKeyInfo = publicKeyInfo(request.publicKey);
  // RFC 5280, 4.2.1.2, method 1.
  const keyId = createHash("sha1").update(new Uint8Array(subjectPublicKeyInfo.subjectPublicKey)).digest();
  const cA = profile.includes("cert_signing");
  const usage = new x509.KeyUsage(profile.reduce((bits, use) => bits | (keyUsages[use] ?? 0), 0));
  const extended = profile.flatMap((use) => extendedKeyUsages[use] ?? []);
  const names = [
    ...dnsNames.map((dNSName) => ({ dNSName })),
    ...ipAddresses.filter((one) => !isUnknownAddress(one)).map((iPAddress) => ({ iPAddress })),
  ].map((name) => new x509.GeneralName(name));
  const critical = (one: x509.Extension) => Object.assign(one, { critical: true });
  const extensions = [
    critical(extension(x509.id_ce_keyUsage, usage)),
    extended.length > 0 && extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage(extended)),
    critical(extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA }))),
    cA && extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(Uint8Array.from(keyId))),
    issuer && authorityKeyId(issuer),
    names.length > 0 && extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(names)),
  ];
  return unsigned(
    new x509.TBSCertificate({
      version: x509.Version.v3,
      signature: ecdsaWithSha256,
      issuer: issuer?.subject ?? subject,
      subject,
      validity: new x509.Validity(validity),
      subjectPublicKeyInfo,
      extensions: new x509.Extensions(extensions.flatMap((one) => one || [])),
    }),
  );
}

/**
 * Builds a copy of a user's certificate with attributes or the user's own key, which Pulumi's TLS provider cannot do.
 * The name, role and validity are the original's, so nothing else of a CSR is used, and renewal needs no other code.
 */
export function enroll(original: string, { attributes, publicKey }: Enrollment): Unsigned<string> {
  const content = contentOf(original);
  if (publicKey !== undefined) content.subjectPublicKeyInfo = publicKeyInfo(publicKey);
  if (Object.keys(attributes).length > 0) {
    const extnValue = new OctetString(Uint8Array.from(Buffer.from(JSON.stringify({ attrs: attributes }))));
    content.extensions?.push(new x509.Extension({ extnID: attributesId, extnValue }));
  }
  return unsigned(content);
}

/** Checks whether a certificate is this one with a signature. */
export function hasContent(pem: string, { content }: Unsigned<string>): boolean {
  return new X509Certificate(pem).raw.includes(Buffer.from(content));
}

/** Returns the attributes of a certificate. */
export function attributesIn(pem: string): Readonly<Record<string, string>> {
  const found = contentOf(pem).extensions?.find(({ extnID }) => extnID === attributesId);
  return found ? JSON.parse(Buffer.from(found.extnValue.buffer).toString()).attrs : {};
}

/** Returns a self-signed certificate for 127.0.0.1, for both ends of a local TLS connection. @param key P-256, PEM */
export function loopbackCertificate(key: string, validity: Validity): string {
  const subject = { commonName: "consortium shell", ipAddresses: ["127.0.0.1"], publicKey: key };
  return signWithKey(certificateFor({ ...subject, profile: ["digital_signature"] }, validity), key);
}
