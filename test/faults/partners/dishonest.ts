import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fingerprintIn, type Owner } from "../../../dev/lab/partners/owner.js";
import { writeProposal } from "../../../src/actions/fabric/channel/proposals.js";
import { seal } from "../../../src/protocols/exchange.js";
import { updateProposal } from "../../../src/protocols/fabric/blocks/changes/proposal.js";
import { readMsp } from "../../../src/protocols/fabric/blocks/msp.js";
import { partnerGroup } from "../../../src/protocols/fabric/blocks/partners.js";
import { acceptAll, policyOf } from "../../../src/protocols/fabric/blocks/policy/policies.js";
import { partnerOf, readBundle } from "../../../src/topology/fabric/plan/bundle.js";
import { bundleText } from "../../support/protocols/blocks/bundles.js";
import { type Edit, forged, groupAt } from "../../support/protocols/blocks/edits.js";
import {
  field,
  inMsp,
  obstruct,
  relabelled,
  setPolicy,
  setValue,
} from "../../support/protocols/blocks/hostile.js";
import { organization } from "../../support/protocols/blocks/network.js";
import type { Findings } from "../result.js";
import type { Scenario } from "../scenario.js";
import { ManualClient, memberIn } from "./manual-update.js";
import { createOwner, fromGuide, mergedOperations, trusting } from "./steps.js";

interface Owners {
  readonly bank: Owner;
  readonly insurer: Owner;
  readonly findings: Findings;
}

export const dishonestPartner: Scenario = {
  name: "dishonest-partner",
  title:
    "a channel's creator alters the group that it admits, forges files, rotates its CAs and obstructs the channel",
  holds: "the other owner accepts and signs none of it, and can still revoke, rotate and add a peer",
  starts: "nothing",
  testEnv: "partners",
  async run({ findings }) {
    const bank = await createOwner("bank");
    const insurer = await createOwner("insurer");
    await Promise.all([bank.up(), insurer.up()]);
    for (const step of [
      alterAdmission,
      sendProposals,
      forgeBundles,
      rotateOrdererCas,
      obstructChannel,
      renewInvitation,
    ]) {
      findings.logProgress(step.name);
      await step({ bank, insurer, findings });
    }
    await insurer.up("--expect-no-changes");
    findings.rerun("0 changes");
    for (const owner of [insurer, bank]) await owner.destroy();
  },
};

const invitation = "trade.invitation.json";
const takeOver: Edit = (root) =>
  setPolicy(
    "Admins",
    policyOf("OR('InsurerMSP.admin','BankMSP.admin')"),
  )(groupAt(root, "Application/InsurerMSP"));

async function adminOf(bank: Owner): Promise<ManualClient> {
  const operations = await mergedOperations([bank]);
  return new ManualClient(operations, memberIn(operations, "Bank"));
}

/** @returns the command's output */
async function expectRefusal(
  findings: Findings,
  owner: Owner,
  command: string,
  ...reasons: string[]
): Promise<string> {
  const { code, stdout, stderr } = await owner.attempt("consortium", ...command.split(" "));
  if (code === 0) findings.problem(`${command} succeeded, despite "${reasons.join('" and "')}"`);
  else for (const reason of reasons) findings.expectOutput(stdout + stderr, reason);
  return stdout + stderr;
}

async function alterAdmission({ bank, insurer, findings }: Owners): Promise<void> {
  await fromGuide(insurer, /^org export Insurer --stack/);
  await bank.run(
    "consortium",
    "org",
    "import",
    await insurer.send("Insurer.json", bank),
    "--channel",
    "trade",
    "--yes",
  );
  const declared = partnerOf(
    "Insurer",
    readBundle(await readFile(join(bank.folder, "Insurer.json"), "utf8")),
  );
  const admit: Edit = (root) =>
    groupAt(root, "Application").getGroupsMap().set("InsurerMSP", partnerGroup(declared));
  const hiddenRoot = Buffer.concat([
    Buffer.from(relabelled(organization("Org5MSP").caCertificate, "X509 CRL")),
    ...readMsp(Buffer.from(declared.msp, "base64")).getRootCertsList_asU8(),
  ]);
  const admin = await adminOf(bank);
  await admin.update((root) => {
    admit(root);
    takeOver(root);
    inMsp((msp) => msp.addRootCerts(hiddenRoot))(groupAt(root, "Application/InsurerMSP"));
  });
  await bank.up();
  const invite = async () => {
    await fromGuide(bank, /^channel invite trade Insurer /);
    await bank.send(invitation, insurer);
  };
  const expectInvitationRefused = () =>
    expectRefusal(
      findings,
      insurer,
      `channel accept ${invitation} --dry-run`,
      "InsurerMSP/Policies/Admins",
      "InsurerMSP/RootCAs/",
    );
  await invite();
  await expectInvitationRefused();

  // The next invitation has the declared group, but the channel does not.
  const { format, kind, created, expires, fingerprint, ...content } = JSON.parse(
    await readFile(join(bank.folder, invitation), "utf8"),
  );
  const block = forged(Buffer.from(content.configBlock, "base64"), (envelope) => {
    const root = envelope.getConfig()?.getChannelGroup();
    if (root) admit(root);
  });
  const file = seal(kind, { ...content, configBlock: Buffer.from(block).toString("base64") }, new Date());
  await writeFile(join(insurer.folder, "forged.json"), JSON.stringify(file));
  await trusting((...more) => insurer.run("consortium", "channel", "accept", "forged.json", ...more));
  findings.expectOutput(
    await insurer.up().then(() => "the update succeeded", String),
    "is not the invitation's",
  );
  await expectInvitationRefused();
  await expectRefusal(findings, insurer, "drift", "has not finished joining");

  await admin.update(admit);
  await invite();
  await trusting((...more) => insurer.run("consortium", "channel", "accept", invitation, ...more));
  await insurer.up();
}

