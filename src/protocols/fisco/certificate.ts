import { createHash, createPublicKey, type KeyObject, verify, X509Certificate } from "node:crypto";
import { Attributes, CertificationRequest, CertificationRequestInfo } from "@peculiar/asn1-csr";
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import { BasicConstraints, KeyUsage, KeyUsageFlags } from "@peculiar/asn1-x509";
import { InvalidFileError } from "../exchange.js";
import { sha256 } from "../formats/sha256.js";
import type { Signer } from "./signer.js";

/** The purpose of a certificate. Each has its own extensions. */
export type CertificateUse = "authority" | "node" | "channel" | "signing" | "encryption";

/** A distinguished name in build_chain.sh's form: `/CN=…/O=…/OU=…`, in this order. */
export interface SubjectName {
  readonly commonName: string;
  readonly organization: string;
  readonly organizationalUnit: string;
}

/** A validity period. The start is stored in the state, so that certificates do not change on every run. */
export interface ValidityPeriod {
  readonly notBefore: Date;
  readonly validityDays: number;
}

/** The content of a certificate, and its issuer. */
export interface CertificateRequest {
  readonly subject: SubjectName;
  readonly use: CertificateUse;
  /** Key of the certificate's holder. */
  readonly holder: Pick<Signer, "publicKey">;
  readonly issuer: { readonly subject: SubjectName; readonly key: Signer };
  readonly term: ValidityPeriod;
}

const dayMs = 86_400_000;

/** Issues an X.509 v3 certificate in PEM. The same request produces the same certificate, byte for byte. */
export function issueCertificate(request: CertificateRequest): string {
  // The serial number is derived from all other content, so that it is unique per CA.
  const unnumbered = AsnConvert.serialize(content(request, Uint8Array.of(1)));
  const serial = Buffer.from(sha256(new Uint8Array(unnumbered)), "hex").subarray(0, 16);
  serial[0] = ((serial[0] ?? 0) & 0x7f) | 0x40;
  const signed = content(request, serial);
  const signature = request.issuer.key.sign(new Uint8Array(AsnConvert.serialize(signed)));
  const certificate = new x509.Certificate({
    tbsCertificate: signed,
    signatureAlgorithm: algorithmOf(request.issuer.key),
    signatureValue: bufferOf(signature),
  });
  return new X509Certificate(new Uint8Array(AsnConvert.serialize(certificate))).toString();
}

