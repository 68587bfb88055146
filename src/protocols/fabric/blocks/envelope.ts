import { common } from "@hyperledger/fabric-protos";
import wellKnown from "google-protobuf/google/protobuf/timestamp_pb.js";
import { sha256 } from "../../formats/sha256.js";
import { create, encode, type Message } from "./message.js";

/** The creation metadata of a message. The caller provides it, so that encoding is deterministic. */
export interface Origin {
  /** Time of creation; only whole seconds are kept. */
  readonly timestamp: Date;
}

/** Header types of the generated messages, with the versions that Fabric's tools use. */
const versions = { CONFIG: 1, CONFIG_UPDATE: 0, DELIVER_SEEK_INFO: 0 } as const;

/** Wraps a channel configuration message in an unsigned envelope. */
export function configEnvelope(
  type: keyof typeof versions,
  channel: string,
  origin: Origin & { readonly nonce?: Uint8Array },
  data: Message,
): common.Envelope {
  const signature = create(common.SignatureHeader, { nonce: origin.nonce });
  return create(common.Envelope, { payload: payloadOf(type, channel, origin, signature, data) });
}

/** Adds headers to a channel message. @param signature the header with the creator, which a signed message needs */
export function payloadOf(
  type: keyof typeof versions,
  channel: string,
  origin: Origin & { readonly nonce?: Uint8Array },
  signature: common.SignatureHeader,
  data: Message,
): Uint8Array {
  const channelHeader = encode(common.ChannelHeader, {
    type: common.HeaderType[type],
    version: versions[type],
    timestamp: timestampOf(origin),
    channelId: channel,
    // A transaction's id is the hash of nonce and creator. A genesis block has no creator.
    txId: origin.nonce && sha256(origin.nonce),
  });
  const header = create(common.Header, { channelHeader, signatureHeader: signature.serializeBinary() });
  return encode(common.Payload, { header, data: data.serializeBinary() });
}

/** Returns the creation time as a protobuf timestamp. */
export function timestampOf({ timestamp }: Origin): wellKnown.Timestamp {
  return create(wellKnown.Timestamp, { seconds: Math.floor(timestamp.getTime() / 1000) });
}
