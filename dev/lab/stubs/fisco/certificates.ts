import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";

/** A TLS key and its certificate chain. */
export interface Credentials {
  readonly key: string;
  readonly certificate: string;
  /** CA certificates that the peer's certificate must chain to. */
  readonly authority: string;
}

/** Parses the certificates of a PEM file, in order. @throws Error naming the file */
function parseCertificates(name: string, pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  if (blocks.length === 0) throw new Error(`${name}: contains no certificate`);
  return blocks.map((block) => {
    try {
      return new X509Certificate(block);
    } catch {
      throw new Error(`${name}: not a certificate`);
    }
  });
}

/**
 * Returns the node id of a secp256k1 public key: the point without its leading byte, as 128 hex digits.
 * @throws Error for any other key type
 */
export function nodeIdOf(name: string, key: KeyObject): string {
  if (key.asymmetricKeyType !== "ec" || key.asymmetricKeyDetails?.namedCurve !== "secp256k1")
    throw new Error(`${name}: not a key on secp256k1`);
  const { x = "", y = "" } = key.export({ format: "jwk" });
  return [x, y].map((part) => Buffer.from(part, "base64url").toString("hex").padStart(64, "0")).join("");
}

/** Reads a private key in PEM. @throws Error naming the file */
function privateKeyOf(name: string, pem: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch {
    throw new Error(`${name}: not a private key in PEM`);
  }
}

/** Returns the type of a PEM private key. Any non-RSA key is reported as `ec`; validation checks the curve later. */
export function keyKind(pem: string): "rsa" | "ec" {
  return privateKeyOf("key", pem).asymmetricKeyType === "rsa" ? "rsa" : "ec";
}

/**
 * Checks that a node key is on secp256k1 and has 64 hex digits. A key with a leading zero byte has fewer digits, and
 * FISCO BCOS rejects such a key with "Incompleted privateKey".
 */
export function requireNodeKey(name: string, pem: string): void {
  const key = privateKeyOf(name, pem);
  nodeIdOf(name, createPublicKey(key));
  const digits = Buffer.from(key.export({ format: "jwk" }).d ?? "", "base64url");
  if (digits.length !== 32 || digits[0] === 0)
    throw new Error(
      `${name}: Incompleted privateKey: the key has fewer than 64 hex digits; generate another key`,
    );
}

/** The files of one set of credentials, with their names for error messages. */
export interface CredentialFiles {
  readonly names: { readonly key: string; readonly certificate: string; readonly authority: string };
  readonly key: string;
  readonly certificate: string;
  readonly authority: string;
}

/**
 * Validates credentials at the time `now`. The key must match the first certificate, which must not be a CA. Each
 * certificate must be signed by the next, which must be a CA, and the chain must end at the self-signed root CA.
 * All must be within their validity period. An RSA leaf must have no basic constraints.
 * @param kind the leaf's key type
 * @returns the leaf
 * @throws Error for the first violation
 */
export function requireCredentials(files: CredentialFiles, kind: "rsa" | "ec", now: Date): X509Certificate {
  const { names } = files;
  const [leaf, ...above] = parseCertificates(names.certificate, files.certificate);
  const [root, ...more] = parseCertificates(names.authority, files.authority);
  if (!leaf || !root) throw new Error(`${names.certificate}: contains no certificate`);
  if (more.length > 0) throw new Error(`${names.authority}: ${more.length + 1} certificates, expected one`);
  const key = privateKeyOf(names.key, files.key);
  if (!leaf.checkPrivateKey(key)) throw new Error(`${names.key} does not belong to ${names.certificate}`);
  requireKind(names.certificate, leaf.publicKey, kind);
  if (kind === "rsa" && hasBasicConstraints(leaf))
    throw new Error(`${names.certificate}: ${expectingEcKeyError}`);
  if (leaf.ca)
    throw new Error(`${names.certificate}: the first certificate is a CA (basicConstraints CA:TRUE)`);
  if (!root.ca)
    throw new Error(
      `${names.authority}: not a CA. Get ca basic failed (basicConstraints CA:TRUE is missing)`,
    );
  if (!root.verify(root.publicKey)) throw new Error(`${names.authority}: not self-signed`);
  for (const certificate of [leaf, ...above, root]) requireCurrent(names.certificate, certificate, now);
  let below = leaf;
  for (const certificate of above) {
    if (!certificate.ca)
      throw new Error(
        `${names.certificate}: ${nameOf(certificate)} is not a CA (basicConstraints CA:TRUE is missing)`,
      );
    requireSigned(names.certificate, below, certificate);
    below = certificate;
  }
  if (below.fingerprint256 !== root.fingerprint256) requireSigned(names.certificate, below, root);
  return leaf;
}

/** The channel's handshake error for an RSA certificate with CA:FALSE (libchannelserver/ChannelServer.cpp). */
export const expectingEcKeyError =
  "expecting an ec key: an RSA certificate of the channel must not have basicConstraints";

/** Object identifier 2.5.29.19 in DER. */
const basicConstraints = Buffer.from("0603551d13", "hex");

/** Checks whether a certificate has the basicConstraints extension. */
export function hasBasicConstraints(certificate: X509Certificate): boolean {
  return certificate.raw.includes(basicConstraints);
}

function requireKind(name: string, key: KeyObject, kind: "rsa" | "ec"): void {
  if (kind === "ec") return void nodeIdOf(name, key);
  if (key.asymmetricKeyType !== "rsa" || (key.asymmetricKeyDetails?.modulusLength ?? 0) < 2048)
    throw new Error(`${name}: not an RSA key of 2048 bits or more`);
}

function requireSigned(file: string, certificate: X509Certificate, issuer: X509Certificate): void {
  if (!certificate.checkIssued(issuer) || !certificate.verify(issuer.publicKey))
    throw new Error(`${file}: ${nameOf(certificate)} is not signed by ${nameOf(issuer)}`);
}

function requireCurrent(file: string, certificate: X509Certificate, now: Date): void {
  if (now < new Date(certificate.validFrom))
    throw new Error(`${file}: ${nameOf(certificate)} is not valid before ${certificate.validFrom}`);
  if (now > new Date(certificate.validTo))
    throw new Error(`${file}: ${nameOf(certificate)} expired at ${certificate.validTo}`);
}

/** Formats a certificate's subject on one line. */
function nameOf(certificate: X509Certificate): string {
  return certificate.subject.split("\n").join(", ");
}

/** Returns the common name of a subject or issuer, or an empty string. */
export function commonName(name: string): string {
  return /^CN=(.*)$/m.exec(name)?.[1] ?? "";
}
