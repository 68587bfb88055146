import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { bundleText, invitationText } from "../../../test/support/protocols/blocks/bundles.js";
import { organization, raftChannel } from "../../../test/support/protocols/blocks/network.js";
import { storedAction, storedRecord, storedStatus } from "../../../test/support/state/stored.js";
import { bigServer } from "../../../test/support/topology/rules/stack.js";
import { checkWithPackages } from "../../artifacts/check.js";
import { loadStack } from "../../config/load.js";
import { partnerHeightRefusals } from "../../operations/partner-heights.js";
import { resolveStack } from "../../operations/stack/locate.js";
import { emptyStatus } from "../../state/status.js";
import {
  droppedPartners,
  participantsIn,
  sharedOrdering,
} from "../../topology/fabric/changes/history/known-channels.js";
import { plannedFacts } from "../../topology/fabric/changes/history/refusals.js";
import { nodeOUs } from "../../topology/fabric/plan/material.js";
import { connectionProfile } from "../../topology/fabric/plan/profile.js";
import { hasFabric } from "../../topology/fabric/plan/types.js";
import { firewallsOf } from "../../topology/plan/firewall/openings.js";
import { podsOf } from "../../topology/plan/kubernetes/pods.js";
import { policySpec } from "../../topology/plan/kubernetes/traffic.js";
import { hasCluster } from "../../topology/plan/model/plan.js";
import { fabricPartners } from "./org.js";

const folder = mkdtempSync(join(tmpdir(), "org-"));
afterAll(() => rmSync(folder, { recursive: true }));

const org5 = organization("Org5MSP");
const mycc = { image: "docker.io/example/mycc:1.0", sequence: 1 };
const Org1 = { domain: "org1.example.com", peers: { peer0: "s1" }, anchors: ["peer0"] };
const peersOnly = { version: "2.5", organizations: { Org1 } };
const creator = {
  ...peersOnly,
  ordering: { type: "etcdraft", organization: { domain: "example.com" }, orderers: { orderer0: "s1" } },
  channels: { trade: { organizations: ["Org1"], chaincodes: { mycc } } },
};
const onServer = { tier: "trial", servers: { s1: bigServer("198.51.100.11") } };

