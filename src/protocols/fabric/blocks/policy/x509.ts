/** Reads the certificates and CRLs of a channel as Fabric does. OpenSSL would skip PEM blocks that Fabric uses. */
import { type KeyObject, verify, X509Certificate } from "node:crypto";
import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import { sha256 } from "../../../formats/sha256.js";

/**
 * Returns the first PEM block, whatever its label (Go's encoding/pem). Go skips a malformed block, and its versions
 * differ in how, so nothing is read from such a text.
 */
function firstBlock(bytes: Uint8Array | string) {
  const text = Buffer.from(bytes).toString("latin1");
  const start = text.indexOf("-----BEGIN");
  const lines = text.slice(start).split(/\r?\n/);
  const label = /^-----BEGIN ([^\n]*)-----[ \t]*$/.exec(lines[0] ?? "")?.[1];
  const end = lines.findIndex((line, index) => index > 0 && line.includes("-----"));
  if (label === undefined || (start > 0 && text[start - 1] !== "\n")) return undefined;
  const last = lines[end] ?? "";
  const expected = `-----END ${label}-----`;
  if (!last.startsWith(expected) || /[^ \t]/.test(last.slice(expected.length))) return undefined;
  const first = lines.findIndex((line, index) => index > 0 && !line.includes(":"));
  const body = lines
    .slice(first, end)
    .join("")
    .replace(/[ \t\r]/g, "");
  const der = Buffer.from(body, "base64");
  if (der.toString("base64") !== body) return undefined;
  return {
    label,
    der,
    isAlone: first === 1 && `${text.slice(0, start)}${lines.slice(end + 1).join("")}`.trim() === "",
  };
}

/** Checks that a text is one PEM block with this label and nothing else, so that every parser reads the same. */
export function isPlainPem(bytes: Uint8Array | string, label: "CERTIFICATE" | "X509 CRL"): boolean {
  const block = firstBlock(bytes);
  return block?.label === label && block.isAlone;
}

/** Returns the certificate that Fabric reads from an entry of an MSP, or undefined if that is not certain. */
export const parseCertificate = memoized((bytes) => {
  const body = firstBlock(bytes)
    ?.der.toString("base64")
    .replace(/.{64}(?=.)/g, "$&\n");
  // Given DER, Node.js would prefer a PEM block inside one of the certificate's fields.
  const certificate = new X509Certificate(
    `-----BEGIN CERTIFICATE-----\n${body}\n-----END CERTIFICATE-----\n`,
  );
  // The getter throws if OpenSSL does not know the type of the key.
  return certificate.publicKey && certificate;
});

/** Skips malformed blocks, as current versions of Go do. For finding a certificate's owner, never for trusting it. */
export function probableCertificate(bytes: Uint8Array): X509Certificate | undefined {
  return parseCertificate(
    Buffer.from(bytes)
      .toString()
      .split(/(?<=\n)(?=-----BEGIN )/)
      .find(firstBlock) ?? "",
  );
}

const parseFields = memoized((der) => AsnConvert.parse(der, x509.Certificate));

/** Identifies a certificate. Fabric rewrites the S of an ECDSA signature, so only the start of the signature counts. */
export function certificateId(certificate: X509Certificate | undefined): string | undefined {
  const { tbsCertificateRaw: content, signatureValue } = (certificate && parseFields(certificate.raw)) ?? {};
  if (!content || !signatureValue) return undefined;
  return sha256(Buffer.concat([Buffer.from(content), Buffer.from(signatureValue).subarray(3, 30)])).slice(
    0,
    32,
  );
}

/** The hash functions of the signature algorithms that Go accepts: ECDSA, RSA and Ed25519, which has none. */
const hashes = new Map([
  ...["sha256", "sha384", "sha512"].flatMap((hash, index): [string, string | null][] => [
    [`1.2.840.10045.4.3.${2 + index}`, hash],
    [`1.2.840.113549.1.1.${11 + index}`, hash],
  ]),
  ["1.3.101.112", null],
]);
const rsaPss = "1.2.840.113549.1.1.10";

/** The extensions that may be critical (crypto/x509, parser.go). */
const handled = [15, 17, 19, 30, 31, 32, 33, 36, 37, 54].map((number) => `2.5.29.${number}`);

