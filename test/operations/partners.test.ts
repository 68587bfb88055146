import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { common } from "@hyperledger/fabric-protos";
import { beforeEach, describe, expect, test } from "vitest";
import { issue } from "../../dev/lab/stubs/testing/certificates.js";
import { writeSetting } from "../../src/cli/stack-file/edit-stack-file.js";
import { seal } from "../../src/protocols/exchange.js";
import { openGroups } from "../../src/protocols/fabric/blocks/changes/partner-warnings.js";
import { channelRoot, configOf, policyAt, settingsOf } from "../../src/protocols/fabric/blocks/index.js";
import {
  acceptAll,
  policyOf,
  signatureEnvelope,
  signaturePolicy,
} from "../../src/protocols/fabric/blocks/policy/policies.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { objectionsTo } from "../../src/topology/fabric/changes/proposal-review.js";
import { configDrift } from "../../src/topology/fabric/health/drift/configuration.js";
import { outdatedParts } from "../../src/topology/fabric/plan/bundle.js";
import { asPartner, bundleText } from "../support/protocols/blocks/bundles.js";
import { forged, groupAt } from "../support/protocols/blocks/edits.js";
import {
  field,
  type GroupEdit,
  inMsp,
  relabelled,
  setPolicy,
  setValue,
} from "../support/protocols/blocks/hostile.js";
import { raftChannel } from "../support/protocols/blocks/network.js";
import { administrators, certificate, firstBlock, ordererOrg, org1, partner } from "./support/channels.js";
import { FakeStack } from "./support/stack.js";

let stack: FakeStack;

beforeEach(() => {
  stack = new FakeStack();
  const Admin = { certificate: org1.admin.certificate, key: org1.admin.privateKey };
  stack.outputs.operations = {
    administrators,
    organizations: [{ name: "Org1", ...org1.msp, identities: { Admin } }],
    channels: [],
  };
});

function sent(name: string, content: string | Uint8Array): string {
  writeFileSync(join(stack.folder, name), content);
  return join(stack.folder, name);
}

/** Runs a command that trusts a file, with the fingerprint that its dry run shows. */
async function trust(command: string): Promise<string> {
  const [, fingerprint] = /fingerprint: (\w+)/.exec(await stack.expectSuccess(`${command} --dry-run`)) ?? [];
  return stack.expectSuccess(`${command} --fingerprint ${fingerprint}`);
}

const admitting = (edit: GroupEdit) =>
  forged(firstBlock("joined"), (content) =>
    edit(groupAt(content.getConfig()?.getChannelGroup() ?? expect.unreachable(), "Application/Org1MSP")),
  );

function signedBundle(
  { msp }: Pick<typeof org1, "msp">,
  { admin }: typeof org1,
  changes: object = {},
): string {
  const { kind, format, created, expires, fingerprint, ...fields } = JSON.parse(bundleText(msp, changes));
  return JSON.stringify(
    seal(kind, { ...fields, signer: btoa(admin.certificate) }, new Date(), admin.privateKey),
  );
}

const lookalike = issue({
  commonName: "ca.Org1MSP",
  unit: "ca.Org1MSP",
  kind: "ec",
  ca: true,
  key: org1.ca.key,
  issuer: partner.ca,
});

