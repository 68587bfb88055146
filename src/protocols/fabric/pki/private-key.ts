import type { SignerSettings } from "../../../config/fabric/certificates.js";

/** A private key in an organisation's external signer. */
export interface ExternalKey {
  readonly organization: string;
  /** Undefined if the local stack file has none. */
  readonly signer: SignerSettings | undefined;
  /** E.g. `ca`, `tlsca-2` or `admin`. */
  readonly name: string;
}

/** An identity's P-256 key: PEM, or an admin's key in a signer, with the client identity that reads instead of it. */
export type PrivateKey =
  | string
  | (ExternalKey & { readonly monitor: { readonly certificate: string; readonly privateKey: string } });