/** Creates a project with these files. */
function project(files: Readonly<Record<string, string>>) {
  const directory = mkdtempSync(join(folder, "project-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(directory, name, ".."), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

const stackFile = `# kept\n${stringify({ config: { "consortium:tier": "trial", "consortium:servers": onServer.servers, "consortium:fabric": creator } })}`;

async function importing(files: Readonly<Record<string, string>>, path = "sent.json", options: object = {}) {
  const directory = project({ "Pulumi.prod.yaml": stackFile, ...files });
  const file = join(directory, "Pulumi.prod.yaml");
  const run = async (name = path) => {
    const stackRef = await resolveStack({ cwd: directory, stack: "prod" });
    const outcome = await fabricPartners.importFile(
      { ...stackRef, folder: directory, state: Promise.resolve({}) },
      join(directory, name),
      { channel: ["trade"], ...options },
      () => {},
    );
    await outcome.change?.apply();
  };
  return {
    run,
    stack: () => readFileSync(file, "utf8"),
    hasBundle: () => existsSync(join(directory, "partners")),
  };
}

test("org import adds the partner once, keeps the stack file's comments, and refuses an older bundle", async () => {
  const older = bundleText(org5, {}, new Date(Date.now() - 86_400_000));
  const { run, stack } = await importing({ "sent.json": bundleText(org5), "older.json": older });
  await run();
  const first = stack();
  expect(first).toMatch(/^# kept\n[\s\S]*- "Partner"[\s\S]*bundle: "partners\/Partner.json"/);
  await run();
  expect(stack()).toBe(first);
  await expect(run("older.json")).rejects.toThrow("older than the bundle of Partner");
});

test("org import does not replace another file in the partners' directory", async () => {
  const { run, stack } = await importing({ "sent.json": bundleText(org5), "partners/Partner.json": "{}" });
  await expect(run()).rejects.toThrow("partners/Partner.json exists");
  expect(stack()).toBe(stackFile);
});

const msp = {
  "msp/cacerts/ca.pem": org5.caCertificate,
  "msp/tlscacerts/ca.pem": org5.tlsCaCertificate,
  "msp/config.yaml": nodeOUs,
};

test.each<[string, Record<string, string>, object, string]>([
  [
    "the MSP ID of the stack's organisation",
    { sent: bundleText(org5, { msp_id: "org1msp" }) },
    {},
    "is that of Org1",
  ],
  [
    "the name of the stack's organisation",
    { sent: bundleText(org5, { name: "Org1" }) },
    {},
    "choose another with --name",
  ],
  ["an expired bundle", { sent: bundleText(org5, {}, new Date(0)) }, {}, "expired at 1970-01-31"],
  ["a huge file", { sent: " ".repeat(9 * 1024 ** 2) }, {}, "larger than 8 MiB"],
  ["another fingerprint", { sent: bundleText(org5) }, { fingerprint: "ab" }, "not the file that was sent"],
  ["an unknown channel", { sent: bundleText(org5) }, { channel: ["other"] }, "choose from: trade"],
  [
    "an MSP directory with a key",
    { ...msp, "msp/keystore/priv_sk": "-----BEGIN PRIVATE KEY-----" },
    { mspId: "Org5MSP" },
    "has a private key",
  ],
  [
    "an MSP directory without TLS",
    { ...msp, "msp/tlscacerts/ca.pem": "" },
    { mspId: "Org5MSP" },
    "tls_root_certs.0 is invalid",
  ],
])("org import refuses %s, and changes nothing", async (_title, files, options, reason) => {
  const { run, stack, hasBundle } = await importing(files, "sent" in files ? "sent" : "msp", options);
  await expect(run()).rejects.toThrow(reason);
  expect([stack(), hasBundle()]).toEqual([stackFile, false]);
});

const exchanged = project({
  "p.json": bundleText(org5),
  "i.json": invitationText(raftChannel),
  "3.json": invitationText({ ...raftChannel, version: "3.1" }),
});
const pinned = (key: "bundle" | "invitation", file: string) => ({
  [key]: file,
  fingerprint: JSON.parse(readFileSync(join(exchanged, file), "utf8")).fingerprint,
});
const partners = { Partner: pinned("bundle", "p.json") };
const shared = (changes: object) => ({
  ...creator,
  partners,
  channels: { trade: { organizations: ["Org1", "Partner"], ...changes } },
});
const invited = (changes: object) => ({
  ...peersOnly,
  channels: { mychannel: { organizations: ["Org1"], ...pinned("invitation", "i.json"), ...changes } },
});
const check = (fabric: object, target: object = onServer) =>
  checkWithPackages(
    loadStack({ ...target, fabric }, { stack: "prod", directory: exchanged }),
    exchanged,
    "package",
  );

test.each<[string, object, string[]]>([
  ["peers without orderers or channels", peersOnly, []],
  [
    "an invitation and a chaincode of other organisations",
    invited({ chaincodes: { mycc: { ...mycc, policy: "OR('XMSP.peer')" } } }),
    [],
  ],
  ["a next definition", shared({ chaincodes: { mycc: { ...mycc, next: { ...mycc, sequence: 2 } } } }), []],
  ["a channel without orderers or an invitation", invited({ invitation: undefined }), ["orderer-count"]],
  ["a derived sequence", shared({ chaincodes: { mycc: { image: mycc.image } } }), ["shared-sequence"]],
  [
    "a gap before next",
    shared({ chaincodes: { mycc: { ...mycc, next: { ...mycc, sequence: 3 } } } }),
    ["shared-sequence"],
  ],
  [
    "next without partners",
    shared({ organizations: ["Org1"], chaincodes: { mycc: { ...mycc, next: { ...mycc, sequence: 2 } } } }),
    ["shared-sequence"],
  ],
  ["a channel of partners only", shared({ organizations: ["Partner"] }), ["channel-owner"]],
  ["policies in another owner's channel", invited({ policies: { Admins: "ANY Admins" } }), ["channel-owner"]],
  ["addOrderers without orderers", invited({ addOrderers: true }), ["added-orderers"]],
  ["a bundle without a fingerprint", { ...creator, partners: { Partner: { bundle: "p.json" } } }, ["file"]],
  ["an invitation that was replaced", invited({ invitation: "3.json" }), ["file"]],
  ["a channel of Fabric 3", invited(pinned("invitation", "3.json")), ["invitation"]],
  [
    "the invitation to another channel",
    { ...peersOnly, channels: { trade: { organizations: ["Org1"], ...pinned("invitation", "i.json") } } },
    ["file"],
  ],
  [
    "two partners with one MSP ID",
    { ...creator, partners: { ...partners, Twin: partners.Partner } },
    ["file"],
  ],
])("a stack with %s has the expected errors", async (_title, fabric, rules) => {
  const { findings } = await check(fabric);
  expect(findings.filter(({ severity }) => severity === "error").map(({ rule }) => rule)).toEqual(rules);
});

test("firewall rules, hosts files and connection profiles have the partner's endpoints", async () => {
  const { plan } = (await check(shared({}))).valid ?? {};
  const [member] = plan?.networks.fabric?.organizations ?? [];
  if (!plan || !hasFabric(plan) || !member) throw new Error("the stack is invalid");
  const [firewall] = firewallsOf(plan, { operator: [], clients: ["10.0.0.0/8"] });
  const open = firewall?.services.filter(({ from }) => from.some(({ network }) => network === "192.0.2.7"));
  expect(open?.map(({ port }) => port)).toEqual([7050, 7051]);
  expect(plan.servers[0]?.hosts).toMatchObject({ "peer0.partner.example": "192.0.2.7" });
  expect(
    connectionProfile(plan, member, { peers: { Org1: "" }, orderers: "" }).peers[
      "peer0.partner.example:7051"
    ],
  ).toMatchObject({
    url: "grpcs://192.0.2.7:7051",
    tlsCACerts: { pem: org5.tlsCaCertificate },
  });
  expect(sharedOrdering(plan, emptyStatus)).toEqual(["trade"]);
});

test("a restricted peer pod may connect to the orderers of an invitation", async () => {
  const cluster = { context: "c", namespace: "n", restrictEgress: true };
  const { plan } = (await check(invited({}), { tier: "trial", cluster })).valid ?? {};
  if (!plan || !hasCluster(plan) || !hasFabric(plan)) throw new Error("the stack is invalid");
  expect(podsOf(plan).flatMap((pod) => policySpec(plan.cluster, pod).egress)).toContainEqual({
    to: [{ ipBlock: { cidr: "10.0.1.31/32" } }],
    ports: [{ port: 7050, protocol: "TCP" }],
  });
  expect(sharedOrdering(plan, emptyStatus)).toEqual([]);
});

test.each([
  { given: undefined, refused: "--partner-height trade=HEIGHT" },
  { given: { other: 3 }, refused: "--partner-height trade=HEIGHT" },
  { given: { trade: 11 }, refused: "forks the chain" },
  { given: { trade: 10 }, refused: undefined },
])("ordering continues at height 10 with partners at $given: $refused", ({ given, refused }) => {
  expect(partnerHeightRefusals(["trade"], { trade: 10 }, given)).toEqual(
    refused ? [expect.stringContaining(refused)] : [],
  );
});

test("no file redirects a node of the stack or of another partner", async () => {
  const claiming = (msp_id: string, host: string, address: string) =>
    bundleText(org5, { msp_id, anchors: [], peers: [`${host}:7051`], hosts: { [host]: address } });
  writeFileSync(join(exchanged, "own.json"), claiming("AMSP", "orderer0.example.com", "192.0.2.9"));
  writeFileSync(join(exchanged, "other.json"), claiming("BMSP", "peer0.partner.example", "192.0.2.9"));
  const { valid } = await check({ ...creator, partners: { A: pinned("bundle", "own.json") } });
  expect(valid?.plan.servers[0]?.hosts).toMatchObject({ "orderer0.example.com": "198.51.100.11" });
  const { findings } = await check({
    ...creator,
    partners: { ...partners, Second: pinned("bundle", "other.json") },
  });
  expect(findings).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining("a node of Org5MSP") }),
  );
});

test.each([
  { title: "is a member", listed: true, revision: "1:a", refused: true },
  { title: "waits for its removal", listed: false, revision: "", refused: true },
  { title: "waits for its admission", listed: true, revision: "", refused: false },
  { title: "was removed", listed: false, revision: "2:", refused: false },
])("dropping a partner that $title is refused: $refused", async ({ listed, revision, refused }) => {
  const { plan } = (await check(creator)).valid ?? {};
  if (!plan || !hasFabric(plan)) throw new Error("the stack is invalid");
  const revisions = { "Application/Org5MSP": revision };
  const spec = {
    channel: "trade",
    desired: { partners: listed ? [{ mspId: "Org5MSP" }] : [] },
    managed: { revisions },
    orderers: [],
  };
  const updated = [storedAction("fabric:ChannelConfig", spec, { revisions })];
  const applied = {
    ...plannedFacts(plan.networks.fabric, "trade"),
    kind: "application",
    members: {},
    participants: participantsIn(storedStatus(updated))[0]?.[1],
  };
  const afterForget = [storedRecord("trade-channel-status", { applied })];
  for (const state of [updated, afterForget]) {
    expect(droppedPartners(plan, storedStatus(state))).toHaveLength(refused ? 1 : 0);
  }
});
