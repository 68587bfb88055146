/** Explains why the peers have marked a transaction invalid. */

import type { DescribedBlock, DescribedTransaction, Details } from "../../ledger.js";

/** The usual validation codes (fabric-protos, peer/transaction.proto). */
export const causes: Readonly<Record<string, string>> = {
  MVCC_READ_CONFLICT: "a key that it read was changed after its endorsement. Submit it again",
  PHANTOM_READ_CONFLICT: "a range of keys that it read was changed after its endorsement. Submit it again",
  ENDORSEMENT_POLICY_FAILURE:
    "its endorsers do not satisfy the policy of the chaincode, a collection or a key",
  DUPLICATE_TXID: "an earlier transaction has the same ID",
  EXPIRED_CHAINCODE: "the chaincode was upgraded after its endorsement. Submit it again",
  BAD_CREATOR_SIGNATURE: "its creator's certificate or signature is not valid in this channel",
  INVALID_WRITESET: "the state database does not accept one of its keys or values",
};

export const causeOf = (status: string): string | undefined =>
  Object.hasOwn(causes, status) ? causes[status] : undefined;

/** A row of the read and write sets in a transaction's details. */
interface KeyRow {
  readonly chaincode?: string;
  readonly key?: string;
  readonly collection?: string;
  readonly keyHash?: string;
  readonly startKey?: string;
  readonly endKey?: string;
  readonly includesEndKey?: boolean;
  readonly versionBlock?: number | null;
  readonly versionIndex?: number | null;
}

const rowsOf = ({ details }: DescribedTransaction, ...fields: string[]) =>
  fields.flatMap((field) => (details[field] ?? []) as KeyRow[]);

const idOf = ({ chaincode, key, collection, keyHash }: KeyRow) =>
  JSON.stringify([chaincode, key, collection, keyHash]);

/** Checks whether a transaction has lost against another one. */
export const isConflict = ({ status }: DescribedTransaction): boolean => status.endsWith("_READ_CONFLICT");

/**
 * Returns a function that finds the last valid write to anything that `loser` read. Some write follows its endorsement, so
 * the last one does. Call it with `loser`'s own block, and then with each earlier one.
 */
export function conflictFinder(loser: DescribedTransaction, ownBlock: number) {
  const reads = new Map(rowsOf(loser, "reads", "privateReads").map((row) => [idOf(row), row]));
  const ranges = rowsOf(loser, "rangeReads");
  const isInRange = ({ chaincode, key = "" }: KeyRow) =>
    ranges.some(
      ({ startKey = "", endKey, includesEndKey, ...range }) =>
        range.chaincode === chaincode &&
        key >= startKey &&
        (!endKey || key < endKey || (includesEndKey && key === endKey)),
    );
  return ({ number, transactions }: Pick<DescribedBlock, "number" | "transactions">): Details | undefined => {
    for (const winner of transactions.toReversed()) {
      if (!winner.isValid || (number === ownBlock && winner.index >= loser.index)) continue;
      const isNewer = ({ versionBlock, versionIndex }: KeyRow) =>
        (number - (versionBlock ?? -1) || winner.index - (versionIndex ?? -1)) > 0;
      const written = rowsOf(winner, "writes", "privateWrites", "keyPolicies", "privateKeyPolicies").find(
        (row) => {
          const read = reads.get(idOf(row));
          return loser.status.startsWith("PHANTOM") ? isInRange(row) : read && isNewer(read);
        },
      );
      if (!written) continue;
      const { chaincode, key, collection, keyHash } = written;
      return { chaincode, key, collection, keyHash, winningTransaction: winner.id, inBlock: number };
    }
    return undefined;
  };
}
