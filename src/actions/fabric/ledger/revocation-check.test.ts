import { X509Certificate } from "node:crypto";
import { expect, test } from "vitest";
import {
  blockFile,
  extended,
  newChain,
  signers,
  storedNetwork,
} from "../../../../test/support/actions/fabric/stored-network.js";
import { acceptedAtStart, closeExposure, recordExposure } from "./revocation-check.js";

const saved = extended(newChain("etcdraft"), 2);

/** Records the height of `saved`, and then lets one orderer append two blocks of the peer's transactions. */
async function startedWith(revokedKey: keyof typeof signers) {
  const { spec, open, write } = storedNetwork([saved, saved, "unreachable"], []);
  const { mspId, certificate } = signers[revokedKey];
  const serial = new X509Certificate(certificate).serialNumber.toLowerCase().replace(/^0+/, "");
  const exposure = {
    ...spec,
    risks: [],
    revoked: [{ identity: "Eve", mspId, serial, cas: [], wasEnforced: true }],
  };
  await recordExposure(exposure, open);
  await acceptedAtStart(exposure, open);
  write("o1/chains/mychannel/blockfile_000000", blockFile(extended(saved, 2)));
  return { exposure, open };
}

test("only the blocks after the recorded height count against a revoked key", async () => {
  const { exposure, open } = await startedWith("peer");
  expect(String(await acceptedAtStart(exposure, open).catch(String)).match(/block \d+: .*/g)).toEqual([
    "block 3: signed by Eve",
    "block 4: signed by Eve",
  ]);
});

test("the refusal stays, also after another start, until the risk is accepted", async () => {
  const { exposure, open } = await startedWith("peer");
  await expect(closeExposure(exposure, open)).rejects.toThrow("CONSORTIUM_ACCEPT=prod:revoked-keys");
  await recordExposure(exposure, open);
  await expect(acceptedAtStart(exposure, open)).rejects.toThrow("block 3");
  await closeExposure({ ...exposure, risks: ["revoked-keys"] }, open);
  await acceptedAtStart(exposure, open);
});

test("the transactions of other keys refuse nothing", async () => {
  const { exposure, open } = await startedWith("orderer");
  await closeExposure(exposure, open);
});
