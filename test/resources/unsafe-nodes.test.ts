/** The checks that an update runs before it creates, moves, joins or rekeys a node. */

// biome-ignore assist/source/organizeImports: it mocks the SDK for the other modules.
import { expectBefore, type Situation, update } from "./engine.js";
import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { readBundle } from "../../src/topology/fabric/plan/bundle.js";
import { stacks } from "../operations/support/stacks.js";
import { bundleText } from "../support/protocols/blocks/bundles.js";
import { organization, raftChannel } from "../support/protocols/blocks/network.js";
import { storedAction, storedResource } from "../support/state/stored.js";
import { stored, testCa } from "../support/test-ca.js";
import { fabricPlanOf } from "../support/topology/stack.js";
import { collectRejections } from "./rejections.js";
import { referencedStack } from "./stack.js";

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

const { images } = referencedStack();
const { Org1 } = stacks.raft.fabric.organizations;
const trade = { organizations: ["Org1"] };
const [orderer0, orderer1] = ["orderer0.example.com", "orderer1.example.com"];
const [peer0, peer1] = ["peer0.org1.example.com", "peer1.org1.example.com"];
const genesis = storedAction("fabric:GenesisHash", {}, { hash: "00" }, "trade-genesis");

const raftWith = (fabric: object = {}) => ({
  ...stacks.raft,
  images,
  fabric: { ...stacks.raft.fabric, channels: { trade }, ...fabric },
});

const bundle = join(mkdtempSync(join(tmpdir(), "partner-")), "Partner.json");
const text = bundleText(organization("Org5MSP"));
writeFileSync(bundle, text);
const withPartner = {
  partners: { Partner: { bundle, fingerprint: readBundle(text).fingerprint } },
  channels: { trade: { organizations: ["Org1", "Partner"] } },
};

/** Runs an update once, and tests that it finishes each check before it reaches the change in that row. @returns its events */
function finishes(
  config: Record<string, unknown>,
  situation: Situation,
  rows: readonly (readonly [check: string, change: string])[],
): readonly string[] {
  const events: string[] = [];
  beforeAll(() => update(config, situation, events).then(() => {}), 120_000);
  test.each(rows)("finishes %s before it reaches %s", (check, change) => expectBefore(events, check, change));
  return events;
}

describe("an update that recreates lost containers", () => {
  const couchdb = `test-couchdb-${peer0}`;
  const events = finishes(
    raftWith({ ...withPartner, organizations: { Org1: { ...Org1, stateDatabase: "couchdb" } } }),
    {
      state: [storedResource("command:local:Command", "partner-check")],
      created: [`test-${orderer1}`, couchdb, "partner-check"],
    },
    [
      ["gate:Ready orderers", `change test-${orderer1}`],
      ["gate:Ready peers-Org1", `stop-member ${peer0}`],
      [`stop-member ${peer0}`, `change ${couchdb}`],
    ],
  );

  test("does not replace partner-check", () => {
    expect(events).toContainEqual(expect.stringMatching(/^refuse partner-check: .* tear the network down/));
  });
});

describe("an update that moves a ledger to another disk", () => {
  const member = { name: peer1, server: { name: "p2" }, volumes: [`test-${peer1}-ledger`] };
  const quorum = { name: "peers-Org1", members: [member] };
  const peers = { ...Org1.peers, peer1: { server: "p2", dataDirectory: "/mnt/disk2" } };
  finishes(
    raftWith({ organizations: { Org1: { ...Org1, peers } } }),
    {
      state: [storedAction("gate:Ready", { quorum }, {}, "peers-Org1-ready")],
      updated: ["peers-Org1-ready"],
    },
    [
      ["create-directories", "move-volumes peers-Org1"],
      [`read-discovery ${peer1}`, "move-volumes peers-Org1"],
      [`availability-check ${peer1}`, "move-volumes peers-Org1"],
      ["move-volumes peers-Org1", "change peers-Org1-ready"],
    ],
  );
});

