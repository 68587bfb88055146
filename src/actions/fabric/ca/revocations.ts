/** Compares a Fabric CA's revocations with the recorded ones, in both directions. */

import { X509Certificate } from "node:crypto";
import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import { keyFingerprint } from "../../../protocols/fabric/blocks/policy/identity.js";
import { parseCrl } from "../../../protocols/fabric/blocks/policy/x509.js";
import { authorityKeyId, contentOf } from "../../../protocols/fabric/pki/certificate.js";
import { enrollmentIdOf } from "../../../protocols/fabric/pki/fabric-ca.js";
import { summarize } from "../../../protocols/formats/certificate-summary.js";
import type { FabricCaRevocation } from "../../../topology/fabric/plan/types.js";
import { type CaClient, CaRefusal, refusalCodes } from "./client.js";

/** A CA, and what the state has recorded for any CA. */
export interface KnownCa {
  readonly organization: string;
  /** PEM. */
  readonly certificate: string;
  readonly recorded: readonly FabricCaRevocation[];
}

/** The server's CRL is not that of the deployed CA. */
export class ForeignCrlError extends Error {}

/** Returns the serial numbers in the CA's CRL, whatever its dates. @throws ForeignCrlError */
async function revokedSerials(client: CaClient, { certificate }: KnownCa): Promise<Set<string>> {
  const crl = parseCrl(Buffer.from(await client.crl()));
  if (!crl?.isFrom(new X509Certificate(certificate)))
    throw new ForeignCrlError(`its CRL is not signed by ${summarize(certificate).name}`);
  return new Set(crl.serials.map((serial) => BigInt(`0x${serial}`).toString(16)));
}

const recordedFor = ({ certificate, recorded }: KnownCa) =>
  recorded.filter(({ ca }) => ca === keyFingerprint(certificate));

const lostIn = (listed: ReadonlySet<string>, ca: KnownCa) =>
  recordedFor(ca).filter(({ serials }) => serials.some((serial) => !listed.has(serial)));

/** Returns the revocations that only the CA has, and whether it lacks a recorded one. It changes nothing. */
export async function compareRevocations(
  client: CaClient,
  ca: KnownCa,
): Promise<{ readonly added: FabricCaRevocation[]; readonly hasLost: boolean }> {
  const listed = await revokedSerials(client, ca);
  const unknown = listed.difference(new Set(recordedFor(ca).flatMap(({ serials }) => serials)));
  const added: FabricCaRevocation[] = [];
  for (const serial of unknown) {
    const [certificate] = await client.certificates({ serial });
    const identity = certificate === undefined ? "" : enrollmentIdOf(certificate);
    // An empty ID would select all certificates.
    const own = identity === "" ? [] : await client.certificates({ id: identity });
    const issued = new Set([serial, ...own.map((pem) => summarize(pem).serial)]);
    const serials = [...issued].filter((one) => unknown.delete(one)).sort();
    added.push({
      ca: keyFingerprint(ca.certificate),
      organization: ca.organization,
      identity,
      serials,
      date: new Date().toISOString(),
      ...(identity !== "" && issued.isSubsetOf(listed) && { endsIdentity: true }),
      isPending: true,
    });
  }
  return { added, hasLost: lostIn(listed, ca).length > 0 };
}

/**
 * Repeats the recorded revocations that the CA lacks. It cannot learn a certificate that it has issued after its backup,
 * so the revocation of that identity is repeated each time.
 */
export async function repeatRevocations(client: CaClient, ca: KnownCa): Promise<void> {
  const listed = await revokedSerials(client, ca);
  const { extnValue } = authorityKeyId(contentOf(ca.certificate));
  const { keyIdentifier } = AsnConvert.parse(extnValue, x509.AuthorityKeyIdentifier);
  const aki = Buffer.from(keyIdentifier?.buffer ?? new ArrayBuffer(0)).toString("hex");
  const { unknownCertificate, unknownIdentity, alreadyRevoked } = refusalCodes;
  for (const { identity: id, serials, endsIdentity } of lostIn(listed, ca)) {
    if (!endsIdentity) {
      for (const serial of serials)
        await isRefused(client.revoke({ serial, aki }), unknownCertificate, alreadyRevoked);
    } else if (await isRefused(client.revoke({ id }), unknownIdentity)) {
      // Otherwise, an application could register the name again.
      await client.register(id);
      await client.revoke({ id });
    }
  }
}

/** Checks whether a request is refused with one of these codes. @throws Error for any other failure */
function isRefused(request: Promise<void>, ...codes: readonly number[]): Promise<boolean> {
  return request.then(
    () => false,
    (error: unknown) => (error instanceof CaRefusal && codes.includes(error.code)) || Promise.reject(error),
  );
}
