import { defaultLifetime, type Lifetime } from "../model/lifetime.js";
import { kinds } from "../networks.js";
import type { Drift } from "./types.js";

/** How many days before it expires a certificate is reported: once half of its renewal period has passed. Default 30. */
export function warningDays(name: string, lifetime: Lifetime): number {
  const renewedByHand = kinds.some((kind) => kind.renewal?.(name) !== undefined);
  return (renewedByHand ? defaultLifetime : lifetime).renewBeforeHours / 2 / 24;
}

/** How a new end date is given to a certificate. @param name as in the stack's output */
export function renewalOf(name: string): string {
  const own = kinds.map((kind) => kind.renewal?.(name)).find((way) => way !== undefined);
  return own ?? "pulumi up renews it with the same key";
}

const dayMs = 24 * 3600 * 1000;

/**
 * Certificates that have ended or will end soon.
 * @param certificates end of validity by name, ISO 8601. An end that is no valid date is reported too.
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
        ? `ended ${end}`
        : Number.isNaN(left)
          ? `no date: ${end}`
          : `ends in ${Math.floor(left)} days, ${end}`;
    return [
      {
        server: "-",
        kind: "certificate",
        name,
        expected: `valid for more than ${Number(days.toFixed(2))} days`,
        found,
        remedy: renewalOf(name),
      },
    ];
  });
}