describe("an update of a channel that has a revocation", async () => {
  const ca = await testCa();
  const [admin, user] = await Promise.all(
    ["Admin@example.com", "User1@org1.example.com"].map((one) => ca.issue(one)),
  );
  Object.assign(admin.state[0].outputs, { privateKeyPem: admin.key });
  const { name: identity, key, serial } = summarize(user.certificate);
  finishes(
    raftWith({ revoked: [{ identity, key, serials: [serial], date: "2026-01-01T00:00:00Z" }] }),
    {
      state: [...admin.state, ...user.state, genesis],
      isPlanUnchanged: true,
      results: { "publish-missing-crls": [] },
      outputs: { "Org1-ca-key": { privateKeyPem: ca.key }, "Org1-ca-cert": { certPem: ca.certificate } },
    },
    [
      ["check-revision", "publish-missing-crls"],
      ["exposure-check", "keep peers-Org1-ready"],
      ["late-join", "keep trade-join-Org1"],
    ],
  );
});

describe("an update that joins peers to a channel in which a partner may have revoked keys", () => {
  const situation = { state: [genesis], isPlanUnchanged: true } as const;
  finishes(raftWith(withPartner), situation, [
    ["check-revision", "late-join"],
    ["late-join", "keep trade-join-Org1"],
  ]);
});

describe("an update that replaces a chaincode's container", () => {
  const config = raftWith({
    channels: { trade: { ...trade, chaincodes: { cc: { image: "mycc", port: 9999 } } } },
  });
  const name = `cc-trade-${peer0}`;
  const container = storedResource(
    "consortium:fabric:Channel$docker:index/container:Container",
    `test-${name}`,
  );
  const gate = storedAction("gate:Service", { name, server: { name: "p1" } }, {}, `${name}-ready`);
  finishes(config, { state: [container, gate] }, [[`availability-check ${name}`, `keep test-${name}`]]);
});

describe("an update on Kubernetes", () => {
  const { servers: _, ...config } = raftWith();
  const references = Object.fromEntries(
    ["fabric-orderer", "fabric-peer"].map((one) => [one, images?.references?.[one]]),
  );
  const cluster = { ...config, images: { references }, cluster: { context: "bank", namespace: "ledger" } };
  const pod = peer0.replaceAll(".", "-");
  const events: string[] = [];

  beforeAll(async () => {
    const state = [
      storedResource("consortium:fabric:Peers$kubernetes:apps/v1:StatefulSet", pod),
      storedResource("command:local:Command", "namespace-claim"),
    ];
    const results = { "start-check": new Error("a peer has later blocks") };
    const created = ["namespace-claim", "orderer0-example-com"];
    await update(cluster, { state, results, created, updated: [`${peer0}-pod`] }, events);
  }, 120_000);

  test.each([`availability-check ${peer0}`, "gate:Ready peers-Org1", `read-discovery ${peer0}`])(
    "finishes %s before it replaces a peer's pod",
    (check) => expectBefore(events, check, `change ${peer0}-pod`),
  );

  test("creates no StatefulSet if its ledger is not fit to start", () => {
    expect(events).toContain("refuse orderer0-example-com: a peer has later blocks");
  });

  test("keeps the keys from a refused destroy", () => expect(events).toContain("keep data-check"));

  test("does not replace the namespace's claim", () => {
    expect(events).toContainEqual(expect.stringMatching(/^refuse namespace-claim: .* tear the network down/));
  });
});

describe("an update that changes the sealers of a chain", () => {
  const config = { ...stacks.fisco, images: { references: { "fisco-bcos-air": images?.references?.mycc } } };
  const completed = storedAction("fisco:ConsensusMembership", { revision: 0, chain: { version: "3.7.3" } });
  finishes(config, { state: [completed], updated: ["fisco-record"], replaced: { node1: "fisco" } }, [
    ["fisco-simulate fisco", "change fisco-record"],
    ["fisco-prepare", "stop node1"],
    ["fisco:ConsensusMembership fisco", "stop node1"],
  ]);

  test("does not reset the membership if that would break the quorum", async () => {
    const results = { "fisco-simulate": new Error("too few sealers") };
    const events = await update(config, { state: [completed], created: ["fisco-membership"], results });
    expect(events).toContain("refuse fisco-membership: too few sealers");
    expect(events).not.toContain("fisco:ConsensusMembership fisco");
  });
});

