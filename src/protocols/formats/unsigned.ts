/** A document before its signature. The key may be in this process, or in an external signer. */
export interface Unsigned<Document> {
  /** The bytes to hash with SHA-256 and sign. */
  readonly content: Uint8Array;
  /** @param signature DER */
  withSignature(signature: Uint8Array): Document;
}
