/** Encoding and signing of the transactions that the stack sends. The tests compare them with the Java SDKs'. */
import { RLP } from "@ethereumjs/rlp";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { keccak_256 } from "@noble/hashes/sha3.js";
import type { Curve } from "./keys.js";
import { type ChainKey, curveOf } from "./keys.js";
import { isAir } from "./release.js";
import { sm2Sign, sm3 } from "./sm.js";

/** One transaction that changes a node's role or weight. */
export interface Change {
  readonly name: string;
  readonly id: string;
  readonly from: Standing;
  readonly to: Standing;
}

/** A node's role and weight. A sealer votes, an observer only synchronises, and a free node does neither. */
export interface Standing {
  readonly role: "sealer" | "observer" | "free";
  /** 0 unless it is a sealer. */
  readonly weight: number;
}

/** The settings that determine how a chain's transactions are encoded. */
export interface ChainIdentity {
  readonly version: string;
  readonly crypto?: "sm" | undefined;
  /** The chain and group IDs are integers in 2.9 and names in 3.x. */
  readonly chainId: number | string;
  readonly groupId: number | string;
  readonly permissionControl?: boolean | undefined;
}

/** A contract call. */
export interface Call {
  /** The contract's address: 40 hex digits without `0x`, the form by which 3.x recognises a system transaction. */
  readonly to: string;
  /** ABI-encoded. */
  readonly input: Uint8Array;
}

/** A transaction before it is signed. */
export interface UnsignedTransaction extends Call {
  /** Unique among recent transactions. */
  readonly nonce: bigint;
  /** The last block that may include the transaction. */
  readonly blockLimit: number;
}

/** A signed transaction and its hash, both in hex with `0x`. */
export interface SignedTransaction {
  readonly data: string;
  readonly hash: string;
}

/** The algorithms that go with a curve. */
interface Suite {
  /** For transactions, addresses and function selectors. */
  hash(data: Uint8Array): Uint8Array;
  /** Returns the signature of a 3.x transaction, from which a node also learns the sender. */
  sign(hash: Uint8Array, key: ChainKey): Uint8Array;
}

/** Signs a hash as it is. The signature is the recovery bit, r and s. */
const recoverable = { prehash: false, format: "recovered" } as const;

const suites: Readonly<Record<Curve, Suite>> = {
  secp256k1: {
    hash: keccak_256,
    sign(hash, { scalar }) {
      const signature = secp256k1.sign(hash, scalar, recoverable);
      return join(signature.subarray(1), signature.subarray(0, 1));
    },
  },
  sm2: { hash: sm3, sign: (hash, { scalar, point }) => join(sm2Sign(scalar, hash), point.subarray(1)) },
};

const address = (number: number) => number.toString(16).padStart(40, "0");

/** System contracts (FISCO-BCOS PrecompiledTypeDef.h in 3.x, libprecompiled/Common.h in 2.9). */
const contracts = {
  system: address(0x1000),
  consensus: address(0x1003),
  permission2: address(0x1005),
  governance2: address(0x1008),
  committee: address(0x10001),
  crypto: address(0x100a),
  crypto2: address(0x5006),
};

/** The number of blocks for which a proposal accepts votes. The value is the Java SDK's default. */
const proposalBlocks = 604_800;

/** Returns the call that applies a membership change. With permission control, it is a proposal to the committee. */
export function membershipCall(
  chain: ChainIdentity,
  { id, from, to }: Pick<Change, "id" | "from" | "to">,
): Call {
  const reweights = from.role === "sealer" && to.role === "sealer";
  if (chain.permissionControl) {
    const input =
      to.role === "free"
        ? encodeCall(chain, "createRmNodeProposal(string,uint256)", id, proposalBlocks)
        : encodeCall(
            chain,
            "createSetConsensusWeightProposal(string,uint32,bool,uint256)",
            id,
            to.weight,
            reweights ? 0 : 1,
            proposalBlocks,
          );
    return { to: contracts.committee, input };
  }
  const direct = (input: Uint8Array) => ({ to: contracts.consensus, input });
  if (to.role === "free") return direct(encodeCall(chain, "remove(string)", id));
  if (to.role === "observer") return direct(encodeCall(chain, "addObserver(string)", id));
  if (!isAir(chain)) return direct(encodeCall(chain, "addSealer(string)", id));
  return direct(encodeCall(chain, `${reweights ? "setWeight" : "addSealer"}(string,uint256)`, id, to.weight));
}

/** Returns the call that changes a system setting. */
export function systemConfigCall(chain: ChainIdentity, key: string, value: string): Call {
  return chain.permissionControl
    ? {
        to: contracts.committee,
        input: encodeCall(
          chain,
          "createSetSysConfigProposal(string,string,uint256)",
          key,
          value,
          proposalBlocks,
        ),
      }
    : { to: contracts.system, input: encodeCall(chain, "setValueByKey(string,string)", key, value) };
}

/** The system tables that a 2.9 committee member may write. The accounts of the first one are the committee. */
export const governedTables = {
  committee: "_sys_table_access_",
  membership: "_sys_consensus_",
  settings: "_sys_config_",
} as const;

export type GovernedTable = keyof typeof governedTables;