describe.each<[string, GroupEdit, string]>([
  [
    "a foreign admin in a policy",
    setPolicy("Admins", policyOf("OR('Org1MSP.admin','PartnerMSP.admin')")),
    "Application/Org1MSP/Policies/Admins",
  ],
  ["a further policy", setPolicy("Other", policyOf("ANY Admins")), "Application/Org1MSP/Policies/Other"],
  ["another mod_policy", (group) => group.setModPolicy("Writers"), "Application/Org1MSP/mod_policy"],
  [
    "a root that looks like a CRL",
    inMsp((msp) => msp.addRootCerts(Buffer.from(relabelled(partner.ca.pem, "X509 CRL") + org1.ca.pem))),
    "MSP/Org1MSP/RootCAs/",
  ],
  [
    "a second certificate in a TLS root",
    inMsp((msp) => msp.setTlsRootCertsList([Buffer.from(org1.ca.pem + partner.ca.pem)])),
    "MSP/Org1MSP/TLSRootCAs/",
  ],
  [
    "its own key from another issuer",
    inMsp((msp) => msp.setTlsRootCertsList([Buffer.from(lookalike.pem)])),
    "MSP/Org1MSP/TLSRootCAs/",
  ],
  [
    "an unknown field",
    setValue("MSP", (was) => Buffer.concat([was, Buffer.of(120, 1)])),
    "Application/Org1MSP/MSP/unknown fields",
  ],
])("a group with %s", (_, edit, name) => {
  const block = admitting(edit);

  test("is refused by channel accept", async () => {
    const before = readFileSync(stack.file, "utf8");
    await stack.expectRefusal(`channel accept ${sent("0.block", block)}`, name);
    expect(readFileSync(stack.file, "utf8")).toBe(before);
  });

  test("is refused in a second invitation, unless the peers have joined", async () => {
    const invitation = (name: string, configBlock: Uint8Array) =>
      `channel accept ${sent(name, configBlock)} --genesis-block ${sent("0.block", first)}`;
    const first = firstBlock("joined");
    await trust(invitation("forged.block", first));
    await stack.expectRefusal(invitation("real.block", block), name);
    stack.storeStep("fabric:ChannelMembership", {
      channel: "joined",
      adminContext: { organization: { ...org1.msp, name: "Org1" } },
    });
    expect(await trust(invitation("real.block", block))).toContain(`warning: ${name}`);
  });

  test("is drift for its owner", () => {
    const ordering = {
      ...raftChannel.ordering,
      organizations: [],
      consensus: { type: "kafka", brokers: [] },
    } as const;
    const desired = { ...raftChannel, ordering, organizations: [org1.msp], invited: true } as const;
    const managed = { organizations: [], consenters: [] };
    const drift = configDrift(
      { channel: "joined", kind: "application", desired, managed },
      configOf(block).root,
    );
    expect(drift).toMatchObject([{ name: expect.stringContaining(name) }]);
  });

  test("is not admitted by another member", () =>
    expect(objectionsToAdmission(block)).toEqual([expect.stringContaining(name)]));
});

test("an unknown field beside a policy's content is refused by channel accept", async () => {
  const block = Buffer.from(
    admitting((group) => group.getPoliciesMap().get("Readers")?.setModPolicy("Admins??")),
  );
  // Shortens the mod_policy to `Admins`, and turns the other two bytes into field 15.
  block.write("\x06Admins\x78\x01", block.indexOf("\x08Admins??"));
  const rehashed = common.Block.deserializeBinary(block);
  const data = Buffer.concat(rehashed.getData()?.getDataList_asU8() ?? []);
  rehashed.getHeader()?.setDataHash(Buffer.from(sha256(data), "hex"));
  await stack.expectRefusal(
    `channel accept ${sent("0.block", rehashed.serializeBinary())}`,
    "Application/Org1MSP/unknown fields",
  );
});

function objectionsToAdmission(block: Uint8Array, declared = [asPartner(org1.msp)]) {
  const from = configOf(block).root;
  const to = configOf(block).root;
  groupAt(from, "Application").getGroupsMap().del("Org1MSP");
  return objectionsTo(
    { channel: "joined", envelope: new common.ConfigUpdateEnvelope() },
    { from, to },
    { admins: [partner.admin], declared, version: "2.5" },
  );
}

test("a member admits the group of a bundle that it has imported, and no other", () => {
  expect(objectionsToAdmission(firstBlock("joined"))).toEqual([]);
  expect(objectionsToAdmission(firstBlock("joined"), [])).toEqual([
    expect.stringContaining("first import its bundle"),
  ]);
});

test("after a change of its CAs, an organisation accepts an invitation with the bundle that it sent", async () => {
  const msp = { ...org1.msp, tlsCaCertificate: certificate("earlier").pem };
  const block = sent(
    "0.block",
    admitting(inMsp((one) => one.setTlsRootCertsList([Buffer.from(msp.tlsCaCertificate)]))),
  );
  await stack.expectRefusal(`channel accept ${block}`, "pass that file with --bundle");
  await stack.expectRefusal(
    `channel accept ${block} --bundle ${sent("b.json", signedBundle({ msp }, partner))}`,
    "no admin of this stack",
  );
  await stack.expectSuccess(
    `channel accept ${block} --bundle ${sent("b.json", signedBundle({ msp }, org1))} --dry-run`,
  );
});

test.each([
  ["org import", () => sent("first.json", signedBundle(partner, partner))],
  ["channel accept", () => sent("0.block", firstBlock("joined"))],
])("%s trusts no file with --yes alone", async (command, file) => {
  const before = readFileSync(stack.file, "utf8");
  await stack.expectRefusal(`${command} ${file()}`, "Pass --fingerprint");
  expect(readFileSync(stack.file, "utf8")).toBe(before);
});

