import { createPrivateKey } from "node:crypto";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "../formats/sha256.js";
import { isSm2Key, sm2Pem, sm2Point } from "./sm.js";

export type Curve = "secp256k1" | "sm2";

/** Returns the curve of a chain's node IDs and accounts. */
export const curveOf = ({ crypto }: { readonly crypto?: "sm" | undefined }): Curve =>
  crypto === "sm" ? "sm2" : "secp256k1";

const curves = {
  secp256k1: {
    isKey: (scalar: Uint8Array) => secp256k1.utils.isValidSecretKey(scalar),
    pointOf: (scalar: Uint8Array) => secp256k1.getPublicKey(scalar, false),
  },
  sm2: { isKey: isSm2Key, pointOf: sm2Point },
} satisfies Record<Curve, object>;

/** An elliptic curve key of a node, an account or a CA. */
export interface ChainKey {
  readonly curve: Curve;
  /** 32 bytes. Secret. */
  readonly scalar: Uint8Array;
  /** The point, uncompressed: 04, then 32 bytes each of x and y. */
  readonly point: Uint8Array;
}

/**
 * Derives a key from 32 random bytes. Usually the bytes are the key. FISCO BCOS 2.9 rejects a key that starts with a
 * zero byte ("Incompleted privateKey!"), because it drops leading zero bytes and then requires 64 digits (FISCO-BCOS
 * libinitializer/SecureInitializer.cpp). Such input, one in 256, is hashed until the result is valid.
 */
export function chainKey(random: Uint8Array, curve: Curve): ChainKey {
  if (random.length !== 32) throw new Error(`a key requires 32 random bytes, got ${random.length}`);
  let scalar = Uint8Array.from(random);
  while (scalar[0] === 0 || !curves[curve].isKey(scalar)) {
    scalar = Uint8Array.from(Buffer.from(sha256(scalar), "hex"));
  }
  return { curve, scalar, point: curves[curve].pointOf(scalar) };
}

/** Returns a node's ID: its public point without the leading 04, as 128 lower-case hex digits. */
export function nodeId(key: ChainKey): string {
  return Buffer.from(key.point.subarray(1)).toString("hex");
}

/** Returns the key as PKCS#8 PEM, the format that build_chain.sh generates with `openssl genpkey`. Secret. */
export function keyPem({ curve, scalar, point }: ChainKey): string {
  if (curve === "sm2") return sm2Pem(scalar, point);
  const part = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64url");
  const key = createPrivateKey({
    format: "jwk",
    key: {
      kty: "EC",
      crv: "secp256k1",
      d: part(scalar),
      x: part(point.subarray(1, 33)),
      y: part(point.subarray(33)),
    },
  });
  return key.export({ type: "pkcs8", format: "pem" }).toString();
}
