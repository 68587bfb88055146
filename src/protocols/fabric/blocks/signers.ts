/** Reads whose keys a transaction needs. The signatures are not verified. */

import { common, type msp, peer } from "@hyperledger/fabric-protos";
import { decode, decoder, pair } from "./wire.js";

const decodeTransaction = decoder(peer.Transaction, { 1: [pair] });
const decodeAction = decoder(peer.ChaincodeActionPayload, { 2: { 2: [pair] } });

/** Returns a transaction's creator and endorsers, or the sender and the signers of a configuration update. */
export function signersOf(transaction: Uint8Array): msp.SerializedIdentity[] {
  return unlessMalformed(() => {
    const payload = decode.payload(decode.envelope(transaction).getPayload_asU8());
    const header = payload.getHeader();
    const type = header && decode.channelHeader(header.getChannelHeader_asU8()).getType();
    if (type === common.HeaderType.CONFIG) return updateSigners(payload.getData_asU8());
    const endorsers =
      type === common.HeaderType.ENDORSER_TRANSACTION ? endorsersIn(payload.getData_asU8()) : [];
    return [...creatorIn(header), ...endorsers];
  });
}

/** Fabric skips a malformed signature and counts the others, so one must not hide them. */
function unlessMalformed<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return [];
  }
}

function creatorIn(signed: Pick<common.Header, "getSignatureHeader_asU8"> | undefined) {
  return unlessMalformed(() =>
    signed
      ? [decode.identity(decode.signatureHeader(signed.getSignatureHeader_asU8()).getCreator_asU8())]
      : [],
  );
}

function updateSigners(config: Uint8Array): msp.SerializedIdentity[] {
  const update = decode.configEnvelope(config).getLastUpdate();
  if (!update) return [];
  const payload = decode.payload(update.getPayload_asU8());
  const signatures = decode.updateEnvelope(payload.getData_asU8()).getSignaturesList();
  return [payload.getHeader(), ...signatures].flatMap(creatorIn);
}

function endorsersIn(data: Uint8Array): msp.SerializedIdentity[] {
  const endorsements = unlessMalformed(() =>
    decodeTransaction(data)
      .getActionsList()
      .flatMap((action) => decodeAction(action.getPayload_asU8()).getAction()?.getEndorsementsList() ?? []),
  );
  return endorsements.flatMap((one) => unlessMalformed(() => [decode.identity(one.getEndorser_asU8())]));
}