describe("a bundle for a known MSP ID", () => {
  const moved = { hosts: { "peer0.partner.example": "192.0.2.99" } };

  describe.each([
    ["an imported bundle", () => `org import ${sent("first.json", signedBundle(partner, partner))}`],
    ["an invitation", () => `channel accept ${sent("0.block", firstBlock("joined"))}`],
  ])("from %s", (_, command) => {
    test.each([
      ["unsigned", () => bundleText(partner.msp, moved)],
      ["signed by another organisation", () => signedBundle(partner, ordererOrg, moved)],
      [
        "signed under other CAs",
        () => signedBundle(ordererOrg, ordererOrg, { ...moved, msp_id: "PartnerMSP" }),
      ],
    ])("is refused if it is %s", async (_, text) => {
      await trust(command());
      await stack.expectRefusal(
        `org import ${sent("next.json", text())}`,
        "no admin of that organisation has signed",
      );
    });
  });

  test("shows its difference if its owner has signed it", async () => {
    await trust(`org import ${sent("first.json", signedBundle(partner, partner))}`);
    expect(await trust(`org import ${sent("next.json", signedBundle(partner, partner, moved))}`)).toMatch(
      /replaces partners\/Partner.json:\s+- peer0.partner.example is at 192.0.2.7\s+\+ peer0.partner.example is at 192.0.2.99\s+fingerprint/,
    );
  });
});

test("a file is outdated once the channel has a TLS CA or an endpoint that it lacks", () => {
  const { root } = configOf(firstBlock("joined"));
  const known = {
    mspId: "OrdererMSP",
    peers: [],
    orderers: ["orderer0.example.com:7050"],
    tlsCas: ordererOrg.ca.pem,
  };
  expect(outdatedParts([known], root)).toEqual([]);
  expect(outdatedParts([{ ...known, orderers: [], tlsCas: partner.ca.pem }], root)).toEqual([
    "a TLS CA of OrdererMSP",
    "orderer0.example.com:7050 of OrdererMSP",
  ]);
});

test("a file is outdated once its organisation has a new anchor peer", () => {
  const anchor = field(1, field(1, Buffer.from("peer9.example.com")), Buffer.of(16, 99));
  const { root } = configOf(admitting(setValue("AnchorPeers", () => anchor)));
  const known = { mspId: "Org1MSP", peers: [], orderers: [], tlsCas: org1.ca.pem };
  expect(outdatedParts([known], root)).toEqual(["peer9.example.com:99 of Org1MSP"]);
});

test("a consenter whose certificate cannot be parsed is not admitted", () => {
  const from = channelRoot(raftChannel);
  const to = from.cloneMessage();
  setValue("ConsensusType", (was) =>
    Buffer.from(Buffer.from(was).toString("latin1").replaceAll("-----END", "-----BAD"), "latin1"),
  )(groupAt(to, "Orderer"));
  expect(
    objectionsTo(
      { channel: "joined", envelope: new common.ConfigUpdateEnvelope() },
      { from, to },
      { admins: [], declared: [], version: "2.5" },
    ),
  ).toContainEqual(expect.stringContaining("cannot be parsed"));
});

test("an import warns that the admission is final until the channel's Admins policy is deployed", async () => {
  const agreement = { policies: { Admins: "OR('Org1MSP.admin')" } };
  writeSetting({ file: stack.file, folder: stack.folder }, "fabric", ["channels", "sole"], {
    organizations: ["Org1"],
    ...agreement,
  });
  const command = `org import ${sent("first.json", signedBundle(partner, partner))} --channel sole --dry-run`;
  expect(await stack.expectSuccess(command)).toContain("cannot be withdrawn");
  stack.storeStep("fabric:ChannelConfig", {
    channel: "sole",
    orderers: [],
    desired: { agreement },
  });
  expect(await stack.expectSuccess(command)).not.toContain("cannot be withdrawn");
});

test("a group that lets anyone read is named", () => {
  const warnings = (block: Uint8Array) => openGroups("joined", configOf(block).root);
  expect(warnings(firstBlock("joined"))).toEqual([]);
  expect(warnings(admitting(setPolicy("Readers", acceptAll())))).toEqual([
    expect.stringContaining("Readers policy of Org1MSP"),
  ]);
});

test.each([
  [60_000, 12_000],
  [100, 1_000],
])("a principal of %i characters with %i references is not expanded", (length, count) => {
  const envelope = signatureEnvelope({ outOf: 1, of: [`${"A".repeat(length)}.peer`] });
  const gate = envelope.getRule()?.getNOutOf();
  gate?.setRulesList(Array(count).fill(gate.getRulesList()[0]));
  const { root } = configOf(admitting(setPolicy("Endorsement", signaturePolicy(envelope))));
  expect(policyAt(root, "/Channel/Application/Org1MSP/Endorsement")).toBe("Org1MSP.unknown-policy");
  expect(() => settingsOf(root)).not.toThrow();
});
