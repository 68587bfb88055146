/**
 * The properties in which consensus types differ. Code that is not about one type tests a trait, not a type name. Each
 * function takes ordering settings, a planned consensus or a channel's configuration. An unknown type has no trait.
 */

import { bftQuorum, raftQuorum } from "./quorum-size.js";

const typesWith = {
  systemChannel: ["kafka"],
  brokers: ["kafka"],
  raftLog: ["etcdraft"],
  byzantine: ["BFT"],
} as const;

type Trait = keyof typeof typesWith;

/** Returns a type guard for a trait, so that callers can read the fields that come with it. */
function guardFor<Name extends Trait>(trait: Name) {
  const types: readonly (string | undefined)[] = typesWith[trait];
  return <Consensus extends { readonly type: string | undefined }>(
    consensus: Consensus,
  ): consensus is Consensus & { readonly type: (typeof typesWith)[Name][number] } =>
    types.includes(consensus.type);
}

/**
 * Checks whether orderers bootstrap from a system channel, which creates the other channels. Otherwise they join each
 * channel through their admin port.
 */
export const hasSystemChannel = guardFor("systemChannel");

/** Checks whether brokers order the transactions. Otherwise the orderers do, as consenters of each channel. */
export const usesBrokers = guardFor("brokers");

/** Checks whether each consenter keeps a Raft log, from which `recover quorum` can rebuild a lost majority. */
export const hasRaftLog = guardFor("raftLog");

/**
 * Checks whether the consensus tolerates malicious consenters. A quorum of them signs each block, so a channel's
 * configuration lists their signing identities.
 */
export const isByzantine = guardFor("byzantine");

/** Returns how many of these consenters must agree on a block. */
export function quorumSize(consensus: { readonly type: string }, consenters: number): number {
  return (isByzantine(consensus) ? bftQuorum : raftQuorum)(consenters);
}

/** Returns the name of the system channel, or undefined if there is none. */
export function systemChannelOf(consensus: {
  readonly type: string;
  readonly systemChannel?: string;
}): string | undefined {
  return hasSystemChannel(consensus) ? consensus.systemChannel : undefined;
}
