import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { writeProposal } from "../../src/actions/fabric/channel/proposals.js";
import {
  readProposal,
  reviewProposal,
  updateProposal,
} from "../../src/protocols/fabric/blocks/changes/proposal.js";
import {
  configOf,
  configUpdate,
  type SigningIdentity,
  updateEnvelope,
} from "../../src/protocols/fabric/blocks/index.js";
import {
  consensusTypeIn,
  setConsensusType,
  withConsenterCertificate,
} from "../../src/protocols/fabric/blocks/membership.js";
import { policyOf } from "../../src/protocols/fabric/blocks/policy/policies.js";
import { type Edit, editMsp, groupAt } from "../support/protocols/blocks/edits.js";
import { field, setPolicy, setValue } from "../support/protocols/blocks/hostile.js";
import { signUpdate } from "../support/protocols/blocks/signed.js";
import {
  administrators,
  certificate,
  FakeChannels,
  firstBlock,
  ordererOrg,
  org1,
  partner,
} from "./support/channels.js";
import { FakeStack } from "./support/stack.js";

let stack: FakeStack;
let channels: FakeChannels;
let file: string;

beforeEach(() => {
  stack = new FakeStack();
  channels = new FakeChannels(stack.effects);
  file = join(stack.folder, "proposal.pb");
  stack.outputs.operations = {
    administrators,
    organizations: [{ name: "Org1", ...org1.msp, identities: {} }],
    ordering: [{ name: "Orderer", ...ordererOrg.msp }],
    channels: [{ name: "trade" }],
    orderers: { tlsCaCertificate: ordererOrg.ca.pem },
  };
});

function proposalOf(edit: Edit, signers: readonly SigningIdentity[], channel = "trade") {
  const to = channels.root(channel);
  edit(to);
  const update = configUpdate(channel, channels.root(channel), to);
  if (!update) throw new Error("the edit changes nothing");
  const signatures = signers.map((one) => signUpdate(update, one, randomBytes(24)));
  return updateProposal(updateEnvelope(update, signatures));
}

const propose = (...args: Parameters<typeof proposalOf>) => writeProposal(file, proposalOf(...args));
const reviewed = () => `--digest ${readProposal(readFileSync(file)).digest}`;
const signers = () => reviewProposal(readProposal(readFileSync(file)), channels.root("trade"))?.signed;

/** Adds a policy to the application group, which both of its members must sign. */
const addPolicy =
  (name: string): Edit =>
  (root) => {
    const policies = groupAt(root, "Application").getPoliciesMap();
    const readers = policies.get("Readers");
    if (readers) policies.set(name, readers.cloneMessage());
  };
const harmless = addPolicy("Auditors");
const lockOut = editMsp((config) => config.setRootCertsList([Buffer.from(partner.ca.pem)]));
const addConsenter: Edit = (root) =>
  setConsensusType(root, consensusTypeIn(configOf(firstBlock("trade", 4)).root));

function commitAnotherUpdate(): void {
  const review = reviewProposal(proposalOf(addPolicy("Others"), []), channels.root("trade"));
  if (review) channels.commit("trade", review.to);
}

describe.each([
  { command: "sign", signed: [partner.admin] },
  { command: "submit", signed: [partner.admin, ...administrators.admins] },
])("proposal $command", ({ command, signed }) => {
  test.each<[string, string, () => unknown]>([
    ["locks out the stack's admin", "admin of Org1MSP would be invalid", () => propose(lockOut, signed)],
    ["adds an unreachable consenter", "cannot reach the new consenter", () => propose(addConsenter, signed)],
    ["is for another channel", "which the stack does not have", () => propose(harmless, signed, "other")],
    [
      "is stale",
      "it is stale",
      () => {
        propose(harmless, signed);
        commitAnotherUpdate();
      },
    ],
  ])("changes nothing if the update %s", async (_, reason, arrange) => {
    arrange();
    const before = readFileSync(file);
    await stack.expectRefusal(`proposal ${command} ${file}`, reason);
    expect(readFileSync(file)).toEqual(before);
  });
});

