// @module-tag full
/** The status records, with the real engine and program on simulated hosts. The tests share one stack, in order. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import { openStack } from "../../src/operations/stack/open.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { forgetServer, withoutReferences } from "../../src/state/edits.js";
import { holdsSecret, nameIn, resourcesOf } from "../../src/state/resources.js";
import { endpointChanges } from "../../src/topology/fabric/changes/history/endpoint-history.js";
import { sharedOrdering } from "../../src/topology/fabric/changes/history/known-channels.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { bundleText } from "../support/protocols/blocks/bundles.js";
import { organization } from "../support/protocols/blocks/network.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";
import { storedResources, storedStatus } from "../support/state/stored.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

type Settings = ReturnType<typeof generatedNetwork>;
type Edit = (settings: Settings) => unknown;
let stack: SimulatedStack;

function configure(...edits: Edit[]) {
  const settings = generatedNetwork({ servers: 5, organizations: 2, channels: 2 });
  for (const edit of edits) edit(settings);
  return stack.configure(settings);
}

const upgrade: Edit = ({ fabric, images }) => {
  fabric.version = "3.1";
  for (const name of ["fabric-orderer", "fabric-peer"])
    images.references[name] = `198.51.100.254:5000/${name}@sha256:${sha256(`${name} 3.1`)}`;
};

const inputOf = async (name: string) =>
  resourcesOf(await stack.exportState()).find(({ urn }) => nameIn(urn) === name)?.outputs?.input;

const storedState = async () => storedResources(await stack.exportState());

async function planOf(...edits: Edit[]) {
  await configure(...edits);
  const { plan } = await openStack({
    stack: "sim",
    label: "sim",
    file: join(stack.folder, "Pulumi.sim.yaml"),
    folder: stack.folder,
  }).desired();
  if (!hasFabric(plan)) throw new Error("the stack has no Fabric network");
  return plan;
}

/** Runs `pulumi up --skip-preview`, which must fail without a stack trace and before it changes a resource. */
async function expectRefusal(reason: string) {
  const output = await stack.up().then(() => "accepted", String);
  expect(output).toContain(reason);
  expect(output).not.toMatch(/ (creating|updating|deleting) |^\s+at /m);
}

async function failAt(step: string, ...options: string[]) {
  const up = ["pulumi", "up", "--yes", "--skip-preview", "--stack", "sim", "--non-interactive", ...options];
  expect((await stack.run(["env", `FAILING_STEP=${step}`, ...up])).stdout).toContain("simulated failure");
}

