import { networkTypes } from "../../networks.js";
import { defaultLifetime, type Lifetime } from "../../plan/model/lifetime.js";
import type { Drift } from "./types.js";

/** A CA's rotation has three updates, and may need new bundles and other owners' signatures for each. */
const manualWarningDays = 90;

/** Returns how many days before expiry a warning starts. For a leaf, that is half the renewal window: 30 days by default. */
export function warningDays(name: string, lifetime: Lifetime): number {
  const renewedManually = networkTypes.some((network) => network.certificates?.renewal(name) !== undefined);
  return renewedManually ? manualWarningDays : lifetime.renewBeforeHours / 2 / 24;
}

/** Returns the instructions for renewing a certificate. @param name as in the stack output */
export function renewalOf(name: string): string {
  const own = networkTypes
    .map((network) => network.certificates?.renewal(name))
    .find((strategy) => strategy !== undefined);
  return own ?? "run pulumi up to renew the certificate with the same key";
}

const dayMs = 24 * 3600 * 1000;

/**
 * Reports certificates that have expired or expire soon.
 * @param certificates expiry dates by name, ISO 8601. Invalid dates are reported too.
 */
export function certificateDrift(
  certificates: Readonly<Record<string, string>>,
  now: Date,
  lifetime: Lifetime = defaultLifetime,
): Drift[] {
  return Object.entries(certificates).flatMap(([name, end]) => {
    const left = (Date.parse(end) - now.getTime()) / dayMs;
    const days = warningDays(name, lifetime);
    if (left > days) return [];
    const found =
      left <= 0
        ? `expired ${end}`
        : Number.isNaN(left)
          ? `invalid date: ${end}`
          : `expires in ${Math.floor(left)} days, ${end}`;
    const expected = `valid for more than ${Number(days.toFixed(2))} days`;
    return { server: "-", kind: "certificate", name, expected, found, remedy: renewalOf(name) };
  });
}
