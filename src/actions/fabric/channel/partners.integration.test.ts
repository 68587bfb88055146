import { randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { LoopbackOrderers } from "../../../../test/support/actions/fabric/loopback-orderers.js";
import { TestChannel } from "../../../../test/support/actions/fabric/test-channel.js";
import { asPartner } from "../../../../test/support/protocols/blocks/bundles.js";
import { editMsp, groupAt } from "../../../../test/support/protocols/blocks/edits.js";
import {
  field,
  obstruct,
  setPolicy,
  unverifiableSignature,
} from "../../../../test/support/protocols/blocks/hostile.js";
import { signUpdate } from "../../../../test/support/protocols/blocks/signed.js";
import { readProposal } from "../../../protocols/fabric/blocks/changes/proposal.js";
import { channelRoot } from "../../../protocols/fabric/blocks/channel-groups.js";
import { bytesOf } from "../../../protocols/fabric/blocks/group.js";
import { mspsOf, readBlock, settingsOf } from "../../../protocols/fabric/blocks/index.js";
import { policyOf } from "../../../protocols/fabric/blocks/policy/policies.js";
import { writeProposal } from "./proposals.js";

const network = new LoopbackOrderers();
const cwd = process.cwd();
const project = mkdtempSync(join(tmpdir(), "project-"));
beforeAll(async () => {
  await network.start();
  process.chdir(project);
});
afterAll(() => {
  network.stop();
  process.chdir(cwd);
  rmSync(project, { recursive: true });
});

const partner = (name: "Org1" | "Org3", now?: Date) => asPartner(network.organization(name), now);
const members = async (channel: TestChannel) => [...mspsOf((await channel.config()).root).keys()].sort();

function sign(channel: TestChannel, name: "Org1" | "Org2" | "Org3"): void {
  for (const file of channel.applied?.proposals ?? []) {
    const proposal = readProposal(readFileSync(file));
    proposal.envelope.addSignatures(
      signUpdate(proposal.update, network.identity(name, "Admin"), randomBytes(24)),
    );
    writeProposal(file, proposal);
  }
}

test("an admission waits for the other owner, while a revocation and a batch change go ahead", async () => {
  const channel = new TestChannel(network, 1, ["OrdererMSP", "Org1MSP"]);
  const present = {
    organizations: [network.organization("Org1")],
    partners: [asPartner(network.organization("Org2"))],
  };
  await channel.up(present);
  const edits = {
    ...channel.batch({ timeoutMs: 500 }),
    organizations: [{ ...network.organization("Org1"), crls: [network.crl("User1")] }],
    partners: [...present.partners, partner("Org3")],
  };
  await channel.up(edits);
  const [file = ""] = channel.applied?.proposals ?? [];
  expect(channel.applied?.waiting).toEqual([`Org3MSP joins: waits for Org2MSP to sign ${file}`]);
  expect(settingsOf((await channel.config()).root)["Orderer/BatchTimeout/timeout"]).toBe("500ms");
  expect(await channel.canRead(network.identity("Org1", "User1"))).toBe(false);

  // A signature of the organisation that joins does not count.
  sign(channel, "Org3");
  expect((await channel.up(edits)).applied?.proposals).toEqual([file]);
  sign(channel, "Org2");
  expect((await channel.up(edits)).applied?.waiting).toBeUndefined();
  expect(await members(channel)).toEqual(["OrdererMSP", "Org1MSP", "Org2MSP", "Org3MSP"]);
  expect(existsSync(file)).toBe(false);
});

/** Returns a channel whose stack has Org2 and Org3, and in which the partner Org1 has changed its own MSP. */
async function afterPartnerChanged(...changes: Parameters<typeof editMsp>[0][]) {
  const channel = new TestChannel(network, 1, ["OrdererMSP", "Org2MSP", "Org3MSP"]);
  const organizations = [network.organization("Org2"), network.organization("Org3")];
  const up = (...partners: ReturnType<typeof partner>[]) => channel.up({ organizations, partners });
  await up(partner("Org1"));
  sign(channel, "Org1");
  await up(partner("Org1"));
  for (const change of changes)
    await channel.updateManually(editMsp(change), [network.identity("Org1", "Admin")]);
  return { channel, up };
}

test("a stale bundle undoes no revocation, not even when its organisation is admitted again", async () => {
  const { channel, up } = await afterPartnerChanged((config) =>
    config.addRevocationList(Buffer.from(network.crl("User1"))),
  );
  const { number } = await channel.config();
  channel.applied = undefined;
  await up(partner("Org1"));
  expect((await channel.config()).number).toBe(number);
  await up();
  expect(await channel.canRead(network.identity("Org1", "User2"))).toBe(false);
  await up(partner("Org1"));
  expect(await channel.canRead(network.identity("Org1", "User2"))).toBe(true);
  expect(await channel.canRead(network.identity("Org1", "User1"))).toBe(false);
});

test("an admission to a second channel has the partner's revocations from the first", async () => {
  const { channel } = await afterPartnerChanged((config) =>
    config.addRevocationList(Buffer.from(network.crl("User1"))),
  );
  const second = new TestChannel(network, 1, ["OrdererMSP", "Org2MSP"], {
    organizations: [network.organization("Org2")],
  });
  await second.up({ partners: [partner("Org1")] }, [channel.name, "absent"]);
  expect(await second.canRead(network.identity("Org1", "User2"))).toBe(true);
  expect(await second.canRead(network.identity("Org1", "User1"))).toBe(false);
});

test("an update fails if it would delete the keys of an organisation that cannot leave without them", async () => {
  const channel = await new TestChannel(network, 1).up();
  channel.own = ["OrdererMSP", "Org1MSP"];
  await expect(channel.up({ organizations: [network.organization("Org1")] })).rejects.toThrow(
    "still has Org2MSP",
  );
});

test("a bundle that has expired, or has a CA that its owner removed, admits nobody", async () => {
  const other = Buffer.from(network.organization("Org3").tlsCaCertificate);
  const { channel, up } = await afterPartnerChanged((config) => config.setTlsRootCertsList([other]));
  await up();
  expect((await up(partner("Org1"))).applied?.waiting).toEqual([
    expect.stringContaining("has since removed"),
  ]);
  expect((await up(partner("Org1", new Date(0)))).applied?.waiting).toEqual([
    expect.stringContaining("expired"),
  ]);
  expect(await members(channel)).not.toContain("Org1MSP");
  await up(asPartner({ ...network.organization("Org1"), tlsCaCertificate: String(other) }));
  expect(await members(channel)).toContain("Org1MSP");
});

test("nothing in a partner's group blocks a revocation or its removal", async () => {
  const { channel, up } = await afterPartnerChanged();
  const org2 = network.organization("Org2");
  // The second update is authorised by a policy that only Fabric can evaluate.
  for (const edit of [obstruct("Org1MSP", org2), setPolicy("Readers", policyOf("OR('Nobody.peer')"))])
    await channel.updateManually(
      (root) => edit(groupAt(root, "Application/Org1MSP")),
      [network.identity("Org1", "Admin")],
    );
  const organizations = [{ ...org2, crls: [network.crl("User1", "Org2")] }, network.organization("Org3")];
  await channel.up({ organizations, partners: [partner("Org1")] });
  expect(await channel.canRead(network.identity("Org2", "User1"))).toBe(false);
  await up();
  expect(await members(channel)).toEqual(["OrdererMSP", "Org2MSP", "Org3MSP"]);
});

test("a partner that fills the configuration is named, and its removal lets the revocation through", async () => {
  const { channel } = await afterPartnerChanged();
  const policy = policyOf("OR('Org1MSP.admin')");
  policy.setValue(Buffer.concat([policy.getValue_asU8(), field(15, Buffer.alloc(1024 ** 2))]));
  await channel.updateManually(
    (root) => setPolicy("Padding", policy)(groupAt(root, "Application/Org1MSP")),
    [network.identity("Org1", "Admin")],
  );
  // Lowering the limit takes one update, and filling the default one would take fifteen.
  const limit = channel.batch({ absoluteMaxBytes: 1024 ** 2, preferredMaxBytes: 1024 });
  const org2 = network.organization("Org2");
  const org3 = network.organization("Org3");
  await expect(
    channel.up({ ...limit, organizations: [org2, org3], partners: [partner("Org1")] }),
  ).rejects.toThrow("Set ordering.batch.absoluteMaxBytes to at least");
  const size = bytesOf(groupAt(channelRoot({ ...channel.genesis, ...limit }), "Orderer"), "BatchSize");
  await channel.updateManually(
    (root) => void groupAt(root, "Orderer").getValuesMap().get("BatchSize")?.setValue(size),
  );
  const revocation = { ...limit, organizations: [{ ...org2, crls: [network.crl("User1", "Org2")] }, org3] };
  await expect(channel.up({ ...revocation, partners: [partner("Org1")] })).rejects.toThrow(
    `npx consortium channel remove ${channel.name} Org1MSP`,
  );
  await channel.up(revocation);
  expect(await channel.canRead(network.identity("Org2", "User1"))).toBe(false);
});

test("after a joint update that cannot be verified, the recommended trusted block lets the stack continue", async () => {
  const { channel, up } = await afterPartnerChanged();
  const { root, number } = await channel.config();
  const edit = setPolicy("Auditors", policyOf("ANY Readers"));
  const envelope = channel.signed(root, (at) => edit(groupAt(at, "Application")), [
    network.identity("Org2", "Admin"),
  ]);
  const admin = network.identity("Org1", "Admin");
  envelope.addSignatures(unverifiableSignature(envelope.getConfigUpdate_asU8(), admin));
  expect(await channel.client().update(channel.name, envelope)).toBeUndefined();
  await channel.config(number + 1);

  const { hash } = readBlock((await channel.client(admin).block(channel.name, number + 1)) as Uint8Array);
  await expect(up()).rejects.toThrow(
    `block ${number + 1} has the hash ${hash}, add that to fabric.trustedBlocks`,
  );
  channel.trustedBlocks.push(hash);
  await up();
  expect(await members(channel)).not.toContain("Org1MSP");
});

test.each([
  { Admins: "MAJORITY Admins", remaining: ["OrdererMSP", "Org1MSP", "Org2MSP"] },
  { Admins: "OR('Org2MSP.admin')", remaining: ["OrdererMSP", "Org2MSP"] },
])(
  "under $Admins, withdrawing an admission that was never accepted leaves $remaining",
  async ({ Admins, remaining }) => {
    const channel = new TestChannel(network, 1, ["OrdererMSP", "Org2MSP"], {
      organizations: [network.organization("Org2")],
    });
    const agreement = { policies: { Admins } };
    await channel.up({ agreement });
    await channel.up({ agreement, partners: [partner("Org1")] });
    await channel.up({ agreement });
    expect(await members(channel)).toEqual(remaining);
  },
);
