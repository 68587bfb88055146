/** Signed transactions of FISCO BCOS 2.x (libethcore/Transaction.cpp, RC2 format). */
import { RLP } from "@ethereumjs/rlp";
import { z } from "zod";
import { bytesOf, hexOf, keccak } from "./abi.js";
import type { Transaction } from "./ledger.js";
import { sign, signerOf } from "./signature.js";

/** A transaction with the chain and group that it is valid for. */
type Addressed<Content> = Content & { readonly chainId: number; readonly groupId: number };

const gas = 300_000_000;
/** The encoded recovery bit is offset by this number. */
const recoveryBase = 27;
const fields = z.array(z.instanceof(Uint8Array)).length(13);

/** Returns a signed transaction as hex. The nonce is a decimal number. */
export function encodeTransaction(
  { nonce, blockLimit, to, data, chainId, groupId }: Addressed<Omit<Transaction, "hash" | "from">>,
  privateKey: Uint8Array,
): string {
  const content = [BigInt(nonce), gas, gas, blockLimit, bytesOf(to), 0, bytesOf(data), chainId, groupId, ""];
  const signature = sign(keccak(RLP.encode(content)), privateKey);
  const [r, s] = [0, 32].map((start) => integer(signature.subarray(start, start + 32)));
  return hexOf(RLP.encode([...content, signature.readUInt8(64) + recoveryBase, r, s]));
}

/** Decodes a transaction and recovers its sender. @throws Error if the encoding or the signature is invalid */
export function decodeTransaction(hex: string): Addressed<Transaction> {
  const list = fields.parse(RLP.decode(bytesOf(hex)));
  const [nonce, , , blockLimit, to = Buffer.of(), , data = Buffer.of(), chainId, groupId, , v, r, s] = list;
  if (to.length !== 0 && to.length !== 20) throw new Error("invalid Field:receiveAddress");
  const padded = [r, s].map((part) => integer(part).toString(16).padStart(64, "0")).join("");
  const signature = Buffer.concat([bytesOf(padded), Buffer.of(Number(integer(v)) - recoveryBase)]);
  const from = signerOf(keccak(RLP.encode(list.slice(0, 10))), signature);
  if (from === undefined) throw new Error("invalid Field:signature");
  return {
    hash: keccak(bytesOf(hex)),
    from,
    nonce: String(integer(nonce)),
    blockLimit: Number(integer(blockLimit)),
    to: to.length === 0 ? "" : hexOf(to),
    data: hexOf(data),
    chainId: Number(integer(chainId)),
    groupId: Number(integer(groupId)),
  };
}

function integer(bytes: Uint8Array | undefined): bigint {
  return bytes?.length ? BigInt(hexOf(bytes)) : 0n;
}
