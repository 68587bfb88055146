import { createPrivateKey, type KeyObject, sign, X509Certificate } from "node:crypto";
import { common, msp } from "@hyperledger/fabric-protos";
import { p256 } from "@noble/curves/nist.js";
import type { Unsigned } from "../../../formats/unsigned.js";
import type { PrivateKey } from "../../pki/private-key.js";
import { configEnvelope, type Origin, payloadOf } from "../envelope.js";
import { create, encode, type Message } from "../message.js";
import { pemBytes } from "../msp.js";
import type { Identity } from "./identity.js";

/** An identity that can sign for an organisation, e.g. its administrator. */
export interface SigningIdentity<Key = PrivateKey> {
  readonly mspId: string;
  /** Certificate issued by the organisation's identity CA, PEM. */
  readonly certificate: string;
  readonly privateKey: Key;
}

/**
 * Builds an identity's signature of an update.
 * @param update an update, or the bytes of one that another tool has encoded
 * @param nonce 24 random bytes.
 */
export function configSignature(
  update: common.ConfigUpdate | Uint8Array,
  identity: Identity,
  nonce: Uint8Array,
): Unsigned<common.ConfigSignature> {
  const signatureHeader = headerOf(identity, nonce).serializeBinary();
  const bytes = update instanceof Uint8Array ? update : update.serializeBinary();
  return {
    content: Buffer.concat([signatureHeader, bytes]),
    withSignature: (signature) => create(common.ConfigSignature, { signatureHeader, signature }),
  };
}

/** Builds an envelope for an orderer. @param origin time and 24 random bytes */
export function ordererEnvelope(
  type: "CONFIG_UPDATE" | "DELIVER_SEEK_INFO",
  channel: string,
  { timestamp, nonce }: Origin & { readonly nonce: Uint8Array },
  identity: Identity,
  data: Message,
): Unsigned<Uint8Array> {
  return envelopeOf(payloadOf(type, channel, { timestamp }, headerOf(identity, nonce), data));
}

/** Wraps a serialised payload in an envelope. */
export function envelopeOf(payload: Uint8Array): Unsigned<Uint8Array> {
  return { content: payload, withSignature: (signature) => encode(common.Envelope, { payload, signature }) };
}

/** Builds the signature header that identifies a message's creator. @param nonce 24 random bytes */
export function headerOf(identity: Identity, nonce: Uint8Array): common.SignatureHeader {
  return create(common.SignatureHeader, { creator: creatorOf(identity), nonce });
}

/** Serialises an identity as a message creator. */
export function creatorOf({ mspId, certificate }: Identity): Uint8Array {
  const idBytes = pemBytes(certificate, `certificate of ${mspId}'s signer`);
  return encode(msp.SerializedIdentity, { mspid: mspId, idBytes });
}

/**
 * Signs content with an identity. Of the two valid signatures, Fabric accepts only the one with the lower S.
 * @throws Error if the key does not match the certificate or is not on P-256
 */
export function signContent(content: Uint8Array, identity: SigningIdentity<string>): Uint8Array {
  // Sign with node:crypto, because the curve library would rebuild its precomputed tables in every action process.
  return withLowS(sign("sha256", content, keyOf(identity)));
}

/** Returns the form of a P-256 signature that has the lower S. Both are DER. @throws Error if it is malformed */
export function withLowS(der: Uint8Array): Uint8Array {
  const signature = p256.Signature.fromBytes(der, "der");
  const s = signature.hasHighS() ? p256.Point.Fn.neg(signature.s) : signature.s;
  return new p256.Signature(signature.r, s).toBytes("der");
}

/** Combines an update and its signatures for submission to an orderer. */
export function updateEnvelope(
  update: common.ConfigUpdate,
  signatures: readonly common.ConfigSignature[],
): common.ConfigUpdateEnvelope {
  return create(common.ConfigUpdateEnvelope, {
    configUpdate: update.serializeBinary(),
    signaturesList: [...signatures],
  });
}

/**
 * Builds the envelope for `peer channel update -f`. That command adds the submitting organisation's signature, so only
 * the other organisations' signatures are needed here.
 */
export function signedUpdate(
  update: common.ConfigUpdate,
  signatures: readonly common.ConfigSignature[],
  origin: Origin,
): Uint8Array {
  const content = updateEnvelope(update, signatures);
  // The nonce is omitted, because the `peer` command adds it together with the creator.
  const { timestamp } = origin;
  return configEnvelope("CONFIG_UPDATE", update.getChannelId(), { timestamp }, content).serializeBinary();
}

function keyOf({ mspId, certificate, privateKey }: SigningIdentity<string>): KeyObject {
  const key = createPrivateKey(privateKey);
  if (key.asymmetricKeyDetails?.namedCurve !== "prime256v1")
    throw new Error(`the key of ${mspId}'s signer is not on the curve P-256`);
  if (!new X509Certificate(certificate).checkPrivateKey(key))
    throw new Error(`the key of ${mspId}'s signer does not belong to its certificate`);
  return key;
}