beforeAll(async () => {
  stack = await SimulatedStack.create("status", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await configure();
  await stack.up();
});

test("records have no secret and no dependency", async () => {
  const records = resourcesOf(await stack.exportState()).filter(({ urn }) => urn.endsWith("-status"));
  // Two channels, two for each of two chaincodes, and three quorums.
  expect(records).toHaveLength(9);
  expect(records.filter((one) => holdsSecret(one) || one.dependencies?.length)).toEqual([]);
});

test.each([
  { record: "status-format", reason: "the record status-format in the state is missing" },
  { record: "orderers-version-status", reason: "orderers-version-status in the state is missing" },
])("a state without $record is refused", async ({ record, reason }) => {
  const state = await stack.exportState();
  const lost = new Set(resourcesOf(state).flatMap(({ urn }) => (nameIn(urn) === record ? urn : [])));
  const resources = resourcesOf(state).flatMap((one) =>
    lost.has(one.urn) ? [] : withoutReferences(one, lost),
  );
  await stack.importState({ ...state, deployment: { ...state.deployment, resources } });
  try {
    await expectRefusal(reason);
    if (record !== "status-format") return;
    const forget = ["recover", "server", "s0", "--dry-run", "--stack", "sim"];
    const { code, stderr } = await stack.run(["node", checkoutPath("bin/consortium.mjs"), ...forget]);
    expect([code, stderr]).toEqual([2, expect.stringContaining(reason)]);
  } finally {
    await stack.importState(state);
  }
});

test("a failed commit is recorded only as started, even if the update continues", async () => {
  await configure(({ fabric }) => Object.assign(fabric.channels.ch0?.chaincodes.cc0 ?? {}, { sequence: 2 }));
  await failAt("fabric:ChaincodeDefinition", "--continue-on-error");
  expect(await inputOf("ch0/cc0-chaincode-status")).toMatchObject({ applied: { sequence: 1 } });
  expect(await inputOf("ch0/cc0-sequence-status")).toEqual({ started: 2 });
});

test("an upgrade is not recorded if it stops before the first node", async () => {
  await configure(upgrade);
  await failAt("gate:Ready");
  expect(await inputOf("orderers-version-status")).toMatchObject({ started: { version: "2.5" } });
});

test("an upgrade that fails after the first node cannot be reverted, also after forget", async () => {
  await failAt("gate:InSync");
  await stack.importState(forgetServer(await stack.exportState(), "s0").state);
  await configure();
  await expectRefusal("an update may have started Fabric 3.1 on the volumes of orderers");
});

test.each<{ what: string; edit: Edit; reason: string }>([
  {
    what: "renaming a channel",
    edit: ({ fabric }) =>
      Object.assign(fabric, { channels: { ch0: fabric.channels.ch0, trade: fabric.channels.ch1 } }),
    reason: "renaming it creates a permanent, empty channel",
  },
  {
    what: "renaming a chaincode",
    edit: ({ fabric }) =>
      Object.assign(fabric.channels.ch0 ?? {}, { chaincodes: { other: { image: "basic" } } }),
    reason: "renaming it commits a permanent definition",
  },
  {
    what: "moving the lost orderer in one update",
    edit: ({ fabric }) =>
      Object.assign(fabric.ordering, { orderers: { orderer1: "s1", orderer2: "s2", orderer3: "s0" } }),
    reason: "orderer3.example.com cannot join while the channels still list the lost orderer0.example.com",
  },
])("after forget, $what is refused", async ({ edit, reason }) => {
  await configure(upgrade, edit);
  await expectRefusal(reason);
});

test("after forget, the status alone rules out listing the orderers by address", async () => {
  const records = (await storedState()).filter(({ urn }) => urn.endsWith("-status"));
  const plan = await planOf(({ fabric }) => Object.assign(fabric.ordering, { endpoints: "addresses" }));
  expect(endpointChanges(plan, storedStatus(records))).toMatchObject([
    { message: "channels cannot switch back to addresses" },
  ]);
});

test("after forget, a new build cannot take the port of the running one", async () => {
  const { port } = Object(await inputOf("ch0/cc0-chaincode-status")).approved;
  await configure(upgrade, ({ fabric }) =>
    Object.assign(fabric.channels.ch0?.chaincodes.cc0 ?? {}, { version: "9", port }),
  );
  await expectRefusal("would replace the running chaincode containers");
});

test("the upgrade can be completed, and a channel that is removed after forget stays known", async () => {
  await configure(upgrade, ({ fabric }) => delete fabric.channels.ch1);
  await stack.up();
  expect(await inputOf("fabric-former-channels")).toEqual({
    ch1: {
      genesisHash: sha256("block 0"),
      members: { OrdererMSP: "example.com", Org0MSP: "org0.example.com", Org1MSP: "org1.example.com" },
    },
  });
  expect(await inputOf("ch1-channel-status")).toMatchObject({ removed: true });
  await stack.pulumi("preview", "--expect-no-changes");
});

test("a channel counts as shared once a partner's admission has started", async () => {
  const bundle = bundleText(organization("Org5MSP"));
  await writeFile(join(stack.folder, "partner.json"), bundle);
  const partners = { Partner: { bundle: "partner.json", fingerprint: JSON.parse(bundle).fingerprint } };
  await configure(upgrade, ({ fabric }) => {
    delete Object.assign(fabric, { partners }).channels.ch1;
    fabric.channels.ch0?.organizations.push("Partner");
    Object.assign(fabric.channels.ch0?.chaincodes.cc0 ?? {}, { sequence: 2 });
  });
  await failAt("fabric:ChannelConfig");
  const { state } = forgetServer(await stack.exportState(), "s0");
  expect(sharedOrdering(await planOf(upgrade), storedStatus(resourcesOf(state)))).toEqual(["ch0"]);
});