/** The calls that read and change a 2.9 chain's permissions (PermissionPrecompiled.cpp, ChainGovernancePrecompiled.cpp). */
export const permissionCalls = {
  query: (chain: ChainIdentity, table: GovernedTable): Call => ({
    to: contracts.permission2,
    input: encodeCall(chain, "queryByName(string)", governedTables[table]),
  }),
  revoke: (chain: ChainIdentity, table: GovernedTable, account: string): Call => ({
    to: contracts.permission2,
    input: encodeCall(chain, "remove(string,string)", governedTables[table], account),
  }),
  /** Any account may name the first member. Contracts stay open to all accounts until the committee names an operator. */
  grantCommittee: (chain: ChainIdentity, account: string): Call => ({
    to: contracts.governance2,
    input: encodeCall(chain, "grantCommitteeMember(address)", BigInt(account)),
  }),
};

/** Returns a call that any account may send and that changes no contract's state. */
export function hashCall(chain: ChainIdentity, text: string): Call {
  return {
    to: isAir(chain) ? contracts.crypto : contracts.crypto2,
    input: encodeCall(chain, "keccak256Hash(bytes)", text),
  };
}

/** Encodes a call in the Solidity ABI. Text is a string or bytes; a number is an integer, a boolean or an address. */
function encodeCall(
  chain: ChainIdentity,
  signature: string,
  ...values: readonly (string | number | bigint)[]
): Uint8Array {
  let tail = join();
  const head = values.map((value) => {
    if (typeof value !== "string") return bigEndian(value, 32);
    const offset = 32 * values.length + tail.length;
    const length = Buffer.byteLength(value);
    tail = join(tail, bigEndian(length, 32), value, Buffer.alloc((32 - (length % 32)) % 32));
    return bigEndian(offset, 32);
  });
  return join(suites[curveOf(chain)].hash(Buffer.from(signature)).subarray(0, 4), ...head, tail);
}

/** Returns the address of a key's account, with `0x`. */
export function accountAddress({ curve, point }: ChainKey): string {
  return hex(suites[curve].hash(point.subarray(1)).subarray(12));
}

/** Signs a transaction. Deterministic (RFC 6979). */
export function signTransaction(
  chain: ChainIdentity,
  transaction: UnsignedTransaction,
  key: ChainKey,
): SignedTransaction {
  return (isAir(chain) ? signTars : signRlp)(chain, transaction, key);
}

/** Gas price and limit. A 2.9 node charges no gas and applies the chain's own limit. */
const gas = 30_000_000_000n;

/** Signs a 2.9 transaction (FISCO-BCOS libethcore/Transaction.cpp: encodeRC2). */
function signRlp(
  { chainId, groupId }: ChainIdentity,
  { nonce, blockLimit, to, input }: UnsignedTransaction,
  key: ChainKey,
): SignedTransaction {
  const fields = [nonce, gas, gas, blockLimit, `0x${to}`, 0, input, Number(chainId), Number(groupId), ""];
  const signature = secp256k1.sign(keccak_256(RLP.encode(fields)), key.scalar, recoverable);
  const { r, s, recovery = 0 } = secp256k1.Signature.fromBytes(signature, "recovered");
  const data = RLP.encode([...fields, 27 + recovery, r, s]);
  return { data: hex(data), hash: hex(keccak_256(data)) };
}

/** Signs a 3.x transaction of version 0 (FISCO-BCOS bcos-tars-protocol, Transaction.tars). */
function signTars(
  { chainId, groupId }: ChainIdentity,
  { nonce, blockLimit, to, input }: UnsignedTransaction,
  key: ChainKey,
): SignedTransaction {
  const chain = String(chainId);
  const group = String(groupId);
  const unique = String(nonce);
  const suite = suites[key.curve];
  const hash = suite.hash(join(bigEndian(0, 4), chain, group, bigEndian(blockLimit, 8), unique, to, input));
  const fields = join(
    tars.text(2, chain),
    tars.text(3, group),
    tars.integer(4, blockLimit),
    tars.text(5, unique),
    tars.text(6, to),
    tars.bytes(7, input),
  );
  const data = join(tars.struct(1, fields), tars.bytes(2, hash), tars.bytes(3, suite.sign(hash, key)));
  return { data: hex(data), hash: hex(hash) };
}

/** Encodes Tars fields. Each starts with one byte that holds its tag and its type. */
const tars = {
  head: (tag: number, type: number) => [(tag << 4) | type],
  /** A positive integer, in the smallest signed type that holds it. */
  integer(tag: number, value: number): Buffer {
    const type = [2 ** 7, 2 ** 15, 2 ** 31, Infinity].findIndex((limit) => value < limit);
    return join(tars.head(tag, type), bigEndian(value, 2 ** type));
  },
  /** ASCII text of up to 255 characters. */
  text: (tag: number, value: string): Buffer => join(tars.head(tag, 6), [value.length], value),
  bytes: (tag: number, value: Uint8Array): Buffer =>
    join(tars.head(tag, 13), tars.head(0, 0), tars.integer(0, value.length), value),
  struct: (tag: number, fields: Uint8Array): Buffer => join(tars.head(tag, 10), fields, tars.head(0, 11)),
};

function join(...parts: readonly (Uint8Array | string | readonly number[])[]): Buffer {
  return Buffer.concat(parts.map((part) => Buffer.from(part)));
}

function bigEndian(value: number | bigint, bytes: number): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * bytes, "0"), "hex");
}

function hex(bytes: Uint8Array): string {
  return `0x${Buffer.from(bytes).toString("hex")}`;
}
