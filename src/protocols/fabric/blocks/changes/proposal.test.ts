import { common } from "@hyperledger/fabric-protos";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { asPartner } from "../../../../../test/support/protocols/blocks/bundles.js";
import { type Edit, editMsp, groupAt } from "../../../../../test/support/protocols/blocks/edits.js";
import { inMsp } from "../../../../../test/support/protocols/blocks/hostile.js";
import {
  bftChannel,
  organization,
  origin,
  raftChannel,
} from "../../../../../test/support/protocols/blocks/network.js";
import { configEnvelope } from "../envelope.js";
import { configValue } from "../group.js";
import { channelRoot, configUpdate, planChanges, updateEnvelope } from "../index.js";
import { consenterCertificates } from "../membership.js";
import { create } from "../message.js";
import { alignedWith, consentersOfOrganization, removeOrganization } from "../partners.js";
import { signatureEnvelope, signaturePolicy } from "../policy/policies.js";
import { configDiff } from "./config-diff.js";
import { proposalBytes, readProposal, reviewProposal, updateProposal } from "./proposal.js";

const root = channelRoot(raftChannel);

function edited(edit: Edit, from = root) {
  const to = from.cloneMessage();
  edit(to);
  return to;
}

const valueAt = (at: common.ConfigGroup, path: string, key: string) =>
  groupAt(at, path).getValuesMap().get(key) ?? new common.ConfigValue();
const slower = channelRoot({
  ...raftChannel,
  ordering: { ...raftChannel.ordering, batch: { ...raftChannel.ordering.batch, timeoutMs: 3000 } },
});
const update = configUpdate("mychannel", root, slower) ?? new common.ConfigUpdate();
const file = proposalBytes(updateProposal(updateEnvelope(update, [])), origin.timestamp);

test("a proposal's file gives the change, and names the admins that must sign it", () => {
  const found = reviewProposal(readProposal(file), root);
  expect(found).toMatchObject({ signed: [], missing: ["Org1MSP", "OrdererMSP"] });
  expect(configDiff(root, found?.to ?? root)).toEqual(["~ Channel/Orderer/BatchTimeout.timeout: 2s → 3s"]);
});

test.each<[string, Edit]>([
  ["it was applied", (at) => valueAt(at, "Orderer", "BatchTimeout").setVersion(1)],
  ["a group that it reads has changed", (at) => groupAt(at, "Orderer").setVersion(1)],
])("a proposal is stale if %s", (_title, edit) => {
  expect(reviewProposal(readProposal(file), edited(edit))).toBeUndefined();
});

test("a truncated proposal is refused at every length", () => {
  for (let length = 0; length < file.length; length++)
    expect(() => readProposal(file.subarray(0, length)), String(length)).toThrow("truncated");
});

const wrapped = (channel: string, configUpdate: Uint8Array) =>
  configEnvelope(
    "CONFIG_UPDATE",
    channel,
    origin,
    create(common.ConfigUpdateEnvelope, { configUpdate }),
  ).serializeBinary();

test("a proposal whose header names another channel is refused", () => {
  expect(() => readProposal(wrapped("other", update.serializeBinary()))).toThrow("another channel");
});

test("a proposal with a second write set, which Fabric would merge into the first, is refused", () => {
  const hidden = configUpdate("mychannel", root, edited(editMsp((msp) => msp.clearTlsRootCertsList())));
  const bytes = Buffer.concat([hidden?.serializeBinary() ?? Buffer.of(), update.serializeBinary()]);
  expect(() => readProposal(wrapped("mychannel", bytes))).toThrow("repeated or unknown fields");
});

test.each<[string, Edit, string]>([
  [
    "another root CA",
    editMsp((msp) => msp.addRootCerts(Buffer.from(organization("Org5MSP").caCertificate))),
    "Org1MSP/MSP.rootCerts[",
  ],
  [
    "a mod_policy",
    (at) => valueAt(at, "Orderer", "BatchSize").setModPolicy("Readers"),
    "+ Channel/Orderer/BatchSize mod_policy: Readers",
  ],
  [
    "a group's mod_policy",
    (at) => groupAt(at, "Application").setModPolicy("Readers"),
    "mod_policy Admins → group, mod_policy Readers",
  ],
  [
    "an unknown value",
    (at) =>
      groupAt(at, "Orderer")
        .getValuesMap()
        .set("New", configValue({ serializeBinary: () => Buffer.from("abc") }, "Admins")),
    "+ Channel/Orderer/New: CANNOT BE DECODED, base64 YWJj",
  ],
  [
    "an unknown field beside a known one",
    (at) => valueAt(at, "Orderer", "BatchTimeout").setValue(Buffer.from("0a0233737801", "hex")),
    "+ Channel/Orderer/BatchTimeout: CANNOT BE DECODED",
  ],
  [
    "a name with control characters",
    (at) => groupAt(at, "Application").getGroupsMap().set("A\n\u009b", new common.ConfigGroup()),
    '"A\\n\\u009b"',
  ],
])("the changes include %s", (_title, edit, line) => {
  expect(configDiff(root, edited(edit)).join("\n")).toContain(line);
});

