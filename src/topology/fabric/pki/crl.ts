import { X509Certificate } from "node:crypto";
import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import type { Revocation } from "../../../config/fabric/certificates.js";
import { ecdsaWithSha256, extension, signatureOf } from "./certificate.js";

/**
 * Returns a CRL in PEM. The same input gives the same bytes (RFC 6979), so a second `pulumi up` changes nothing.
 * @param ca certificate and P-256 private key, PEM
 * @param revoked at least one entry
 * @throws Error when the CA's certificate has no Subject Key Identifier
 */
export function issueCrl(
  ca: { readonly certificate: string; readonly key: string },
  revoked: readonly Revocation[],
): string {
  const { subject, validity, extensions } = AsnConvert.parse(
    new X509Certificate(ca.certificate).raw,
    x509.Certificate,
  ).tbsCertificate;
  // With a CRL that has no Authority Key Identifier, Fabric rejects every identity of the organisation.
  const keyId = extensions?.find(({ extnID }) => extnID === x509.id_ce_subjectKeyIdentifier);
  if (!keyId) throw new Error("the CA's certificate has no Subject Key Identifier");
  const keyIdentifier = AsnConvert.parse(keyId.extnValue, x509.KeyIdentifier);
  const revokedCertificates = revoked.flatMap(({ serials, date }) =>
    serials.map(
      (serial) =>
        new x509.RevokedCertificate({
          userCertificate: integer(serial),
          revocationDate: time(Date.parse(date)),
        }),
    ),
  );
  const tbsCertList = new x509.TBSCertList({
    version: x509.Version.v2,
    signature: ecdsaWithSha256,
    issuer: subject,
    thisUpdate: time(Math.max(...revoked.map(({ date }) => Date.parse(date)))),
    nextUpdate: validity.notAfter,
    revokedCertificates,
    crlExtensions: [
      extension(x509.id_ce_authorityKeyIdentifier, new x509.AuthorityKeyIdentifier({ keyIdentifier })),
      extension(x509.id_ce_cRLNumber, new x509.CRLNumber(revokedCertificates.length)),
    ],
  });
  const crl = new x509.CertificateList({
    tbsCertList,
    signatureAlgorithm: ecdsaWithSha256,
    signature: signatureOf(tbsCertList, ca.key),
  });
  const lines = Buffer.from(AsnConvert.serialize(crl))
    .toString("base64")
    .replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN X509 CRL-----\n${lines}-----END X509 CRL-----\n`;
}

function time(milliseconds: number): x509.Time {
  return new x509.Time(new Date(milliseconds - (milliseconds % 1000)));
}

/** DER integers are signed: without a leading zero, a serial with its top bit set would match no certificate. */
function integer(hex: string): ArrayBuffer {
  const even = hex.length % 2 === 0 ? hex : `0${hex}`;
  return Uint8Array.from(Buffer.from(/^[0-7]/.test(even) ? even : `00${even}`, "hex")).buffer;
}