test.each([
  { options: "", signed: ["PartnerMSP", "Org1MSP"] },
  { options: " --org Orderer", signed: ["PartnerMSP"] },
  { options: " --dry-run", signed: ["PartnerMSP"] },
])(
  "proposal sign $options adds only needed and selected signatures, and submits nothing",
  async ({ options, signed }) => {
    propose(harmless, [partner.admin]);
    await stack.expectSuccess(`proposal sign ${file} ${reviewed()}${options}`);
    expect(signers()).toEqual(signed);
    expect(stack.effects.all).toEqual([]);
  },
);

test("a consenter's new key is signed, but left to its owner's update", async () => {
  const newKey: Edit = (root) => {
    const { to } =
      withConsenterCertificate(root, () => true, Buffer.from(certificate("next", ordererOrg.ca).pem)) ??
      expect.unreachable();
    setConsensusType(root, consensusTypeIn(to));
  };
  propose(newKey, [partner.admin]);
  expect(await stack.expectSuccess(`proposal sign ${file} ${reviewed()}`)).toMatch(
    /return it to its sender\n/,
  );
  await stack.expectRefusal(`proposal submit ${file}`, "a key that it does not use yet");
  expect(stack.effects.all).toEqual([]);
});

test("a proposal is submitted only after it has all its signatures", async () => {
  propose(harmless, [partner.admin]);
  await stack.expectRefusal(`proposal submit ${file}`, "it lacks signatures");
  await stack.expectSuccess(`proposal sign ${file} ${reviewed()}`);
  expect(stack.events).toMatchObject([{ kind: "signature", command: "proposal sign" }]);
  await stack.expectSuccess(`proposal submit ${file}`);
  expect(stack.effects.all).toEqual(["update trade"]);
  expect(groupAt(channels.root("trade"), "Application").getPoliciesMap().has("Auditors")).toBe(true);
});

test.each<[string, string, () => unknown]>([
  ["a conflicting update is committed first", "another update changed the channel", commitAnotherUpdate],
  ["the orderers reject it", "rejected the update", () => channels.rejecting.add("trade")],
])("a submission fails if %s", async (_, reason, arrange) => {
  propose(harmless, [partner.admin, org1.admin]);
  stack.effects.before("update trade", arrange);
  await stack.expectFailure(`proposal submit ${file}`, reason);
});

test.each<[string, Edit, string]>([
  [
    "hands the stack's group to a partner",
    (root) =>
      setPolicy(
        "Admins",
        policyOf("OR('Org1MSP.admin','PartnerMSP.admin')"),
      )(groupAt(root, "Application/Org1MSP")),
    "changes the group of your organisation Org1MSP",
  ],
  [
    "sets a capability of a later version",
    (root) =>
      setValue("Capabilities", () => field(1, field(1, Buffer.from("V3_0")), field(2)))(
        groupAt(root, "Application"),
      ),
    "would exit",
  ],
  [
    "doubles a partner's vote",
    (root) =>
      groupAt(root, "Application").getGroupsMap().set("Auditor", groupAt(root, "Application/PartnerMSP")),
    "a second vote",
  ],
  [
    "removes the stack's organisation",
    (root) => groupAt(root, "Application").getGroupsMap().del("Org1MSP"),
    "channel remove trade Org1MSP",
  ],
])("a proposal that %s is not signed, even with its digest", async (_, edit, reason) => {
  propose(edit, [partner.admin]);
  await stack.expectRefusal(`proposal sign ${file} ${reviewed()}`, reason);
  expect(signers()).toEqual(["PartnerMSP"]);
});

test("without a terminal, only the full digest of the file's content signs it", async () => {
  propose(harmless, [partner.admin]);
  const digest = reviewed();
  await stack.expectRefusal(`proposal sign ${file}`, "pass its digest with --digest");
  await stack.expectRefusal(`proposal sign ${file} ${digest.slice(0, 25)}`, "Pass all 64 digits");
  propose(addPolicy("Swapped"), [partner.admin]);
  await stack.expectRefusal(`proposal sign ${file} ${digest}`, "not the proposal that was reviewed");
  expect(signers()).toEqual(["PartnerMSP"]);
});

test("a stack leaves with a proposal of its own", async () => {
  expect(await stack.expectSuccess("channel remove trade Org1MSP")).toContain("is signed by Org1MSP");
});
