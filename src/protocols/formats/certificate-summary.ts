import { createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
import { sha256 } from "./sha256.js";

/** The fields of a certificate that identify it. */
export interface CertificateSummary {
  /** Common name of the subject. */
  readonly name: string;
  /** Common name of the CA. */
  readonly issuer: string;
  /** Hexadecimal, without leading zeros. */
  readonly serial: string;
  /** `sha256:` and the hash of the public key. */
  readonly key: string;
  /** ISO 8601. */
  readonly notBefore: string;
  readonly notAfter: string;
}

/** @throws Error if `pem` is not a certificate */
export function summarize(pem: string): CertificateSummary {
  const certificate = new X509Certificate(pem);
  const commonName = (name: string) => /^CN=(.*)$/m.exec(name)?.[1] ?? name;
  return {
    name: commonName(certificate.subject),
    issuer: commonName(certificate.issuer),
    serial: BigInt(`0x${certificate.serialNumber}`).toString(16),
    key: fingerprintOf(certificate.publicKey),
    notBefore: new Date(certificate.validFrom).toISOString(),
    notAfter: new Date(certificate.validTo).toISOString(),
  };
}

/** Returns `sha256:` and the hash of a public key. @param key the key, or its PEM */
export function fingerprintOf(key: KeyObject | string): string {
  const parsed = typeof key === "string" ? createPublicKey(key) : key;
  return `sha256:${sha256(parsed.export({ type: "spki", format: "der" }))}`;
}

/** Compares public keys. For two key types, `equals` leaves an OpenSSL error behind, which fails the next signature. */
export const isSameKey = (one: KeyObject, other: KeyObject): boolean =>
  one.asymmetricKeyType === other.asymmetricKeyType && one.equals(other);

/** Splits PEM text into its certificates. */
export function certificatesIn(pem: string): string[] {
  return pem.split(/(?=-----BEGIN CERTIFICATE-----)/);
}
