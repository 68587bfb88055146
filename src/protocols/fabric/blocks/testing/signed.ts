/** Signs synchronously, for tests whose keys are local. */
import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { Unsigned } from "../../../formats/unsigned.js";
import { signWithKey } from "../../pki/certificate.js";
import { crlOf } from "../../pki/crl.js";
import { configSignature, type SigningIdentity, signContent } from "../policy/signature.js";

export const signatureBy = (content: Uint8Array, identity: SigningIdentity) =>
  signContent(content, { ...identity, privateKey: String(identity.privateKey) });

export const signLocally = <Document>(identity: SigningIdentity, unsigned: Unsigned<Document>) =>
  unsigned.withSignature(signatureBy(unsigned.content, identity));

export const signUpdate = (
  update: Parameters<typeof configSignature>[0],
  identity: SigningIdentity,
  nonce: Uint8Array,
) => signLocally(identity, configSignature(update, identity, nonce));

export const issueCrl = (
  ca: Readonly<Record<"certificate" | "key", string>>,
  revoked: readonly Revocation[],
) => signWithKey(crlOf(ca.certificate, revoked), ca.key);
