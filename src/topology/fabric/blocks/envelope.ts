import { common } from "@hyperledger/fabric-protos";
import wellKnown from "google-protobuf/google/protobuf/timestamp_pb.js";
import { sha256 } from "../../sha256.js";
import type { Message } from "./group.js";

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
  const signature = new common.SignatureHeader();
  if (origin.nonce) signature.setNonce(origin.nonce);
  const envelope = new common.Envelope();
  envelope.setPayload(payloadOf(type, channel, origin, signature, data).serializeBinary());
  return envelope;
}

/** Adds headers to a channel message. @param signature the header with the creator, which a signed message needs */
export function payloadOf(
  type: keyof typeof versions,
  channel: string,
  origin: Origin & { readonly nonce?: Uint8Array },
  signature: common.SignatureHeader,
  data: Message,
): common.Payload {
  const timestamp = new wellKnown.Timestamp();
  timestamp.setSeconds(Math.floor(origin.timestamp.getTime() / 1000));
  const header = new common.ChannelHeader();
  header.setType(common.HeaderType[type]);
  header.setVersion(versions[type]);
  header.setTimestamp(timestamp);
  header.setChannelId(channel);
  // A transaction's id is the hash of nonce and creator. A genesis block has no creator.
  if (origin.nonce) header.setTxId(sha256(origin.nonce));
  const headers = new common.Header();
  headers.setChannelHeader(header.serializeBinary());
  headers.setSignatureHeader(signature.serializeBinary());
  const payload = new common.Payload();
  payload.setHeader(headers);
  payload.setData(data.serializeBinary());
  return payload;
}
