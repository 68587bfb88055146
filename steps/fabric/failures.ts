/** Failures of a request to a peer or to the orderers, as far as we handle them differently. */
export type Failure =
  /** Nothing listens, or no TLS connection was made in time. */
  | "unreachable"
  /** The channel does not exist. */
  | "no-channel"
  /** Someone else changed the configuration first. */
  | "outdated"
  /** The chaincode has no such definition. */
  | "no-definition"
  /** The peer has only the hash of some private data. */
  | "no-private-data"
  /** The peer cannot reach or start the chaincode's server. */
  | "chaincode-away"
  /** `init` was not called yet. */
  | "not-initialized"
  /** `init` was called already. */
  | "initialized"
  /** The same object exists already. */
  | "already"
  /** The result of the transaction is unknown; it may still be ordered. */
  | "unknown-outcome"
  /** Another transaction touched the same key meanwhile. */
  | "conflict"
  /** Anything else: asking again would not help. */
  | "other";

/**
 * The first match counts. The texts are those of Fabric 2.4 and 2.5 (core/chaincode, core/chaincode/lifecycle,
 * orderer).
 */
const texts: readonly (readonly [Failure, RegExp])[] = [
  ["not-initialized", /has not been initialized for this version, must call as init first/],
  ["initialized", /is already initialized but called as init/],
  ["already", /chaincode already successfully installed/],
  ["already", /attempted to redefine uncommitted sequence \(\d+\) for namespace \S+ with unchanged content/],
  ["already", /ledger \[[^\]]*\] already exists/],
  ["outdated", /requested sequence is \d+, but new definition must be sequence \d+/],
  ["outdated", /be at version \d+, but it is currently at version \d+/],
  ["outdated", /attempt to set key .* to version \d+, but key is at version \d+/],
  ["no-private-data", /private data matching public hash version is not available/],
  ["no-definition", /namespace \S+ is not defined/],
  ["no-definition", /chaincode \S+ not found/],
  ["no-definition", /could not fetch approved chaincode definition/],
  ["no-channel", /Invalid chain ID/],
  ["no-channel", /channel '[^']*' not found/],
  // A peer that reads a channel from its first block does not know an organisation yet that joined later.
  ["no-channel", /creator org unknown/],
  ["conflict", /MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT/],
  [
    "chaincode-away",
    /could not launch chaincode|error starting container|chaincode registration failed|failed to create chaincode connection|connection to \S+ failed|chaincode stream terminated|chaincode is not installed/,
  ],
];

/** Failures after which a look shows whether the same request is still to be made. */
export const lookAgain: readonly Failure[] = [
  "already",
  "outdated",
  "unknown-outcome",
  "conflict",
  "unreachable",
];

/** Returns the failure that matches what a peer or an orderer said. */
export function classify(text: string): Failure {
  return texts.find(([, pattern]) => pattern.test(text))?.[0] ?? "other";
}
