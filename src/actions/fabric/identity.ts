import { type SigningIdentity, signContent } from "../../protocols/fabric/blocks/index.js";
import type { Unsigned } from "../../protocols/formats/unsigned.js";
import { asSignerError, SignerError } from "../signer-error.js";
import { signExternally } from "./signer.js";

/** Signs a message as an identity. @throws SignerError; Error if a local key does not match the certificate */
export async function signAs<Document>(
  identity: SigningIdentity,
  { content, withSignature }: Unsigned<Document>,
): Promise<Document> {
  const { privateKey, certificate } = identity;
  return withSignature(
    typeof privateKey === "string"
      ? signContent(content, { ...identity, privateKey })
      : await signExternally(privateKey, certificate, content),
  );
}

/** Returns the identity that reads for this one without a signer. */
export function readerOf({ mspId, certificate, privateKey }: SigningIdentity): SigningIdentity<string> {
  return { mspId, ...(typeof privateKey === "string" ? { certificate, privateKey } : privateKey.monitor) };
}

/** Reads as {@link readerOf}. If a channel's policy or ACL denies that, and the signer is available, reads as the admin. */
export async function readAs<Response>(
  identity: SigningIdentity,
  read: (reader: SigningIdentity) => Promise<Response>,
  isDenied: (response: Response) => boolean,
): Promise<Response> {
  const response = await read(readerOf(identity));
  if (typeof identity.privateKey === "string" || !isDenied(response)) return response;
  const second = await read(identity).catch(asSignerError);
  return second instanceof SignerError ? response : second;
}
