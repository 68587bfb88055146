/** A block, as `npx consortium ledger block` shows it. Hashes are hexadecimal. */
export interface DescribedBlock {
  /** The channel or group. */
  readonly ledger: string;
  readonly number: number;
  readonly hash: string;
  /** Empty for block 0. */
  readonly previousHash: string;
  /** ISO 8601. Absent if the network type has no block time. */
  readonly time?: string;
  /** The number of the latest configuration block up to this one. Absent if the network type has none. */
  readonly lastConfig?: number;
  /** The hash of the transactions. Absent if the network type reports none. */
  readonly dataHash?: string;
  readonly transactionCount: number;
  /** Those of the {@link Selection}. */
  readonly transactions: readonly DescribedTransaction[];
}

/** A transaction in a block. All text comes from clients and is untrusted. */
export interface DescribedTransaction {
  /** Its position in the block, from 0. Unlike the ID, which a client can repeat or omit, it is unique. */
  readonly index: number;
  readonly id: string;
  /** The network type's result code, e.g. `VALID`. */
  readonly status: string;
  /** Whether it took effect. */
  readonly isValid: boolean;
  /** The contract and function, in a few words. */
  readonly summary: string;
  /** ISO 8601: the block's time, or else the one that the client gave. */
  readonly time?: string | undefined;
  /** The organisation that it names, or the account if transactions name no organisation. */
  readonly sender?: string | undefined;
  readonly details: Details;
}

/**
 * A network type's own fields, as JSON values. A list of objects is shown as a table. In the dashboard, `changes` is
 * shown as a diff, and `problem` as an error. A number whose name ends in `Block` is a link, and so is a text whose name ends in `Transaction`.
 */
export type Details = Readonly<Record<string, unknown>>;

/** The transactions of a block to decode. Default: all. */
export interface Selection {
  /** A summary needs no `details`, and has a fixed maximum size. */
  readonly depth: "summary" | "details";
  readonly id?: string;
  readonly from?: number;
  readonly count?: number;
}

/** Selects no transaction. */
export const headerOnly: Selection = { depth: "summary", count: 0 };

/** One node's copy of a ledger. */
export interface BlockSource {
  readonly node: string;
  /** The number of its latest block. */
  readonly latest: number;
  /** @returns undefined if the node has no such block */
  read(number: number, selection: Selection): Promise<DescribedBlock | undefined>;
}

/** The counts of a ledger's first `blocks` blocks. They cover the whole ledger once that equals `height`. */
export interface LedgerTotals {
  readonly blocks: number;
  readonly height: number;
  readonly transactions: number;
  readonly invalid: number;
  /** Configuration changes, and transactions that cannot be decoded. */
  readonly withoutSender: number;
  /** The first 1,000 senders with their numbers of transactions, the most frequent first. */
  readonly senders: readonly (readonly [string, number])[];
}

/** Consecutive blocks from one node, newest first, with summaries of their transactions. */
export interface LedgerWindow {
  readonly node: string;
  /** The number of the node's latest block. */
  readonly latest: number;
  readonly blocks: readonly DescribedBlock[];
  /** Why the next older block is missing, unless a limit ended the window. */
  readonly problem?: string;
}

export interface WindowRequest {
  /** The newest block. Default: the latest. */
  readonly last: number | undefined;
  /** The blocks of an earlier window, which need not be read again. */
  readonly known: readonly DescribedBlock[];
}

/** Shortens a text. The result is a copy, because a slice would keep the whole text in memory. */
export const clipped = (text: string, length: number): string =>
  text.length > length ? [...text.slice(0, length), "…"].join("") : text;

/** Returns a transaction's fields in the order of display. */
export function transactionFields({
  id,
  index,
  status,
  isValid,
  time,
  details: { cause, ...details },
}: DescribedTransaction): Details {
  const problems = [
    isValid ? [] : `the transaction is invalid, and had no effect${cause ? `: ${cause}` : ""}`,
    details.problem ?? [],
  ].flat();
  return { id, index, status, time, ...details, problem: problems.join("; ") };
}

/** Returns the words of a field's name, e.g. `private writes`. */
export const labelOf = (name: string): string => name.replace(/[A-Z]/g, (one) => ` ${one.toLowerCase()}`);

/** The items of a list, and the characters of a value, that are displayed. JSON output has all. */
const displayed = { items: 1000, characters: 2000 };

/** Prepares details for display: drops empty fields, shortens long ones, and lists those in the field `shortened`. */
export function abridged(details: Details): Details {
  const shortened = new Set<string>();
  const abridge = (value: unknown, label: string): unknown => {
    if (typeof value === "string") {
      if (value.length > displayed.characters)
        shortened.add(`${label}: the first ${displayed.characters} characters of a value`);
      return clipped(value, displayed.characters);
    }
    if (Array.isArray(value)) {
      if (value.length > displayed.items)
        shortened.add(`${label}: the first ${displayed.items} of ${value.length}`);
      return value.slice(0, displayed.items).map((one) => abridge(one, label));
    }
    return isRecord(value)
      ? Object.fromEntries(Object.entries(value).map(([name, one]) => [name, abridge(one, label)]))
      : value;
  };
  const entries = filledEntries(details).map(([name, value]) => [name, abridge(value, labelOf(name))]);
  return { ...(shortened.size > 0 && { shortened: [...shortened] }), ...Object.fromEntries(entries) };
}

/** Returns the fields that are not empty. */
export const filledEntries = (details: Details) =>
  Object.entries(details).filter(([, value]) =>
    Array.isArray(value) ? value.length > 0 : (value ?? "") !== "",
  );

export const isRecord = (value: unknown): value is Details =>
  typeof value === "object" && value !== null && !Array.isArray(value);
