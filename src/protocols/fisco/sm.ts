/** SM2 (GB/T 32918) and SM3 (GB/T 32905), in the encodings of FISCO BCOS. Scalars have 32 bytes, and points are uncompressed. */
import { createHash, createHmac, getHashes } from "node:crypto";
import { DER } from "@noble/curves/abstract/der.js";
import { sm2 } from "sm-crypto-v2";

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const bytesOf = (text: string) => Buffer.from(text, "hex");

/** The order of the curve's group (GB/T 32918.5). */
const order = 0xfffffffe_ffffffff_ffffffff_ffffffff_7203df6b_21c6052b_53bbf409_39d54123n;

let hasSm3: boolean | undefined;

/** @throws Error if Node.js was built without the SM algorithms, as in some distributions */
function sm3Name(): string {
  hasSm3 ??= getHashes().includes("sm3");
  if (hasSm3) return "sm3";
  throw new Error(
    "fisco.crypto: this build of Node.js has no SM algorithms. Use an official build of Node.js",
  );
}

export const sm3 = (data: Uint8Array): Buffer => createHash(sm3Name()).update(data).digest();

export const hmacSm3 = (key: Uint8Array, ...parts: readonly Uint8Array[]): Buffer =>
  createHmac(sm3Name(), key).update(Buffer.concat(parts)).digest();

/** A signature divides by 1 + d, so the largest scalar is no key. */
export function isSm2Key(scalar: Uint8Array): boolean {
  const value = BigInt(`0x${hex(scalar)}`);
  return value > 0n && value < order - 1n;
}

export const sm2Point = (scalar: Uint8Array): Buffer => bytesOf(sm2.getPublicKeyFromPrivateKey(hex(scalar)));

/**
 * Signs with the default user ID, 1234567812345678. As in RFC 6979, the nonce is derived from the key and the message, so
 * that a certificate has the same bytes in every run.
 * @returns r and s, 32 bytes each
 */
export function sm2Sign(scalar: Uint8Array, message: Uint8Array): Buffer {
  let nonce = hmacSm3(scalar, message);
  while (!isSm2Key(nonce)) nonce = sm3(nonce);
  const point = { k: BigInt(`0x${hex(nonce)}`), x1: BigInt(`0x${hex(sm2Point(nonce).subarray(1, 33))}`) };
  return bytesOf(sm2.doSignature(message, hex(scalar), { hash: true, pointPool: [point] }));
}

/** Converts r and s to the DER form of certificates and TLS. */
export function derSignature(signature: Uint8Array): Buffer {
  const part = (start: number) => BigInt(`0x${hex(signature.subarray(start, start + 32))}`);
  return bytesOf(DER.hexFromSig({ r: part(0), s: part(32) }));
}

/** Verifies a signature in DER. A malformed signature or point is not valid. */
export function sm2Verify(point: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  try {
    // The library's own parser accepts any tags and lengths.
    const { r, s } = DER.toSig(signature);
    if ([r, s].some((part) => part < 1n || part >= order)) return false;
    const compact = [r, s].map((part) => part.toString(16).padStart(64, "0")).join("");
    return sm2.doVerifySignature(message, compact, hex(point), { hash: true });
  } catch {
    return false;
  }
}

/** Verifies the signature of a certificate in DER. It needs no ASN.1 library, which would double the exporter's script. */
export function isSignedWith(point: Uint8Array, certificate: Uint8Array): boolean {
  const sequence = (der: Uint8Array) => DER._tlv.decode(0x30, der);
  try {
    const fields = sequence(certificate).v;
    const afterContent = sequence(fields).l;
    const bitString = DER._tlv.decode(0x03, sequence(afterContent).l).v;
    return sm2Verify(point, fields.subarray(0, -afterContent.length), bitString.subarray(1));
  } catch {
    return false;
  }
}

/** Encrypts in the ASN.1 form of GM/T 0009. */
export const sm2Encrypt = (point: Uint8Array, message: Uint8Array): Buffer =>
  bytesOf(sm2.doEncrypt(message, hex(point), 1, { asn1: true }));

/** The AlgorithmIdentifier of a key: id-ecPublicKey on the curve 1.2.156.10197.1.301. Node.js imports no such JWK. */
const algorithm = "301306072a8648ce3d020106082a811ccf5501822d";

/** Returns a SubjectPublicKeyInfo in DER. */
export const sm2PublicKey = (point: Uint8Array): Buffer => bytesOf(`3059${algorithm}034200${hex(point)}`);

const beforeScalar = `308187020100${algorithm}046d306b0201010420`;

/** Returns a private key as PKCS#8 PEM, as `openssl pkcs8 -topk8` writes it. */
export function sm2Pem(scalar: Uint8Array, point: Uint8Array): string {
  const body = bytesOf(`${beforeScalar}${hex(scalar)}a144034200${hex(point)}`).toString("base64");
  return `-----BEGIN PRIVATE KEY-----\n${body.replace(/.{1,64}/g, "$&\n")}-----END PRIVATE KEY-----\n`;
}

/** Returns the scalar of a key that {@link sm2Pem} has written, or undefined for any other text. */
export function sm2ScalarIn(pem: string): Buffer | undefined {
  const der = Buffer.from(pem.replace(/-----[^-]+-----/g, ""), "base64");
  const start = beforeScalar.length / 2;
  return hex(der.subarray(0, start)) === beforeScalar ? der.subarray(start, start + 32) : undefined;
}
