import { common, msp, peer } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { create, encode } from "./message.js";
import { signersOf } from "./signers.js";

const { CONFIG, CONFIG_UPDATE, ENDORSER_TRANSACTION } = common.HeaderType;
const malformed = Uint8Array.of(0xff);
const identity = (mspid: string) => encode(msp.SerializedIdentity, { mspid });
const headerOf = (mspid: string) => encode(common.SignatureHeader, { creator: identity(mspid) });

function envelope(type: number, creator: string, data: Uint8Array): common.Envelope {
  const channelHeader = encode(common.ChannelHeader, { type });
  const header = create(common.Header, { channelHeader, signatureHeader: headerOf(creator) });
  return create(common.Envelope, { payload: encode(common.Payload, { header, data }) });
}

function endorsedBy(...endorsers: Uint8Array[]): Uint8Array {
  const endorsementsList = endorsers.map((endorser) => create(peer.Endorsement, { endorser }));
  const action = create(peer.ChaincodeEndorsedAction, { endorsementsList });
  const payload = encode(peer.ChaincodeActionPayload, { action });
  return encode(peer.Transaction, { actionsList: [create(peer.TransactionAction, { payload })] });
}

function updateSignedBy(...headers: Uint8Array[]): Uint8Array {
  const signaturesList = headers.map((signatureHeader) =>
    create(common.ConfigSignature, { signatureHeader }),
  );
  const lastUpdate = envelope(
    CONFIG_UPDATE,
    "Sender",
    encode(common.ConfigUpdateEnvelope, { signaturesList }),
  );
  return encode(common.ConfigEnvelope, { lastUpdate });
}

test.each([
  [
    "an endorsed transaction",
    envelope(ENDORSER_TRANSACTION, "Client", endorsedBy(identity("A"), identity("B"))),
    ["Client", "A", "B"],
  ],
  [
    "one with a malformed endorser",
    envelope(ENDORSER_TRANSACTION, "Client", endorsedBy(malformed, identity("B"))),
    ["Client", "B"],
  ],
  ["one with malformed content", envelope(ENDORSER_TRANSACTION, "Client", malformed), ["Client"]],
  ["a configuration", envelope(CONFIG, "Orderer", updateSignedBy(headerOf("A"))), ["Sender", "A"]],
  [
    "one with a malformed signature",
    envelope(CONFIG, "Orderer", updateSignedBy(malformed, headerOf("B"))),
    ["Sender", "B"],
  ],
])("the signers of %s", (_, transaction, expected) => {
  expect(signersOf(transaction.serializeBinary()).map((one) => one.getMspid())).toEqual(expected);
});
