/** Compares how the stack reads an organisation's group with Fabric's Go packages. DIFFERENTIAL_CASES=N tries N new changes. */

import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { common, msp } from "@hyperledger/fabric-protos";
import { p256 } from "@noble/curves/nist.js";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { configDiff } from "../../src/protocols/fabric/blocks/changes/config-diff.js";
import { reviewProposal, updateProposal } from "../../src/protocols/fabric/blocks/changes/proposal.js";
import { configEnvelope } from "../../src/protocols/fabric/blocks/envelope.js";
import {
  authorizeUpdate,
  channelRoot,
  configOf,
  configUpdate,
  readChannelConfig,
  type SigningIdentity,
  settingsOf,
  updateEnvelope,
  verifySuccessor,
} from "../../src/protocols/fabric/blocks/index.js";
import { create, encode } from "../../src/protocols/fabric/blocks/message.js";
import { withCrls } from "../../src/protocols/fabric/blocks/msp.js";
import { removeOrganization } from "../../src/protocols/fabric/blocks/partners.js";
import { policyOf } from "../../src/protocols/fabric/blocks/policy/policies.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { undeclaredIn } from "../../src/topology/fabric/changes/proposal-review.js";
import { configDrift } from "../../src/topology/fabric/health/drift/configuration.js";
import { outdatedParts } from "../../src/topology/fabric/plan/bundle.js";
import { LoopbackOrderers } from "../support/actions/fabric/loopback-orderers.js";
import { asPartner } from "../support/protocols/blocks/bundles.js";
import { groupAt } from "../support/protocols/blocks/edits.js";
import { type GroupEdit, setPolicy } from "../support/protocols/blocks/hostile.js";
import { origin } from "../support/protocols/blocks/network.js";
import { signatureBy, signUpdate } from "../support/protocols/blocks/signed.js";
import { changesOf, encodings, ignoredFields, signersOf } from "./changes.js";

const numRuns = Number(process.env.DIFFERENTIAL_CASES ?? 100);
const channel = "trade";
const network = new LoopbackOrderers();
const oracle = spawn(cachePath("tools", "bin", "config-oracle"), { stdio: ["pipe", "pipe", "inherit"] });
const responses = createInterface({ input: oracle.stdout })[Symbol.asyncIterator]();

beforeAll(() => network.start());
afterAll(() => {
  oracle.stdin.end();
  network.stop();
});

/** Returns the `ConfigEnvelope` after an update, or Fabric's error. @param more fields for the end of the envelope, in hex */
async function applyInFabric(config: Uint8Array, update: common.ConfigUpdateEnvelope, more = "") {
  const envelope = configEnvelope("CONFIG_UPDATE", channel, origin, update).serializeBinary();
  const base64 = (...parts: Uint8Array[]) => Buffer.concat(parts).toString("base64");
  oracle.stdin.write(
    `${JSON.stringify({ channel, config: base64(config), update: base64(envelope, Buffer.from(more, "hex")) })}\n`,
  );
  const response: { config?: string; error?: string } = JSON.parse((await responses.next()).value ?? "");
  return { error: response.error, config: Buffer.from(response.config ?? "", "base64") };
}

function blockOf(config: Uint8Array): Uint8Array {
  const envelope = configEnvelope("CONFIG", channel, origin, { serializeBinary: () => config });
  return encode(common.Block, { data: create(common.BlockData, { dataList: [envelope.serializeBinary()] }) });
}

function updateOf(from: common.ConfigGroup, edits: readonly GroupEdit[]): common.ConfigUpdate {
  const to = from.cloneMessage();
  for (const edit of edits) edit(groupAt(to, "Application/Org1MSP"));
  return configUpdate(channel, from, to) ?? expect.unreachable("the edits change nothing");
}

/** Signs with any encoding of the certificate. */
function signatureOf(update: common.ConfigUpdate, signer: SigningIdentity, pem: string, s: "low" | "high") {
  const creator = encode(msp.SerializedIdentity, { mspid: signer.mspId, idBytes: Buffer.from(pem) });
  const signatureHeader = encode(common.SignatureHeader, { creator, nonce: randomBytes(24) });
  const low = p256.Signature.fromBytes(
    signatureBy(Buffer.concat([signatureHeader, update.serializeBinary()]), signer),
    "der",
  );
  const signature = (s === "low" ? low : new p256.Signature(low.r, p256.Point.Fn.neg(low.s))).toBytes("der");
  return create(common.ConfigSignature, { signatureHeader, signature });
}

