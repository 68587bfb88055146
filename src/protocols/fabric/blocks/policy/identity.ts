import type { X509Certificate } from "node:crypto";
import type { msp } from "@hyperledger/fabric-protos";
import { p256, p384 } from "@noble/curves/nist.js";
import { sha256 } from "../../../formats/sha256.js";
import type { Signer } from "../../../policy.js";
import {
  certificateId,
  isSignedBy,
  issued,
  isUsableAt,
  memoized,
  parseCertificate,
  parseCrl,
  serialText,
} from "./x509.js";

/** A certificate that claims to belong to an organisation. */
export interface Identity {
  readonly mspId: string;
  /** PEM. */
  readonly certificate: string;
}

/** The principals that an identity satisfies. An invalid identity has none, and `problem` gives the reason. */
export interface Validation extends Signer {
  readonly problem?: string;
}

/** Placeholder for a certificate that is unknown during a preview. */
export const unknownCertificate = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n";

/** The fingerprint of a certificate that cannot be parsed. */
export const unknownKey = "[unknown]";

/** Returns the first 128 bits of the SHA-256 of a certificate's public key, in hex. Renewal does not change it. */
export const keyFingerprint = (certificate: Uint8Array | string): string =>
  keyHash(certificate) ?? unknownKey;

const keyHash = memoized((certificate) => {
  const key = parseCertificate(certificate)?.publicKey.export({ type: "spki", format: "der" });
  return key && sha256(key).slice(0, 32);
});

/** Returns the role that only this certificate has. */
export const certificateRole = (certificate: Uint8Array | string): string =>
  `key:${keyFingerprint(certificate)}#${certificateId(parseCertificate(certificate))}`;

/** Returns the common name of a certificate's subject. */
export function commonName(certificate: Uint8Array | string): string {
  return parseCertificate(certificate)?.subject?.match(/^CN=(.*)$/m)?.[1] ?? unknownKey;
}

/**
 * Validates an identity as Fabric's MSP does (msp/mspimplvalidate.go). Like Fabric, it checks the chain at the start
 * of the certificate's validity period, so expiry is ignored.
 * @param config the MSP of the identity's organisation; undefined if the channel has none
 */
export function validateIdentity(identity: Identity, config: msp.FabricMSPConfig | undefined): Validation {
  const invalid = (problem: string) => ({ principals: [], problem });
  const leaf = parseCertificate(identity.certificate);
  if (!config) return invalid(`${identity.mspId} is not in the channel`);
  if (!leaf || leaf.ca) return invalid("it has no end-entity certificate");
  const cas = certificateAuthorities(config);
  const start = Date.parse(leaf.validFrom) + 1000;
  const [issuer, second] = cas.filter((ca) => issued(ca, leaf) && Date.parse(ca.validFrom) <= start);
  if (!issuer) return invalid("its CA is not in the MSP, or is newer than the certificate");
  if (second) return invalid("it has more than one certificate chain");
  if (cas.some((ca) => !issued(ca, ca) && issued(issuer, ca)))
    return invalid("its CA is not a leaf of the MSP's CA hierarchy");
  const chain = new Set([leaf, issuer]);
  for (const one of chain)
    if (one !== leaf && !issued(one, one)) chain.add(cas.find((ca) => issued(ca, one)) ?? one);
  if (!issuer.ca || ![...chain].every((one) => isUsableAt(one, start)))
    return invalid("its chain has an expired CA, or a key usage, extension or algorithm that Fabric rejects");
  const crls = config.getRevocationListList_asU8();
  if (!crls.every(isValidCrl)) return invalid("a CRL is malformed or has no Authority Key Identifier");
  if (serialsRevokedBy(issuer, crls).includes(serialText(leaf.serialNumber))) return invalid("it is revoked");

  const units = [leaf.toLegacyObject().subject?.OU ?? []].flat();
  const isAllowed = (unit: msp.FabricOUIdentifier | undefined) => {
    const pinned = unit?.getCertificate_asU8();
    return !pinned?.length || certificateId(parseCertificate(pinned)) === certificateId(issuer);
  };
  const required = config.getOrganizationalUnitIdentifiersList();
  if (
    required.length > 0 &&
    !required.some((one) => units.includes(one.getOrganizationalUnitIdentifier()) && isAllowed(one))
  )
    return invalid("it lacks the OU that the MSP requires");
  const named = units.flatMap((name) =>
    nodeUnits(config).filter(([, one]) => one?.getOrganizationalUnitIdentifier() === name),
  );
  const roles = named.every(([, unit]) => isAllowed(unit)) ? named.map(([role]) => role) : [];
  if (nodeUnits(config).some(([, unit]) => unit) && roles.length !== 1)
    return invalid(`it matches ${roles.length} NodeOUs, and must match one`);
  if (
    config
      .getAdminsList_asU8()
      .some((admin) => certificateId(parseCertificate(admin)) === certificateId(leaf))
  )
    roles.push("admin");
  const all = ["member", ...roles, certificateRole(identity.certificate)];
  return { principals: all.map((role) => `${identity.mspId}.${role}`) };
}

