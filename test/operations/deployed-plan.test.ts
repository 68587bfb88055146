import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { loadStack } from "../../src/config/load.js";
import { pendingChanges } from "../../src/operations/recovery/update.js";
import { selectServices } from "../../src/operations/selection.js";
import { openStack } from "../../src/operations/stack/open.js";
import { undeployedSources } from "../../src/operations/stack/pending-builds.js";
import { localLogin } from "../../src/runtime/ssh/local.js";
import type { StateResource } from "../../src/state/resources.js";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import { comparableSettings } from "../../src/topology/changes/summary/settings.js";
import { fabricPlanOf, type ReferenceStack, referenceStack } from "../support/topology/stack.js";

const deployed = fabricPlanOf(referenceStack(), "dev");

const withVersion =
  (version: string) =>
  ({ fabric }: ReferenceStack) =>
    Object.assign(fabric.channels?.mychannel?.chaincodes?.mycc ?? {}, { version });

const containerType = "docker:index/container:Container";
/** What a failed upgrade leaves in the state. */
const oldContainer = {
  urn: `urn:pulumi:dev::p::consortium:fabric:Channel$${containerType}::dev-old`,
  type: containerType,
};

function storedSettings(version: string) {
  const raw = referenceStack();
  withVersion(version)(raw);
  const { settings } = loadStack(raw, { stack: "dev", directory: tmpdir() });
  return settings && comparableSettings(settings, raw);
}

/** Loads the plan of an operator whose stack file has this edit. The last update changed mycc from 0.9 to 1.0. */
async function inspectWith(edit: (stack: ReferenceStack) => unknown, others: readonly StateResource[] = []) {
  const folder = mkdtempSync(join(tmpdir(), "deployed-"));
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => {
    stderr.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const raw = referenceStack();
  const gzip = settingsOutput({
    plan: deployed,
    written: {},
    settings: storedSettings("1.0"),
    preceding: storedSettings("0.9"),
  });
  const state = Promise.resolve({
    deployment: { resources: [{ urn: "::settings", type: settingsType, outputs: { gzip } }, ...others] },
  });
  edit(raw);
  const file = join(folder, "Pulumi.dev.yaml");
  writeFileSync(
    file,
    JSON.stringify({
      config: Object.fromEntries(Object.entries(raw).map(([key, one]) => [`consortium:${key}`, one])),
    }),
  );
  const stackRef = { stack: "dev", label: "dev", file, folder, state };
  return { stackRef, plan: await openStack(stackRef).deployed(), printed: stderr.mock.calls.join("") };
}

test("an unchanged stack file gives the deployed plan without a warning", async () => {
  const { plan, printed } = await inspectWith(() => {});
  expect([{ ...plan, deployedChannels: undefined }, printed]).toEqual([deployed, ""]);
  expect(plan.services).toContain(plan.quorums[0]?.members[0]);
});

test("another chaincode version in the file gives the deployed services, and one line", async () => {
  const { plan, printed } = await inspectWith(withVersion("0.9"));
  expect(plan.services).toEqual(deployed.services);
  expect(printed).toMatch(/^warning: the local settings differ .*mycc.version: 1.0 → 0.9.*\n$/);
});

test("a missing collections file gives the deployed services, and a warning", async () => {
  const { plan, printed } = await inspectWith(({ fabric }) =>
    Object.assign(fabric.channels?.mychannel?.chaincodes?.mycc ?? {}, { collectionsFile: "c.json" }),
  );
  expect(plan.services).toEqual(deployed.services);
  expect(printed).toContain("warning: c.json is missing or invalid, so pulumi up will fail");
});

test.each([
  { title: "is the deployed one", collections: [], undeployed: [] },
  {
    title: "violates a rule",
    collections: [{ name: "a", policy: "OR('NoMSP.member')" }],
    undeployed: ["c.json"],
  },
])("a collections file that $title lets commands run, and $undeployed is undeployed", async (row) => {
  const { stackRef } = await inspectWith(({ fabric }) =>
    Object.assign(fabric.channels?.mychannel?.chaincodes?.mycc ?? {}, { collectionsFile: "c.json" }),
  );
  writeFileSync(join(stackRef.folder, "c.json"), JSON.stringify(row.collections));
  expect((await openStack(stackRef).desired()).plan.services).toEqual(deployed.services);
  expect(await undeployedSources(stackRef, await stackRef.state)).toEqual(row.undeployed);
});

test("the file's keyFile also applies to a server that is read from the state", async () => {
  await inspectWith(({ servers }) => Object.assign(servers?.k1 ?? {}, { ssh: { keyFile: "mine" } }));
  expect(deployed.servers.slice(0, 2).map(({ ssh }) => localLogin(ssh).keyFile)).toEqual(["mine", undefined]);
});

test.each(["1.0", "2.0"])(
  "the stable name of a chaincode service selects and overrides version %s",
  (version) => {
    const stack = referenceStack();
    const name = "mycc-mychannel-peer0.org1.example.com";
    Object.assign(stack.fabric.channels?.mychannel?.chaincodes?.mycc ?? {}, { version });
    const plan = fabricPlanOf({ ...stack, overrides: { [name]: { memory: "777MiB" } } }, "dev");
    expect(selectServices(plan, [name]).map(({ limits }) => limits.memoryMiB)).toEqual([777]);
    expect(selectServices(plan, ["mycc"])).toHaveLength(3);
  },
);

test("after a failed upgrade, the attempted plan does not hide the services that still run", async () => {
  const { plan, printed } = await inspectWith(withVersion("0.9"), [oldContainer]);
  expect(plan.networks.fabric?.channels[0]?.chaincodes[0]?.version).toBe("0.9");
  expect(printed).toContain("has not deleted dev-old");
});

test.each([
  { update: "failed", version: "0.9", refusals: 0 },
  { update: "failed", version: "0.8", refusals: 1 },
  { update: "complete", version: "0.9", refusals: 1 },
])(
  "after a $update update from 0.9, a recovery with version $version has $refusals refusals",
  async ({ update, version, refusals }) => {
    const { stackRef, plan } = await inspectWith(
      withVersion(version),
      update === "failed" ? [oldContainer] : [],
    );
    expect(pendingChanges(stackRef, plan, await stackRef.state)).toHaveLength(refusals);
  },
);
