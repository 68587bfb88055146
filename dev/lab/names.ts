/** A lab host's failure domain in the inventory. */
export type Zone = "a" | "b" | "c" | "d";

/** The thirteen servers of the reference network in Pulumi.prod.yaml. */
export const referenceHostNames: readonly string[] = [
  ..."zk1 zk2 zk3 k1 k2 k3 k4 o1 o2 o3 p1 p2 p3".split(" "),
];

/** Returns the reference network's host names if `count` is 13, and otherwise `s1` … `sN`. */
export function hostNames(count: number): string[] {
  if (!Number.isInteger(count) || count < 1 || count > 100) {
    throw new Error(`--hosts ${count}: must be an integer from 1 to 100`);
  }
  if (count === referenceHostNames.length) return [...referenceHostNames];
  return Array.from({ length: count }, (_, index) => `s${index + 1}`);
}

/** Checks that host names are unique DNS labels. */
export function checkNames(names: readonly string[]): string[] {
  for (const name of names) {
    if (!/^[a-z][a-z0-9-]{0,30}$/.test(name)) {
      throw new Error(
        `host name ${JSON.stringify(name)}: use a-z, 0-9 and -, starting with a letter, at most 31 characters`,
      );
    }
  }
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined) throw new Error(`duplicate host name ${twice}`);
  return [...names];
}

/** Assigns zones round-robin by the name's trailing number, so zk1, k1 and o1 share a zone and k1 to k4 get one each. */
export function zoneOf(name: string): Zone {
  const number = Number(/\d+$/.exec(name)?.[0] ?? 1);
  const zones = ["a", "b", "c", "d"] as const;
  return zones[(number + 3) % 4] ?? "a";
}
