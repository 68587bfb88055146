/**
 * The parts of a vendor package that contain credentials, by their names in the plan. A Map serialises to an empty JSON
 * object, so accidental serialisation leaks nothing.
 */
export type PackageSecrets = ReadonlyMap<string, string>;

/** Merges the secrets of several packages. */
export function mergedSecrets(all: readonly PackageSecrets[]): PackageSecrets {
  return new Map(all.flatMap((secrets) => [...secrets]));
}
