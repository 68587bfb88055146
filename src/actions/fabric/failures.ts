/** Failure categories of a request to a peer or an orderer. Each is handled differently. */
export type Failure =
  /** The port is closed, or the TLS handshake timed out. */
  | "unreachable"
  /** The channel does not exist. */
  | "no-channel"
  /** A concurrent update changed the configuration first. */
  | "outdated"
  /** The requested chaincode definition does not exist. */
  | "no-definition"
  /** The peer has only the hash of some private data. */
  | "no-private-data"
  /** The peer cannot reach or start the chaincode's server. */
  | "chaincode-unreachable"
  /** `init` was not called yet. */
  | "not-initialized"
  /** `init` was called already. */
  | "initialized"
  /** The same object exists already. */
  | "already"
  /** The result of the transaction is unknown; it may still be ordered. */
  | "unknown-outcome"
  /** A concurrent transaction changed the same key. */
  | "conflict"
  /** Any other failure. Not retryable. */
  | "other";

/**
 * Error messages of Fabric 2.4 and 2.5 (core/chaincode, core/chaincode/lifecycle, orderer). The first match wins.
 */
const failurePatterns: readonly (readonly [Failure, RegExp])[] = [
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
  // A peer that replays a channel from block 0 does not yet recognise organisations that joined later.
  ["no-channel", /creator org unknown/],
  ["conflict", /MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT/],
  [
    "chaincode-unreachable",
    /could not launch chaincode|error starting container|chaincode registration failed|connection to \S+ failed|chaincode stream terminated|chaincode is not installed/,
  ],
];

/** Failures after which the state is queried again to decide whether to resend the request. */
export const retryableFailures: readonly Failure[] = [
  "already",
  "outdated",
  "unknown-outcome",
  "conflict",
  "unreachable",
];

/** Classifies an error message from a peer or an orderer. */
export function classify(text: string): Failure {
  return failurePatterns.find(([, pattern]) => pattern.test(text))?.[0] ?? "other";
}
