/** The newest release that this project has run. */
const newestTested = "3.16.4";

/** The default of `init` in the trial tier: the newest tested release without a fatal defect. */
export const trialVersion = "3.16.3";

/** The default of `init` in the other tiers: the newest release without a known security defect. It was not run. */
export const recommendedVersion = "3.17.1";

/** The releases of the current series that this project has run. */
export const testedVersions: readonly string[] = [trialVersion, newestTested];

/** The accepted versions. 3.2 and 3.7 are upstream's earlier production series. */
export const supportedVersions = {
  includes: (version: string) =>
    /^(2\.9\.[01]|3\.2\.[0-7]|3\.7\.3)$/.test(version) ||
    (/^3\.[1-9]\d*\.(0|[1-9]\d*)$/.test(version) && !isOlder(version, trialVersion)),
  text: `2.9.0, 2.9.1, 3.2.0 to 3.2.7, 3.7.3, or ${trialVersion} or a later 3.x`,
} as const;

/** A security defect of 3.x. */
interface Defect {
  /** Its effect, with its number in FISCO-BCOS/FISCO-BCOS. */
  readonly effect: string;
  /** The first release that has it. Default: 3.0.0. */
  readonly introduced?: string;
  /** The first release that has the fix. */
  readonly fixed: string;
  /** Set if a chain outside the trial tier must not start to use such a release. */
  readonly isFatal?: true;
}

const defects: readonly Defect[] = [
  { effect: "the RPC accepts a forged sender (#4228)", fixed: "3.2.7", isFatal: true },
  {
    effect: "any client can send transactions as any account, including the governor (#4519)",
    fixed: "3.12.3",
    isFatal: true,
  },
  // The pool resumes the client's request twice (MemoryStorage.cpp, since #5039).
  {
    effect:
      "a node can crash if a client sends it a transaction that it already has from another node (#5091)",
    introduced: "3.16.4",
    fixed: "3.17.0",
    isFatal: true,
  },
  { effect: "the findings of an audit of the pool, PBFT and P2P are open (#5392)", fixed: "3.17.0" },
  { effect: "a malformed signature can abort a node (#5588)", fixed: "3.17.1" },
];

/** Returns the known security defects of a release, in the order of their fixes. */
export function defectsOf(version: string): Defect[] {
  return defects.filter(
    ({ introduced = "3.0.0", fixed }) => !isOlder(version, introduced) && isOlder(version, fixed),
  );
}

/** The releases that must not run a chain whose `compatibility_version` is their own number, with the highest safe value. */
const lowerCompatibility: Readonly<Record<string, string>> = {
  // `MAX_VERSION` in their Protocol.h.
  "3.2.1": "3.2.0",
  "3.2.2": "3.2.0",
  // At 3.7.3, this release enables six `bugfix_*` flags that later ones enable only at 3.8.0 and 3.9.0 (Features.h). After
  // an upgrade, a node that starts from block 0 would compute other state roots, and never catch up.
  "3.7.3": "3.7.2",
};

/**
 * Returns the highest `compatibility_version` that is known to be safe for a release. That of 3.17 comes from upstream's
 * release notes; several of its security fixes are off below it.
 */
export function knownCompatibility(version: string): string {
  return isOlder(recommendedVersion, version) ? recommendedVersion : highestCompatibility(version);
}

/** Returns the highest `compatibility_version` that a stack may request. That of a later release is checked on a node. */
export function highestCompatibility(version: string): string {
  return lowerCompatibility[version] ?? version;
}

/** Checks whether a chain runs FISCO BCOS 3.x Air, which differs from 2.9 in its files, keys, RPC and transactions. */
export function isAir({ version }: { readonly version: string }): boolean {
  return !version.startsWith("2.");
}

/** Checks whether a three-part version precedes another. */
export function isOlder(version: string, other: string): boolean {
  return version.localeCompare(other, "en", { numeric: true }) < 0;
}

/** The node's directory in its container, as with `build_chain.sh -d`. */
export const nodeDirectory = "/data";

/** Returns the command that prints these TLS files in a node's container. Those of an SM node have a prefix. */
export function catTlsFiles(...names: readonly string[]): [string, ...string[]] {
  const files = names.map((name) => `\${p}${name}`).join(" ");
  return ["sh", "-ec", `cd ${nodeDirectory}/conf; p=; [ ! -e sm_ca.crt ] || p=sm_; cat ${files}`];
}
