import { secp256k1 } from "@noble/curves/secp256k1.js";
import { bytesOf, keccak } from "./abi.js";

/** Returns the account address of a private key. */
export function accountOf(privateKey: Uint8Array): string {
  return addressOf(secp256k1.getPublicKey(privateKey, false));
}

/** Signs a hash. Returns 65 bytes: r, s and the recovery bit. */
export function sign(hash: string, privateKey: Uint8Array): Buffer {
  const signature = secp256k1.sign(bytesOf(hash), privateKey, { prehash: false, format: "recovered" });
  return Buffer.concat([signature.subarray(1), signature.subarray(0, 1)]);
}

/** Recovers the address that signed a hash. Returns undefined for an invalid signature. */
export function signerOf(hash: string, signature: Buffer): string | undefined {
  if (signature.length !== 65) return undefined;
  try {
    const parsed = secp256k1.Signature.fromBytes(signature.subarray(0, 64), "compact");
    if (parsed.hasHighS()) return undefined;
    return addressOf(
      parsed.addRecoveryBit(signature.readUInt8(64)).recoverPublicKey(bytesOf(hash)).toBytes(false),
    );
  } catch {
    return undefined;
  }
}

function addressOf(publicKey: Uint8Array): string {
  return `0x${keccak(publicKey.subarray(1)).slice(-40)}`;
}
