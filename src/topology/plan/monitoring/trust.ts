/**
 * Lets monitoring notice a ledger that has returned to older data. Each exporter reports what its nodes trust. Only the
 * evaluating one knows what the stack has enforced, because a restored server's exporter is as old as its ledgers.
 */

import { sha256 } from "../../../protocols/formats/sha256.js";

/** What a node's ledger trusts. */
export interface ObservedTrust {
  /** The most entries in a CRL, by the common name of its issuer. */
  readonly revocations: Readonly<Record<string, number>>;
  /** The {@link trustId} of each CA and member. */
  readonly trusted: readonly string[];
}

/** What the stack has enforced in a ledger. */
export interface EnforcedTrust {
  /** The number of revoked certificates, by the common name of their CA. */
  readonly revocations: Readonly<Record<string, number>>;
  /** The {@link trustId} of each CA and member that it has removed. */
  readonly removed: readonly string[];
  /** The command that removes them again, without `--stack`. */
  readonly remedy: string;
}

/** By ledger, as named in the heights. */
export type TrustByLedger<Trust> = Readonly<Record<string, Trust>>;

/** Shortens a CA's key fingerprint or a member's ID, so that a report with many channels stays small. */
export const trustId = (id: string) => sha256(id).slice(0, 12);

/** Counts what a ledger trusts although it must not. @param observed untrusted input */
export function compareTrust({ revocations, removed }: EnforcedTrust, observed: ObservedTrust) {
  const listed = (ca: string) => {
    const count: unknown = Object(observed.revocations)[ca];
    return typeof count === "number" ? count : 0;
  };
  const trusted = [observed.trusted].flat();
  return {
    missingRevocations: Object.entries(revocations).reduce(
      (sum, [ca, count]) => sum + Math.max(0, count - listed(ca)),
      0,
    ),
    returned: removed.filter((id) => trusted.includes(id)).length,
  };
}