function elementsOf(group: common.ConfigGroup): (common.ConfigValue | common.Policy)[] {
  return [
    ...group.getValuesMap().values(),
    ...[...group.getPoliciesMap().values()].flatMap((one) => one.getPolicy() ?? []),
    ...[...group.getGroupsMap().values()].flatMap(elementsOf),
  ];
}

test("a change of any byte of any value or policy is shown", async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(root, channelRoot(bftChannel)),
      fc.nat(),
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      (from, nth, at, mask) => {
        const to = edited((copy) => {
          const all = elementsOf(copy).filter((one) => one.getValue_asU8().length > 0);
          const element = all[nth % all.length];
          const bytes = Buffer.from(element?.getValue_asU8() ?? []);
          element?.setValue(
            bytes.fill((bytes[at % bytes.length] ?? 0) ^ mask, at % bytes.length, (at % bytes.length) + 1),
          );
        }, from);
        expect(configDiff(from, to)).not.toEqual([]);
      },
    ),
    { numRuns: 40 },
  );
});

test("a partner's bundle changes nothing once it is a member, also under another group name", () => {
  const stale = asPartner({
    ...organization("Org5MSP"),
    tlsCaCertificate: organization("Org1MSP").tlsCaCertificate,
  });
  const desired = channelRoot({
    ...raftChannel,
    organizations: [organization("Org1MSP")],
    partners: [stale],
  });
  const renamed = edited((at) => {
    const groups = groupAt(at, "Application").getGroupsMap();
    groups.set("Org5", groupAt(at, "Application/Org5MSP")).del("Org5MSP");
  });
  for (const present of [root, renamed])
    expect(planChanges(present, alignedWith(present, desired, ["Org5MSP"]), () => true)).toEqual([]);
});

test("a policy whose MSP IDs imitate another policy is shown as bytes", () => {
  const disguised = signaturePolicy(
    signatureEnvelope({ outOf: 1, of: ["2 of (Org1MSP.admin", "Org5MSP.admin"] }),
  );
  const to = edited((at) => groupAt(at, "Application").getPoliciesMap().get("Admins")?.setPolicy(disguised));
  expect(configDiff(root, to)).toEqual([expect.stringContaining("MAJORITY Admins → CANNOT BE DECODED")]);
});

test("a partner that hides its TLS CA is removed with its consenters", () => {
  const hidden = edited((at) =>
    inMsp((msp) => msp.setTlsRootCertsList([Buffer.from("unreadable")]))(groupAt(at, "Orderer/OrdererMSP")),
  );
  const [honest, hostile] = [root, hidden].map((from) =>
    edited((at) => removeOrganization(at, "OrdererMSP"), from),
  );
  expect(configDiff(hidden, hostile ?? hidden)).toEqual(configDiff(root, honest ?? root));
  expect(configDiff(hidden, hostile ?? hidden).join()).toContain("consenters[");
});

test("a remaining member whose TLS CA cannot be parsed keeps its consenters", () => {
  const kept = consentersOfOrganization(root, "OrdererMSP");
  const after = edited((at) => {
    inMsp((msp) => msp.setTlsRootCertsList([Buffer.from("unreadable")]))(groupAt(at, "Orderer/OrdererMSP"));
    while (groupAt(at, "Orderer").getGroupsMap().has("Org1MSP")) removeOrganization(at, "Org1MSP");
  });
  expect(kept).not.toEqual([]);
  expect(consenterCertificates(after).map(([address]) => address)).toEqual(kept);
});

test("a partner that lists another's TLS CA takes none of its consenters along", () => {
  const impostor = {
    ...organization("Org5MSP"),
    tlsCaCertificate: organization("OrdererMSP").tlsCaCertificate,
  };
  const present = channelRoot({ ...raftChannel, organizations: [organization("Org1MSP"), impostor] });
  const changes = configDiff(
    present,
    edited((at) => removeOrganization(at, "Org5MSP"), present),
  );
  expect(changes.filter((line) => !line.startsWith("- Channel/Application/Org5MSP/"))).toEqual([]);
  expect(changes).not.toEqual([]);
});

test("an organisation's changes reach its group by MSP ID, even if another group has that ID as its name", () => {
  const swapped = edited((at) => {
    const [own, other] = ["OrdererMSP", "Org1MSP"].map((name) => groupAt(at, `Orderer/${name}`));
    if (own && other)
      groupAt(at, "Orderer").getGroupsMap().set("OrdererOrg", own).set("OrdererMSP", other).del("Org1MSP");
  });
  const desired = edited((at) =>
    valueAt(at, "Orderer/OrdererMSP", "Endpoints").setValue(Buffer.from("\n\x03a:1")),
  );
  const [change, ...later] = planChanges(
    swapped,
    desired,
    (name) => name === "Orderer/OrdererMSP/Endpoints/a:1",
  );
  expect(later).toEqual([]);
  expect(configDiff(swapped, change?.to ?? swapped)).toEqual([
    expect.stringMatching(/^\+ Channel\/Orderer\/OrdererOrg\/Endpoints.*a:1$/),
  ]);
});