/** Returns an MSP's NodeOUs by role, or none if they are disabled. */
export function nodeUnits(config: msp.FabricMSPConfig): [string, msp.FabricOUIdentifier | undefined][] {
  const units = config.getFabricNodeOus();
  if (!units?.getEnable()) return [];
  return [
    ["admin", units.getAdminOuIdentifier()],
    ["client", units.getClientOuIdentifier()],
    ["orderer", units.getOrdererOuIdentifier()],
    ["peer", units.getPeerOuIdentifier()],
  ];
}

/** Returns the serial numbers (hex) that an MSP's CRLs revoke. Only CRLs signed by one of the MSP's CAs count. */
export function revokedSerials(config: msp.FabricMSPConfig): string[] {
  const crls = config.getRevocationListList_asU8();
  return certificateAuthorities(config).flatMap((ca) => serialsRevokedBy(ca, crls));
}

/** Returns an MSP's non-empty CRLs that this CA signed, as PEM. */
export function crlsSignedBy(config: msp.FabricMSPConfig, caCertificate: string): string[] {
  const ca = parseCertificate(caCertificate);
  return config.getRevocationListList_asU8().flatMap((bytes) => {
    const stored = Buffer.from(bytes);
    if (!ca || serialsRevokedBy(ca, [bytes]).length === 0) return [];
    return stored.includes("-----BEGIN")
      ? [stored.toString()]
      : [`-----BEGIN X509 CRL-----\n${stored.toString("base64")}\n-----END X509 CRL-----\n`];
  });
}

/** Returns the serial numbers (hex) that a CRL revokes. There are none unless this CA signed it. Both are PEM. */
export function serialsInCrl(crl: string, caCertificate: string): string[] {
  const ca = parseCertificate(caCertificate);
  return ca ? serialsRevokedBy(ca, [Buffer.from(crl)]) : [];
}

/** Checks that Fabric can use a CRL. With any other, it rejects every identity of the MSP. */
export function isValidCrl(bytes: Uint8Array): boolean {
  return parseCrl(bytes) !== undefined;
}

const curves = new Map(Object.entries({ prime256v1: p256, secp384r1: p384 }));
const hashFamilies = new Map(Object.entries({ SHA2: "sha256", SHA3: "sha3-256" }));

/**
 * Verifies an identity's signature as Fabric does, which rejects RSA and a high S.
 * @param capabilities those of the channel group. Ed25519 needs V3_0
 */
export function verifySignature(
  { content, signature }: Readonly<Record<"content" | "signature", Uint8Array>>,
  certificate: string,
  config: msp.FabricMSPConfig | undefined,
  capabilities: readonly string[],
): boolean {
  const key = parseCertificate(certificate)?.publicKey;
  const hash = hashFamilies.get(config?.getCryptoConfig()?.getSignatureHashFamily() || "SHA2");
  if (!key || !hash) return false;
  if (key.asymmetricKeyType === "ed25519")
    return capabilities.includes("V3_0") && isSignedBy(key, null, content, signature);
  const curve = curves.get(key.asymmetricKeyDetails?.namedCurve ?? "");
  return (
    isSignedBy(key, hash, content, signature) &&
    curve?.Signature.fromBytes(signature, "der").hasHighS() === false
  );
}

function serialsRevokedBy(ca: X509Certificate, crls: readonly Uint8Array[]): string[] {
  return crls.map(parseCrl).flatMap((crl) => (crl?.isFrom(ca) ? crl.serials : []));
}

/** Returns an MSP's distinct root and intermediate CAs. */
export function certificateAuthorities(config: msp.FabricMSPConfig): X509Certificate[] {
  const all = [...config.getRootCertsList_asU8(), ...config.getIntermediateCertsList_asU8()];
  return [
    ...new Map(
      all.flatMap((one) => parseCertificate(one) ?? []).map((ca) => [ca.fingerprint256, ca]),
    ).values(),
  ];
}