test("a group's owner sees every change, its partners are blocked by none, and signatures count only if Fabric agrees", {
  timeout: numRuns * 3000,
}, async () => {
  const org1 = { ...network.organization("Org1"), crls: [network.crl("User2")] };
  const partner = asPartner(org1);
  const admin = network.identity("Org1", "Admin");
  const decoy = network.identity("Org1", "User1").certificate;
  const org2 = network.organization("Org2");
  const org3 = network.organization("Org3");
  const desired = { ...network.genesis(channel, 1), organizations: [org2, org3], partners: [partner] };
  const first = channelRoot(desired);
  const genesis = encode(common.ConfigEnvelope, { config: create(common.Config, { channelGroup: first }) });
  const admins = network.secrets.admins.filter(({ mspId }) => mspId !== "Org1MSP");
  const rotating = { ...org2, crls: [network.crl("User1", "Org2")], otherCas: org3 };
  const managed = { organizations: [], consenters: [] };
  const counts = { changes: 0, accepted: 0, unproven: 0, sufficient: 0, insufficient: 0, undecided: 0 };

  const encoding = fc.oneof({ weight: 4, arbitrary: fc.constant(undefined) }, encodings);
  const signatures = fc.array(
    fc.tuple(signersOf(network), encoding, fc.constantFrom("low", "low", "low", "high" as const)),
    { minLength: 1, maxLength: 3 },
  );
  const changes = fc.array(changesOf(network), { minLength: 1, maxLength: 2 });
  const property = fc.property(
    changes,
    encoding,
    fc.option(ignoredFields, { freq: 2 }),
    signatures,
    async (edits, adminEncoding, more, signers) => {
      counts.changes++;
      const update = updateOf(
        first,
        edits.map(({ value }) => value),
      );
      const signature = signatureOf(
        update,
        admin,
        adminEncoding?.value(admin.certificate, decoy) ?? admin.certificate,
        "low",
      );
      const { config, error } = await applyInFabric(genesis, updateEnvelope(update, [signature]), more ?? "");
      fc.pre(error === undefined);
      counts.accepted++;
      const block = blockOf(config);
      const { root } = configOf(block);

      // As the group's owner.
      expect(undeclaredIn(root, [partner])).not.toEqual([]);
      expect(configDiff(first, root)).not.toEqual([]);

      // As the owner of the other organisations.
      counts.unproven += verifySuccessor(
        blockOf(genesis),
        block,
        admins.map(({ mspId }) => mspId),
        [],
      ).length;
      expect(configDrift({ channel, kind: "application", desired, managed }, root)).toEqual([]);
      expect(() => [
        readChannelConfig(block),
        settingsOf(root),
        outdatedParts([partner], root),
      ]).not.toThrow();
      const without = root.cloneMessage();
      removeOrganization(without, "Org1MSP");
      for (const to of [withCrls(root, [rotating]), without]) {
        const decision = authorizeUpdate(channel, root, to ?? root, { admins });
        if ("refused" in decision) throw new Error(decision.refused);
        expect(decision.needsOthers).toBeUndefined();
        const own = decision.signers.map((one) => signUpdate(decision.update, one, randomBytes(24)));
        expect((await applyInFabric(config, updateEnvelope(decision.update, own))).error).toBeUndefined();
      }

      // As anyone who counts signatures.
      const next = updateOf(root, [setPolicy("Next", policyOf("ANY Readers"))]);
      const envelope = updateEnvelope(
        next,
        signers.map(([{ value }, pem, s]) =>
          signatureOf(next, value, pem?.value(value.certificate, decoy) ?? value.certificate, s),
        ),
      );
      const isSufficient = reviewProposal(updateProposal(envelope), root)?.unmet.length === 0;
      const verdict = await applyInFabric(config, envelope);
      if (isSufficient) expect(verdict.error).toBeUndefined();
      counts[isSufficient ? "sufficient" : verdict.error ? "insufficient" : "undecided"]++;
    },
  );
  expect(undeclaredIn(first, [partner])).toEqual([]);
  await fc.assert(property, {
    numRuns,
    endOnFailure: true,
    ...(!process.env.DIFFERENTIAL_CASES && { seed: 1 }),
  });
  console.log(JSON.stringify(counts));
  expect(Math.min(counts.sufficient, counts.insufficient)).toBeGreaterThan(numRuns / 10);
});
