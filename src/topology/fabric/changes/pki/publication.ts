/** Decides which revocations and CA rotations an update publishes in the channels, and when. */

import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { SigningIdentity } from "../../../../protocols/fabric/blocks/index.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import type { FabricPlan } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import type { CaDatabase, Issued, RetiredCertificate } from "./issued.js";
import { domainOf, pendingRevocations } from "./issued.js";
import { organizationsOf, rotationOf } from "./rotation.js";

/** Returns the revocations that no update has completed. @param fabric with the recorded revocations */
export function unpublishedIn({ revoked }: FabricPlan, issued: Issued): Revocation[] {
  return pendingRevocations({ ...issued, revoked });
}

/** What an update publishes. */
export interface Publication {
  readonly unpublished: readonly Revocation[];
  /** The revocations that the channels get after the nodes were updated. */
  readonly published: readonly Revocation[];
  /** The names of the organisations whose CAs or CRLs the last action publishes. If there are none, it is omitted. */
  readonly organizations: readonly string[];
  /** What has reached every node and channel after that action. */
  readonly completes: {
    readonly serials: readonly string[];
    readonly caRotations?: CaDatabase["caRotations"];
    /** Fingerprints of the CAs that rotations have replaced. */
    readonly retiredCas?: readonly string[];
  };
}

/** @param held the members that the update leaves unchanged */
export function planPublication(
  fabric: FabricPlan,
  status: Status,
  retired: readonly RetiredCertificate[],
  held: readonly string[],
): Publication {
  const { revoked, caRotations } = fabric;
  const issued = issuedIn(status);
  const unpublished = unpublishedIn(fabric, issued);
  // A held orderer still signs blocks with its revoked key, and nobody would accept them.
  const published = revoked.filter((one) => !held.includes(one.identity) || !unpublished.includes(one));
  const retiredCas = retired.filter(({ name, issuer, isCa }) => isCa || name === issuer);
  // A cancelled rotation has no entry, but its CAs must leave every channel.
  const domains = [...published.map(({ identity }) => identity), ...retiredCas.map(({ name }) => name)].map(
    domainOf,
  );
  const organizations = organizationsOf(fabric).filter(
    ({ name, domain, clientCas }) =>
      domains.includes(domain) || rotationOf(caRotations, name) || clientCas?.crls.length,
  );
  // A held member lacks the new CRLs and CAs, so this update completes no revocation and no phase of a rotation.
  const isPartial = held.length > 0;
  return {
    unpublished,
    published,
    organizations: organizations.map(({ name }) => name),
    completes: {
      serials: isPartial ? issued.enforced : revoked.flatMap(({ serials }) => serials),
      ...((caRotations || retiredCas.length > 0) && {
        caRotations: isPartial ? issued.appliedRotations : caRotations,
        retiredCas: retiredCas.map(({ key }) => key),
      }),
    },
  };
}

/** Returns the entries whose keys these admins sign or read with. Such a key cannot publish its own revocation. */
export function signingRevocations(
  entries: readonly Revocation[],
  admins: readonly SigningIdentity[],
): Revocation[] {
  const keys = admins
    .flatMap(({ certificate, privateKey }) => [
      certificate,
      ...(typeof privateKey === "string" ? [] : [privateKey.monitor.certificate]),
    ])
    .map((pem) => summarize(pem).key);
  return entries.filter(({ key }) => keys.includes(key));
}
