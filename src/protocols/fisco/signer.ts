import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { type ChainKey, keyPem } from "./keys.js";
import { derSignature, sm2PublicKey, sm2Sign } from "./sm.js";

/** A signing key for certificates. Signatures are deterministic. */
export interface Signer {
  /** SubjectPublicKeyInfo, DER. */
  readonly publicKey: Uint8Array;
  readonly algorithm: "ecdsa-with-sha256" | "rsa-with-sha256" | "sm2-with-sm3";
  /** Returns a DER-encoded ECDSA or SM2 signature, or a raw RSA signature. */
  sign(content: Uint8Array): Uint8Array;
}

const publicKeyOf = (pem: string): Uint8Array => {
  const key = createPublicKey(createPrivateKey(pem));
  return key.export({ type: "spki", format: "der" });
};

/** Signs with a derived nonce, as in RFC 6979: OpenSSL's random nonce would produce a different certificate each time. */
export function ecSigner(key: ChainKey): Signer {
  if (key.curve === "sm2")
    return {
      publicKey: sm2PublicKey(key.point),
      algorithm: "sm2-with-sm3",
      sign: (content) => derSignature(sm2Sign(key.scalar, content)),
    };
  return {
    publicKey: publicKeyOf(keyPem(key)),
    algorithm: "ecdsa-with-sha256",
    sign: (content) => secp256k1.sign(content, key.scalar, { format: "der" }),
  };
}

/** Signs with a PEM RSA key and PKCS#1 v1.5, which is deterministic. @throws Error when the key is not RSA */
export function rsaSigner(pem: string): Signer {
  const key = createPrivateKey(pem);
  if (key.asymmetricKeyType !== "rsa")
    throw new Error(`an RSA key was expected, not ${key.asymmetricKeyType}`);
  return {
    publicKey: publicKeyOf(pem),
    algorithm: "rsa-with-sha256",
    sign: (content) => sign("sha256", content, key),
  };
}
