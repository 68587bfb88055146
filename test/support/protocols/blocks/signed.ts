/** Signs synchronously, for tests whose keys are local. */
import type { Revocation } from "../../../../src/config/fabric/certificates.js";
import {
  configSignature,
  type SigningIdentity,
  signContent,
} from "../../../../src/protocols/fabric/blocks/policy/signature.js";
import { signWithKey } from "../../../../src/protocols/fabric/pki/certificate.js";
import { crlOf } from "../../../../src/protocols/fabric/pki/crl.js";
import type { Unsigned } from "../../../../src/protocols/formats/unsigned.js";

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
