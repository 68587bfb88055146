/** The collator is shared, because creating one per comparison dominates the run time for large lists. */
const collator = new Intl.Collator("en", { numeric: true });

/** Compares in natural order (`peer2` before `peer10`), independent of locale. Distinct names are never equal. */
export function byName(a: string, b: string): number {
  return collator.compare(a, b) || (a < b ? -1 : a > b ? 1 : 0);
}