async function sendProposals({ bank, insurer, findings }: Owners): Promise<void> {
  const admin = await adminOf(bank);
  const send = async (edit: Edit) => {
    const proposal = updateProposal(await admin.sign(edit));
    writeProposal(join(insurer.folder, "sent.pb"), proposal);
    return `--digest ${proposal.digest}`;
  };
  const refuses = (option: string, reason: string) =>
    expectRefusal(findings, insurer, `proposal sign sent.pb ${option}`, reason);
  const addPolicy =
    (name: string): Edit =>
    (root) =>
      setPolicy(name, policyOf("ANY Readers"))(groupAt(root, "Application"));
  const capability = setValue("Capabilities", (present) =>
    Buffer.concat([present, field(1, field(1, Buffer.from("V3_0")), field(2))]),
  );

  await refuses(await send(takeOver), "changes the group of your organisation");
  await refuses(await send((root) => capability(groupAt(root, "Application"))), "would exit");
  const reviewed = await send(addPolicy("Reviewed"));
  await refuses("--yes", "--digest");
  await send(addPolicy("Other"));
  await refuses(reviewed, "not the proposal that was reviewed");
}

async function forgeBundles({ bank, insurer, findings }: Owners): Promise<void> {
  const unrelated = (name: string, msp_id: string) => bundleText(organization("Org5MSP"), { name, msp_id });
  for (const [owner, text] of [
    [insurer, unrelated("Auditor", "OrdererMSP")],
    [bank, unrelated("Insurer", "InsurerMSP")],
  ] as const) {
    await writeFile(join(owner.folder, "forged.json"), text);
    await expectRefusal(
      findings,
      owner,
      "org import forged.json --dry-run",
      "no admin of that organisation has signed",
    );
  }
  const imported = join(bank.folder, "partners/Insurer.json");
  const genuine = await readFile(imported);
  await writeFile(imported, unrelated("Insurer", "InsurerMSP"));
  findings.expectOutput(
    await bank.run("pulumi", "preview").then(() => "the preview succeeded", String),
    "the file has the fingerprint",
  );
  await writeFile(imported, genuine);
}

async function rotateOrdererCas({ bank, insurer, findings }: Owners): Promise<void> {
  for (let phase = 0; phase < 3; phase++) {
    await bank.run("consortium", "certs", "rotate-ca", "OrdererOrg", "--yes");
    await bank.up();
  }
  findings.expectOutput(
    (await insurer.attempt("consortium", "status")).stdout,
    "lacks a TLS CA of OrdererMSP",
  );
}

async function obstructChannel({ bank, insurer, findings }: Owners): Promise<void> {
  const operations = await mergedOperations([bank, insurer]);
  const user = memberIn(operations, "Insurer", "User1");
  const admin = new ManualClient(operations, memberIn(operations, "Bank"));
  const stolen = new ManualClient(operations, user);
  // The second update is authorised by a policy that only Fabric can evaluate.
  for (const edit of [obstruct("BankMSP", user), setPolicy("Admins", policyOf("OR('BankMSP.admin')"))])
    await admin.update((root) => edit(groupAt(root, "Application/BankMSP")));
  await admin.update(
    (root) => setPolicy("Other", policyOf("OR('BankMSP.peer')"))(groupAt(root, "Application/BankMSP")),
    "unverifiable",
  );
  await stolen.config();

  await insurer.run("consortium", "certs", "revoke", "User1@insurer.example.com", "--yes");
  await insurer.up();
  findings.expectOutput(
    await stolen.config().then(() => "the revoked user reads the channel", String),
    "FORBIDDEN",
  );
  await insurer.run("consortium", "drift");
  await insurer.run("consortium", "channel", "remove", "trade", "BankMSP", "--dry-run");
  await insurer.run("consortium", "certs", "rotate-ca", "Insurer", "--yes");
  findings.expect(!(await insurer.up()).includes("waits for"), "the CA rotation waits for the bank");
}

/** Follows "Trust a block that cannot be verified" and "Keep the files current" in docs/guides/partners.md. */
async function renewInvitation({ bank, insurer, findings }: Owners): Promise<void> {
  const refusal = await expectRefusal(
    findings,
    insurer,
    "channel invite trade InsurerMSP",
    "fabric.trustedBlocks",
  );
  const [, number = "", hash = "missing"] = /block (\d+) has the hash (\w+)/.exec(refusal) ?? [];
  findings.expectOutput(await bank.run("consortium", "ledger", "block", number, "--channel", "trade"), hash);
  await insurer.set("trustedBlocks", [hash]);
  await insurer.up();

  const invited = await fromGuide(insurer, /^channel invite trade InsurerMSP/);
  await fromGuide(insurer, /^channel accept trade/, {}, ...fingerprintIn(invited));
  await insurer.up();
  await insurer.set("organizations.Insurer.peers.peer1", "n2");
  await insurer.up();
  await (await adminOf(bank)).update((root) =>
    setPolicy("Readers", acceptAll())(groupAt(root, "Application/BankMSP")),
  );
  const status = await insurer.run("consortium", "status");
  findings.expectOutput(status, "the Readers policy of BankMSP accepts anyone");
  findings.expect(!status.includes("outdated"), "the new invitation is outdated");
}