/** Checks that Go accepts a certificate in a chain at this time, in milliseconds. Name constraints are not evaluated. */
export function isUsableAt(certificate: X509Certificate, time: number): boolean {
  const fields = parseFields(certificate.raw);
  if (!fields || !(Date.parse(certificate.validFrom) <= time && time <= Date.parse(certificate.validTo)))
    return false;
  const { algorithm } = fields.signatureAlgorithm;
  // Fabric asks for no extended key usage, and Go's default is serverAuth.
  const { keyUsage = [x509.anyExtendedKeyUsage] } = certificate;
  return (
    (hashes.has(algorithm) || algorithm === rsaPss || (certificate.ca && issued(certificate, certificate))) &&
    keyUsage.some((one) => one === x509.id_kp_serverAuth || one === x509.anyExtendedKeyUsage) &&
    !fields.tbsCertificate.extensions?.some(({ critical, extnID }) => critical && !handled.includes(extnID))
  );
}

/** Checks that a CA has signed a certificate. */
export const issued = (ca: X509Certificate, certificate: X509Certificate): boolean =>
  certificate.issuer === ca.subject && certificate.verify(ca.publicKey);

/** The parser's default allows about 3,000 entries. A million nodes hold a CRL as large as a block of 10 MiB. */
export const crlLimits = { berOptions: { maxNodes: 1_000_000 } };

/** Returns a CRL, or undefined if it is malformed or has no Authority Key Identifier. */
export const parseCrl = memoized((bytes) => {
  const der = bytes.indexOf("-----BEGIN X509 CRL-----") === 0 ? firstBlock(bytes)?.der : bytes;
  if (!der) return undefined;
  const crl = AsnConvert.parse(der, x509.CertificateList, crlLimits);
  const { tbsCertList: list, tbsCertListRaw: content, signatureAlgorithm, signature } = crl;
  const authority = list.crlExtensions?.find(({ extnID }) => extnID === x509.id_ce_authorityKeyIdentifier);
  if (!authority || !content) return undefined;
  const { keyIdentifier } = AsnConvert.parse(authority.extnValue, x509.AuthorityKeyIdentifier);
  // The signature covers neither its own algorithm nor its count of unused bits. Fabric ignores a CRL with wrong ones.
  const isIntact =
    signatureAlgorithm.algorithm === list.signature.algorithm && der.at(-signature.byteLength - 1) === 0;
  const hash = hashes.get(signatureAlgorithm.algorithm);
  return {
    /** In hex. */
    serials: (list.revokedCertificates ?? []).map((one) =>
      serialText(Buffer.from(one.userCertificate).toString("hex")),
    ),
    /** Checks whether Fabric applies the CRL to this CA's certificates. */
    isFrom(ca: X509Certificate): boolean {
      const own = parseFields(ca.raw)?.tbsCertificate.extensions?.find(
        ({ extnID }) => extnID === x509.id_ce_subjectKeyIdentifier,
      );
      const named = Buffer.from(keyIdentifier?.buffer ?? new ArrayBuffer(0));
      if (own && !named.equals(Buffer.from(own.extnValue.buffer).subarray(2))) return false;
      return (
        isIntact &&
        hash !== undefined &&
        isSignedBy(ca.publicKey, hash, Buffer.from(content), Buffer.from(signature))
      );
    },
  };
});

/** Normalises a serial number in hex. */
export const serialText = (hex: string): string => hex.toLowerCase().replace(/^(00)+(?=.)/, "");

/** Verifies a signature. Returns false if the key does not fit the algorithm. */
export function isSignedBy(
  key: KeyObject,
  hash: string | null,
  content: Uint8Array,
  signature: Uint8Array,
): boolean {
  try {
    return verify(hash, content, key, signature);
  } catch {
    return false;
  }
}

/**
 * Caches results by input, and returns undefined instead of an error. Decoding a key takes 1 ms, and planning reads each
 * certificate thousands of times.
 */
export function memoized<T>(compute: (bytes: Buffer) => T): (input: Uint8Array | string) => T | undefined {
  const known = new Map<string, T | undefined>();
  return (input) => {
    const bytes = Buffer.from(input);
    const key = bytes.toString("latin1");
    try {
      if (!known.has(key)) known.set(key, compute(bytes));
    } catch {
      known.set(key, undefined);
    }
    return known.get(key);
  };
}