/** Returns a PKCS#10 certificate signing request in PEM. */
export function signingRequest(subject: SubjectName, key: Signer): string {
  const info = new CertificationRequestInfo({
    subject: nameOf(subject),
    subjectPKInfo: AsnConvert.parse(key.publicKey, x509.SubjectPublicKeyInfo),
    attributes: new Attributes([]),
  });
  const request = new CertificationRequest({
    certificationRequestInfo: info,
    signatureAlgorithm: algorithmOf(key),
    signature: bufferOf(key.sign(new Uint8Array(AsnConvert.serialize(info)))),
  });
  const body = Buffer.from(AsnConvert.serialize(request))
    .toString("base64")
    .replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN CERTIFICATE REQUEST-----\n${body}-----END CERTIFICATE REQUEST-----\n`;
}

/** Returns the RSA key of a CSR. @throws InvalidFileError unless its signature proves possession of that key */
export function requestedKey(csr: string): KeyObject {
  try {
    const der = Buffer.from(csr.replace(/-----[^-]+-----/g, ""), "base64");
    const { certificationRequestInfo: info, signature } = AsnConvert.parse(der, CertificationRequest);
    const spki = Buffer.from(AsnConvert.serialize(info.subjectPKInfo));
    const key = createPublicKey({ key: spki, type: "spki", format: "der" });
    const isStrong =
      key.asymmetricKeyType === "rsa" && (key.asymmetricKeyDetails?.modulusLength ?? 0) >= 2048;
    if (isStrong && verify("sha256", Buffer.from(AsnConvert.serialize(info)), key, Buffer.from(signature)))
      return key;
  } catch {
    // Reported below.
  }
  throw new InvalidFileError("the CSR is not signed with SHA-256 by its own RSA key of 2048 bits or more");
}

function content({ subject, use, holder, issuer, term }: CertificateRequest, serial: Uint8Array) {
  const start = Math.floor(term.notBefore.getTime() / 1000) * 1000;
  const { basicConstraints, keyUsage } = profiles[use];
  const subjectKey = new x509.SubjectKeyIdentifier(keyIdentifier(holder.publicKey));
  const authorityKey = new x509.AuthorityKeyIdentifier({
    keyIdentifier: new x509.KeyIdentifier(keyIdentifier(issuer.key.publicKey)),
  });
  const extensions = [
    ...(basicConstraints ? [extension(x509.id_ce_basicConstraints, "critical", basicConstraints)] : []),
    extension(x509.id_ce_keyUsage, "critical", keyUsage),
    extension(x509.id_ce_subjectKeyIdentifier, "non-critical", subjectKey),
    extension(x509.id_ce_authorityKeyIdentifier, "non-critical", authorityKey),
  ];
  return new x509.TBSCertificate({
    version: x509.Version.v3,
    serialNumber: bufferOf(serial),
    signature: algorithmOf(issuer.key),
    issuer: nameOf(issuer.subject),
    validity: new x509.Validity({
      notBefore: new Date(start),
      notAfter: new Date(start + term.validityDays * dayMs),
    }),
    subject: nameOf(subject),
    subjectPublicKeyInfo: AsnConvert.parse(holder.publicKey, x509.SubjectPublicKeyInfo),
    extensions: new x509.Extensions(extensions),
  });
}

function extension(id: string, criticality: "critical" | "non-critical", value: object): x509.Extension {
  return new x509.Extension({
    extnID: id,
    critical: criticality === "critical",
    extnValue: new OctetString(AsnConvert.serialize(value)),
  });
}

/** Builds the name with one attribute per RDN, in UTF-8 as OpenSSL does. */
function nameOf({ commonName, organization, organizationalUnit }: SubjectName): x509.Name {
  const part = (type: string, value: string) =>
    new x509.RelativeDistinguishedName([
      new x509.AttributeTypeAndValue({ type, value: new x509.AttributeValue({ utf8String: value }) }),
    ]);
  return new x509.Name([
    part("2.5.4.3", commonName),
    part("2.5.4.10", organization),
    part("2.5.4.11", organizationalUnit),
  ]);
}

/** RFC 5758, 3.2 and GM/T 0015: no parameters for ECDSA and SM2; RFC 4055, 5: NULL for RSA. */
const algorithms = {
  "ecdsa-with-sha256": { algorithm: "1.2.840.10045.4.3.2" },
  "rsa-with-sha256": { algorithm: "1.2.840.113549.1.1.11", parameters: null },
  "sm2-with-sm3": { algorithm: "1.2.156.10197.1.501" },
};

const algorithmOf = ({ algorithm }: Signer) => new x509.AlgorithmIdentifier(algorithms[algorithm]);

/** RFC 5280, 4.2.1.2, method 1: SHA-1 of the public key's bits. */
function keyIdentifier(publicKey: Uint8Array): ArrayBuffer {
  const { subjectPublicKey } = AsnConvert.parse(publicKey, x509.SubjectPublicKeyInfo);
  return bufferOf(createHash("sha1").update(new Uint8Array(subjectPublicKey)).digest());
}

function bufferOf(bytes: Uint8Array): ArrayBuffer {
  return Uint8Array.from(bytes).buffer;
}

/** The extensions of a certificate. */
interface CertificateProfile {
  /** If absent, the extension is omitted. */
  readonly basicConstraints?: BasicConstraints;
  readonly keyUsage: KeyUsage;
}

const {
  keyCertSign,
  cRLSign,
  digitalSignature,
  nonRepudiation,
  keyEncipherment,
  keyAgreement,
  dataEncipherment,
} = KeyUsageFlags;

/**
 * Extensions by use. build_chain.sh has `v4_req` (CA:TRUE) for agencies and `v3_req` (CA:FALSE, nonRepudiation,
 * digitalSignature, keyEncipherment) for nodes. Its chain CA has no extensions; nodes then log "Get ca basic failed".
 *
 * An RSA channel certificate must not have CA:FALSE. A node reads the basic constraints of an SDK's certificate and,
 * for a leaf, requests an EC key from OpenSSL. This leaves an error in the thread's error queue, which aborts the
 * handshake whenever the SDK's messages arrive fragmented ("expecting an ec key"; FISCO-BCOS
 * libchannelserver/ChannelServer.cpp, libnetwork/Common.cpp; observed with OpenSSL 3.0). Upstream's certificates are
 * X.509 v1 without extensions, so they have no basic constraints either.
 */
const profiles: Readonly<Record<CertificateUse, CertificateProfile>> = {
  authority: {
    basicConstraints: new BasicConstraints({ cA: true }),
    keyUsage: new KeyUsage(keyCertSign | cRLSign),
  },
  node: {
    basicConstraints: new BasicConstraints({ cA: false }),
    keyUsage: new KeyUsage(nonRepudiation | digitalSignature | keyEncipherment),
  },
  channel: { keyUsage: new KeyUsage(digitalSignature | keyEncipherment) },
  // SM TLS has two certificates for each side: `v3_req` and `v3enc_req` in build_chain.sh.
  signing: {
    basicConstraints: new BasicConstraints({ cA: false }),
    keyUsage: new KeyUsage(nonRepudiation | digitalSignature),
  },
  encryption: {
    basicConstraints: new BasicConstraints({ cA: false }),
    keyUsage: new KeyUsage(keyAgreement | keyEncipherment | dataEncipherment),
  },
};
