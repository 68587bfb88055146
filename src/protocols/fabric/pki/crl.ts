import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import type { Unsigned } from "../../formats/unsigned.js";
import { authorityKeyId, contentOf, ecdsaWithSha256, extension } from "./certificate.js";

/**
 * Builds a CRL in PEM. The same input gives the same content, so a second `pulumi up` changes nothing.
 * @param ca the CA's certificate, PEM
 * @param revoked at least one entry
 * @throws Error when the CA's certificate has no Subject Key Identifier
 */
export function crlOf(
  ca: string,
  revoked: readonly { readonly serials: readonly string[]; readonly date: string }[],
): Unsigned<string> {
  const issuer = contentOf(ca);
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
    issuer: issuer.subject,
    thisUpdate: time(Math.max(...revoked.map(({ date }) => Date.parse(date)))),
    nextUpdate: issuer.validity.notAfter,
    revokedCertificates,
    crlExtensions: [
      // Without it, Fabric rejects every identity of the organisation.
      authorityKeyId(issuer),
      extension(x509.id_ce_cRLNumber, new x509.CRLNumber(revokedCertificates.length)),
    ],
  });
  return {
    content: new Uint8Array(AsnConvert.serialize(tbsCertList)),
    withSignature(signature) {
      const crl = new x509.CertificateList({
        tbsCertList,
        signatureAlgorithm: ecdsaWithSha256,
        signature: Uint8Array.from(signature).buffer,
      });
      const lines = Buffer.from(AsnConvert.serialize(crl))
        .toString("base64")
        .replace(/.{1,64}/g, "$&\n");
      return `-----BEGIN X509 CRL-----\n${lines}-----END X509 CRL-----\n`;
    },
  };
}

function time(milliseconds: number): x509.Time {
  return new x509.Time(new Date(milliseconds - (milliseconds % 1000)));
}

/** DER integers are signed: without a leading zero, a serial with its top bit set would match no certificate. */
function integer(hex: string): ArrayBuffer {
  const even = hex.length % 2 === 0 ? hex : `0${hex}`;
  return Uint8Array.from(Buffer.from(/^[0-7]/.test(even) ? even : `00${even}`, "hex")).buffer;
}

/** Checks whether the content of a CRL from {@link crlOf}, which may be empty, lists all these serial numbers. */
export function listsSerials(content: Uint8Array, serials: readonly string[]): boolean {
  const listed = content.length > 0 ? AsnConvert.parse(content, x509.TBSCertList).revokedCertificates : [];
  return serials.every((serial) =>
    listed?.some(({ userCertificate }) => Buffer.from(userCertificate).equals(Buffer.from(integer(serial)))),
  );
}
