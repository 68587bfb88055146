/** Decides which revocations and CA rotations an update publishes in the channels, and when. */

import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { Status } from "../../../../state/status.js";
import type { FabricPlan } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import type { CaDatabase, Issued, RetiredCertificate } from "./issued.js";
import { domainOf, pendingRevocations } from "./issued.js";
import { organizationOf } from "./revocation.js";
import { organizationsOf, rotationOf } from "./rotation.js";

/** What the channels lack. */
export interface Unpublished {
  readonly revocations: readonly Revocation[];
  /** Whether a client CA has a new CRL. */
  readonly hasClientCrl: boolean;
}

/** @param fabric with the recorded revocations and CRLs */
export function unpublishedIn(fabric: FabricPlan, issued: Issued): Unpublished {
  const crls = organizationsOf(fabric).flatMap(({ clientCas }) => clientCas?.crls ?? []);
  return {
    revocations: pendingRevocations({ ...issued, revoked: fabric.revoked }),
    hasClientCrl: crls.some((one) => !issued.publishedClientCrls?.includes(one)),
  };
}

/** What an update publishes. */
export interface Publication {
  readonly unpublished: Unpublished;
  /** The revocations that can be signed in this update. */
  readonly signed: readonly Revocation[];
  /** Those of them that the channels get after the nodes were updated. */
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
  const { revoked, caRotations, failedSigners = [] } = fabric;
  const issued = issuedIn(status);
  const unpublished = unpublishedIn(fabric, issued);
  const signed = revoked.filter(
    ({ identity }) => !failedSigners.includes(organizationOf(fabric, identity)?.name ?? ""),
  );
  // A held orderer still signs blocks with its revoked key, and nobody would accept them.
  const published = signed.filter(
    (one) => !held.includes(one.identity) || !unpublished.revocations.includes(one),
  );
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
    signed,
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

/**
 * Returns the entries of the CRLs that can be published before the nodes are updated. The key of a node that is in use
 * waits, because the node must get its next key first.
 */
export function beforeNodes({ unpublished, signed }: Publication, nodesInUse: readonly string[]) {
  const waiting = signed.filter(
    (one) => unpublished.revocations.includes(one) && nodesInUse.includes(one.identity),
  );
  return { listed: signed.filter((one) => !waiting.includes(one)), waiting };
}
