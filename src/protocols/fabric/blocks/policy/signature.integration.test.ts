import { generateKeyPairSync, verify, X509Certificate } from "node:crypto";
import { common, msp } from "@hyperledger/fabric-protos";
import { describe, expect, test } from "vitest";
import { issue } from "../../../../../dev/lab/stubs/testing/certificates.js";
import { signedByPeer } from "../../../../../test/support/protocols/blocks/fabric-tools.js";
import { origin } from "../../../../../test/support/protocols/blocks/network.js";
import { signUpdate } from "../../../../../test/support/protocols/blocks/signed.js";
import { type SigningIdentity, signedUpdate } from "./signature.js";

const update = new common.ConfigUpdate();
update.setChannelId("mychannel");
update.setWriteSet(new common.ConfigGroup());

const identityOn = (namedCurve: string, type: "pkcs8" | "sec1" = "pkcs8"): SigningIdentity => {
  const key = generateKeyPairSync("ec", { namedCurve }).privateKey;
  return {
    mspId: "Org1MSP",
    certificate: issue({ commonName: "Admin", unit: "admin", kind: "ec", ca: false, key }).pem,
    privateKey: key.export({ format: "pem", type }).toString(),
  };
};

/** Half the order of P-256 (SEC 2, 2.4.2). */
const halfOrder = 0x7fffffff800000007fffffffffffffffde737d56d38bcf4279dce5617e3192a8n;

/** Verifies a signature as Fabric does. It must have a low S, and must cover the header and the update. */
function valid(signature: common.ConfigSignature, signedBytes: Uint8Array): boolean {
  const header = signature.getSignatureHeader_asU8();
  const creator = msp.SerializedIdentity.deserializeBinary(
    common.SignatureHeader.deserializeBinary(header).getCreator_asU8(),
  );
  // SEQUENCE { r INTEGER, s INTEGER }, each with one byte of length.
  const der = Buffer.from(signature.getSignature_asU8());
  const s = BigInt(`0x${der.subarray(6 + (der[3] ?? 0)).toString("hex")}`);
  const { publicKey } = new X509Certificate(creator.getIdBytes_asU8());
  return s <= halfOrder && verify("sha256", Buffer.concat([header, signedBytes]), publicKey, der);
}

test("signatures are valid and have a low S for any key", () => {
  for (let key = 0; key < 20; key += 1) {
    const identity = identityOn("P-256", key % 2 === 0 ? "pkcs8" : "sec1");
    expect(valid(signUpdate(update, identity, origin.nonce), update.serializeBinary())).toBe(true);
  }
});

test.each([
  { wrong: "another curve", identity: identityOn("P-384"), message: "not on the curve P-256" },
  {
    wrong: "another identity's key",
    identity: { ...identityOn("P-256"), privateKey: identityOn("P-256").privateKey },
    message: "does not belong to its certificate",
  },
  {
    wrong: "no certificate",
    identity: { ...identityOn("P-256"), certificate: "" },
    message: "certificate of Org1MSP's signer: expected one PEM certificate, found 0",
  },
])("signing with $wrong is rejected", ({ identity, message }) => {
  expect(() => signUpdate(update, identity, origin.nonce)).toThrow(message);
});

describe("compared with Fabric's tools", () => {
  test("the peer CLI appends its signature and signs the same bytes for the same identity", () => {
    const ours = signUpdate(update, identityOn("P-256"), origin.nonce);
    const { admin, signed } = signedByPeer("Org1MSP", signedUpdate(update, [ours], origin));
    const payload = common.Payload.deserializeBinary(
      common.Envelope.deserializeBinary(signed).getPayload_asU8(),
    );
    const content = common.ConfigUpdateEnvelope.deserializeBinary(payload.getData_asU8());
    const [first, theirs, ...more] = content.getSignaturesList();
    expect(more).toEqual([]);
    expect(first?.toObject()).toEqual(ours.toObject());
    expect(theirs && valid(theirs, content.getConfigUpdate_asU8())).toBe(true);

    const { nonce, creator } = headerOf(theirs);
    expect(headerOf(signUpdate(update, admin, Buffer.from(nonce, "base64")))).toEqual({
      nonce,
      creator,
    });
  });
});

function headerOf(signature: common.ConfigSignature | undefined) {
  const header = common.SignatureHeader.deserializeBinary(
    signature?.getSignatureHeader_asU8() ?? new Uint8Array(),
  );
  return { nonce: header.getNonce_asB64(), creator: header.getCreator_asB64() };
}