test("an update raises a channel's capabilities only if all nodes run the new version", async () => {
  async function program(): Promise<void> {
    const { CustomResource } = await import("@pulumi/pulumi");
    const { channelPreview } = await import("../../src/program/fabric/channel-preview.js");
    const hooks = channelPreview({
      fabric: fabricPlanOf(stacks.raft, "test").networks.fabric,
      channel: "trade",
      kind: "application",
      desired: { ...raftChannel, version: "3.1" },
      history: { desired: { ...raftChannel, version: "2.5" }, applied: {} as never, revisions: {} },
      signers: [],
      isNew: Promise.resolve(false),
      checkVersions: () => Promise.reject(new Error("peer0 runs 2.5")),
    });
    class Config extends CustomResource {}
    new Config("test:index:Config", "trade-config", {}, { hooks });
  }
  expect(await update({}, { program, updated: ["trade-config"] })).toEqual([
    "refuse trade-config: peer0 runs 2.5",
  ]);
});

describe("an update stops", async () => {
  const rejections = collectRejections();
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const publicKeyPem = publicKey.export({ type: "spki", format: "pem" });
  const ca = await testCa();
  vi.setSystemTime(Date.now() + 86_400_000);
  const premature = await ca.issue(peer0).finally(() => vi.useRealTimers());
  vi.setSystemTime(Date.now() - 2 * 86_400_000);
  const expired = await testCa().finally(() => vi.useRealTimers());

  async function issueWithExpiredCa(): Promise<void> {
    const { Stash } = await import("@pulumi/pulumi");
    const { CertificateAuthority } = await import("../../components/pki/certificate-authority.js");
    const subject = { commonName: peer0, organization: "org1.example.com" };
    const { certificatePem } = new CertificateAuthority("ca", {
      ...subject,
      protect: false,
      lifetime: { durationHours: 24, renewBeforeHours: 1 },
      given: { chain: [expired.certificate], key: expired.key },
    }).issue(peer0, { ...subject, profile: [] });
    new Stash("node", { input: certificatePem });
  }

  test.each<[string, string, string, object, Situation]>([
    [
      "before the preflight if a certificate is not valid yet",
      `--replace '**::${peer0}-tls-cert'`,
      "keep preflight",
      {},
      { outputs: { [`${peer0}-tls-cert`]: { certPem: premature.certificate } } },
    ],
    [
      "before a node gets a certificate from an expired CA",
      "its CA has expired",
      "keep node",
      {},
      { program: issueWithExpiredCa },
    ],
    [
      "before an orderer gets a key that the other owners have not signed",
      `${orderer0} keeps its TLS key`,
      `keep test-${orderer0}`,
      withPartner,
      {
        state: [genesis, stored(`${orderer0}-tls-key-2`, { publicKeyPem })],
        results: { "fabric:KeyProposal": { isSigned: false } },
      },
    ],
  ])("%s", async (_, reason, forbidden, fabric, situation) => {
    const events: string[] = [];
    // Under mocks, a program that fails never exits, because dependents of the rejected promise wait forever.
    void update(raftWith(fabric), situation, events);
    await vi.waitUntil(() => rejections().length > 0 || events.includes(forbidden), { timeout: 50_000 });
    // The resources that do not depend on the failure go on, and must not reach the next test.
    for (let seen = 0; seen < events.length + rejections().length; await setTimeout(100))
      seen = events.length + rejections().length;
    expect(events).not.toContain(forbidden);
    expect(rejections()[0]).toContain(reason);
  });
});
