/** Finds the committed writes that another state database would not keep (Fabric, statecouchdb/couchdoc_conv.go). */

import { isUtf8 } from "node:buffer";
import { common, peer } from "@hyperledger/fabric-protos";
import { clipped } from "../ledger.js";
import { decode, valuesAt } from "./blocks/wire.js";

export type StateDatabase = "goleveldb" | "couchdb";

/** A write that the peers of one database have, and those of the other would not. */
export interface Conflict {
  readonly chaincode: string;
  /** Set for private data. */
  readonly collection?: string;
  /** Quoted, or hexadecimal unless it is UTF-8. */
  readonly key: string;
  readonly block: number;
  /** It never contains the value, which may be private. */
  readonly reason: string;
  /** Set if CouchDB rejects the write. Otherwise it alters the value. */
  readonly isRejected?: true;
}

/**
 * `rebuild` replays the peer's own blocks and private data. `join` validates the blocks again, on a peer that may have
 * other private data.
 */
export type Replay = "rebuild" | "join";

interface Write extends Pick<Conflict, "chaincode" | "collection"> {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** Reads a peer's blocks in order. It keeps only the keys whose latest value CouchDB would alter. */
export class ConflictSearch {
  readonly #database: StateDatabase;
  readonly #replay: Replay;
  readonly #altered = new Map<string, Conflict>();

  /** @param database the one that would get these blocks */
  constructor(database: StateDatabase, replay: Replay) {
    this.#database = database;
    this.#replay = replay;
  }

  /** A value that CouchDB would alter, and that no later block has replaced. */
  get altered(): Conflict | undefined {
    return this.#altered.values().next().value;
  }

  /** @returns a write that only one database accepts. No later block resolves that, because it decides a whole transaction */
  add(delivered: peer.BlockAndPrivateData): Conflict | undefined {
    const block = delivered.getBlock();
    const number = block?.getHeader()?.getNumber() ?? 0;
    const codes = block?.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.TRANSACTIONS_FILTER];
    const envelopes = block?.getData()?.getDataList_asU8() ?? [];
    if (codes?.length !== envelopes.length) throw new Error(`block ${number} has no validation results`);
    const { VALID, INVALID_WRITESET } = peer.TxValidationCode;
    const relevant = this.#database === "couchdb" ? VALID : INVALID_WRITESET;
    const rebuildsCouchdb = this.#database === "couchdb" && this.#replay === "rebuild";
    for (const [index, envelope] of envelopes.entries()) {
      if (codes[index] !== relevant) continue;
      const writes = [...publicWrites(envelope), ...(rebuildsCouchdb ? privateWrites(delivered, index) : [])];
      for (const write of writes) {
        const document = documentIn(write.value);
        const reason = rejection(write.key, document);
        if (reason) return { ...conflictOf(write, number, reason), isRejected: true };
        if (rebuildsCouchdb) this.#track(write, number, document && alteration(write.value));
      }
    }
    return undefined;
  }

  #track(write: Write, block: number, reason: string | undefined): void {
    const id = [write.chaincode, write.collection, write.key.toString()].join("/");
    if (reason) this.#altered.set(id, conflictOf(write, block, reason));
    else this.#altered.delete(id);
  }
}

const quoted = (text: string) => JSON.stringify(clipped(text, 200));

function conflictOf({ key, value: _, ...owner }: Write, block: number, reason: string): Conflict {
  const shown = isUtf8(key) ? quoted(key.toString()) : `0x${clipped(key.toString("hex"), 200)}`;
  return { ...owner, key: shown, block, reason };
}

/** Returns a value that is a JSON object. CouchDB stores any other as an attachment, unchanged. */
function documentIn(value: Buffer): object | undefined {
  if (value.find((byte) => byte > 0x20) !== "{".charCodeAt(0)) return undefined;
  try {
    return JSON.parse(value.toString());
  } catch {
    return undefined;
  }
}

/** Fabric's `validateKey` and `validateValue`. They apply to deletions too. */
function rejection(key: Buffer, document: object = {}): string | undefined {
  if (!isUtf8(key)) return "CouchDB rejects a key that is not UTF-8";
  if (key.length === 0) return "CouchDB rejects an empty key";
  if (key[0] === "_".charCodeAt(0)) return "CouchDB rejects a key that starts with _";
  const field = Object.keys(document).find((name) => name.startsWith("_") || name === "~version");
  return field && `CouchDB rejects a value with the field ${quoted(field)}`;
}

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(\d[\d.]*(?:e[+-]?\d+)?)/gi;

/** The peer decodes a document for CouchDB with Go's defaults, which read every number as a float64. */
function alteration(document: Buffer): string | undefined {
  if (!isUtf8(document)) return "CouchDB would replace the bytes of its value that are not UTF-8";
  const digitsOf = (number: string) => /[1-9](\d*[1-9])?/.exec(number.replace(/\.|e.*/gi, ""))?.[0];
  for (const [, number] of document.toString().matchAll(stringOrNumber))
    if (number && digitsOf(number) !== digitsOf(String(Number(number))))
      return "CouchDB would round a number in its value to a 64-bit float";
  return undefined;
}

// Go keeps the last occurrence of a field of bytes, and merges those of a message.
const lastAt = (field: number, ...messages: Uint8Array[]): Buffer => {
  const { buffer, byteOffset, length } = valuesAt(field, messages).at(-1) ?? new Uint8Array();
  return Buffer.from(buffer, byteOffset, length);
};

/** Reads only the path to the writes, and copies nothing. The field numbers are those of fabric-protos. */
function publicWrites(envelope: Uint8Array): Write[] {
  const payload = lastAt(1, envelope);
  const header = decode.channelHeader(lastAt(1, ...valuesAt(1, [payload])));
  if (header.getType() !== common.HeaderType.ENDORSER_TRANSACTION) return [];
  const [action = new Uint8Array()] = valuesAt(1, [lastAt(2, payload)]);
  const response = lastAt(1, ...valuesAt(2, [lastAt(2, action)]));
  const results = lastAt(1, lastAt(2, response));
  return valuesAt(2, [results]).flatMap((namespace) =>
    writesIn(lastAt(2, namespace), { chaincode: lastAt(1, namespace).toString() }),
  );
}

function privateWrites(delivered: peer.BlockAndPrivateData, index: number): Write[] {
  return (delivered.getPrivateDataMapMap().get(index)?.getNsPvtRwsetList() ?? []).flatMap((set) =>
    set
      .getCollectionPvtRwsetList()
      .flatMap((one) =>
        writesIn(one.getRwset_asU8(), { chaincode: set.getNamespace(), collection: one.getCollectionName() }),
      ),
  );
}

/** @param set a `KVRWSet` */
function writesIn(set: Uint8Array, owner: Pick<Write, "chaincode" | "collection">): Write[] {
  return valuesAt(3, [set]).map((write) => ({ ...owner, key: lastAt(1, write), value: lastAt(3, write) }));
}
