import { createHash, generateKeyPairSync, verify } from "node:crypto";
import { common, ledger, msp, peer } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { issue } from "../../../../dev/lab/stubs/testing/certificates.js";
import { signLocally } from "../../../../test/support/protocols/blocks/signed.js";
import { proposalOf, transactionOf, unexpectedLifecycleWrites } from "./transaction.js";

const key = generateKeyPairSync("ec", { namedCurve: "P-256" });
const identity = {
  mspId: "Org1MSP",
  certificate: issue({ commonName: "User1", unit: "client", kind: "ec", ca: false, key: key.privateKey }).pem,
  privateKey: key.privateKey.export({ format: "pem", type: "pkcs8" }).toString(),
};
const origin = { timestamp: new Date(1_700_000_000_000), nonce: Buffer.alloc(24, 7) };
const call = { channel: "mychannel", chaincode: "mycc", function: "invoke", args: ["A", "B", "1"] };

/** Returns an endorser's response with this result. */
function endorsement(result: string): peer.ProposalResponse {
  const response = new peer.ProposalResponse();
  response.setPayload(Buffer.from(result));
  response.setEndorsement(new peer.Endorsement());
  return response;
}

const propose = (...args: Parameters<typeof proposalOf>) => signLocally(identity, proposalOf(...args));

function transact(...args: Parameters<typeof transactionOf>) {
  const unsigned = transactionOf(...args);
  return unsigned && signLocally(identity, unsigned);
}

test("a proposal is signed, and its transaction id is the hash of nonce and creator", () => {
  const { transactionId, signed } = propose(call, identity, origin);
  const sent = peer.SignedProposal.deserializeBinary(signed);
  const header = common.Header.deserializeBinary(
    peer.Proposal.deserializeBinary(sent.getProposalBytes_asU8()).getHeader_asU8(),
  );
  const by = common.SignatureHeader.deserializeBinary(header.getSignatureHeader_asU8());
  const creator = by.getCreator_asU8();
  expect(msp.SerializedIdentity.deserializeBinary(creator).getMspid()).toBe(identity.mspId);
  expect(transactionId).toBe(createHash("sha256").update(origin.nonce).update(creator).digest("hex"));
  expect(common.ChannelHeader.deserializeBinary(header.getChannelHeader_asU8()).getTxId()).toBe(
    transactionId,
  );
  expect(verify("sha256", sent.getProposalBytes_asU8(), key.publicKey, sent.getSignature_asU8())).toBe(true);
});

test("transient data is in the proposal, but not in the transaction", () => {
  const proposal = propose({ ...call, transient: { price: Buffer.from("confidential") } }, identity, origin);
  const transaction = Buffer.from(transact(proposal, [endorsement("same")]) ?? []);
  expect(Buffer.from(proposal.signed).includes("confidential")).toBe(true);
  expect([transaction.includes("invoke"), transaction.includes("confidential")]).toEqual([true, false]);
});

test("a transaction contains the common result and all endorsements", () => {
  const proposal = propose(call, identity, origin);
  const envelope = transact(proposal, [endorsement("same"), endorsement("same")]);
  const payload = common.Payload.deserializeBinary(
    common.Envelope.deserializeBinary(envelope ?? Buffer.of()).getPayload_asU8(),
  );
  const [action] = peer.Transaction.deserializeBinary(payload.getData_asU8()).getActionsList();
  const content = peer.ChaincodeActionPayload.deserializeBinary(action?.getPayload_asU8() ?? Buffer.of());
  expect(Buffer.from(content.getAction()?.getProposalResponsePayload_asU8() ?? []).toString()).toBe("same");
  expect(content.getAction()?.getEndorsementsList()).toHaveLength(2);
});

test("no transaction is built if the endorsers return different results", () => {
  const proposal = propose(call, identity, origin);
  expect(transact(proposal, [endorsement("one"), endorsement("other")])).toBeUndefined();
});

test.each([
  ["CommitChaincodeDefinition", "_lifecycle", undefined],
  ["CommitChaincodeDefinition", "mycc", "its result of CommitChaincodeDefinition also writes to mycc"],
  ["ApproveChaincodeDefinitionForMyOrg", "_lifecycle", expect.stringContaining("also writes to _lifecycle")],
])("the write set check evaluates a %s endorsement that writes to %s", (name, namespace, refusal) => {
  const writes = new ledger.rwset.kvrwset.KVRWSet();
  writes.addWrites().setKey("a");
  const results = new ledger.rwset.TxReadWriteSet();
  const set = results.addNsRwset();
  set.setNamespace(namespace);
  set.setRwset(writes.serializeBinary());
  const action = new peer.ChaincodeAction();
  action.setResults(results.serializeBinary());
  const payload = new peer.ProposalResponsePayload();
  payload.setExtension$(action.serializeBinary());
  const response = new peer.ProposalResponse();
  response.setPayload(payload.serializeBinary());
  const lifecycle = { channel: "c", chaincode: "_lifecycle", function: name, args: [] };
  expect(unexpectedLifecycleWrites(lifecycle, "Org1MSP", response)).toEqual(refusal);
});
