/** A restore in place finds, in its dry run, what would make its update fail after the data is deleted. */
import { generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { fabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-settings.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { storedAction } from "../support/state/stored.js";
import { settingsOf } from "../support/topology/stack.js";
import { FakeStack, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const restore = "backup restore latest --discard-data";

async function expectRefusal(stack: FakeStack, reason: string) {
  await stack.expectSuccess("backup create");
  for (const command of [`${restore} --dry-run`, restore]) await stack.expectRefusal(command, reason);
}

test("the backup's volumes have run a newer version", async () => {
  const stack = new FakeStack();
  stack.store("orderers-version-status", "pulumi:index:Stash", {
    input: { started: { version: "3.1", images: [] } },
  });
  await expectRefusal(stack, "fabric.version would stop the restored network");
});

test.each([
  { saved: undefined, reason: "each phase of a CA rotation needs its own update" },
  { saved: "reissue", reason: "the phase reissue has not reached every node" },
])("a CA rotation is complete, but the backup has phase $saved", async ({ saved, reason }) => {
  const Org1 = { generation: 2, phase: "complete", date: "2026-01-01T00:00:00Z" } as const;
  const stack = new FakeStack({ ...stacks.raft, fabric: { ...stacks.raft.fabric, caRotations: { Org1 } } });
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  stack.store("Admin@org1.example.com-key", "consortium:pki:Authority$tls:index/privateKey:PrivateKey", {
    publicKeyPem: publicKey.export({ type: "spki", format: "pem" }),
  });
  const caRotations = saved && { Org1: { ...Org1, phase: saved } };
  stack.store("fabric-ca-database", "pulumi:index:Stash", {
    input: { certificates: [], revoked: [], caRotations },
  });
  await expectRefusal(stack, reason);
});

test.each(["kafka", "raft"] as const)("a network on Raft has a backup from %s", async (type) => {
  const stack = new FakeStack();
  const genesisSettings = fabricGenesisSettings.of(planNetwork(settingsOf(stacks[type]), { stack: "dev" }));
  const record = storedAction("fabric:GenesisRecord", { genesisSettings });
  stack.resources.push({
    ...record,
    urn: `urn:pulumi:dev::consortium::consortium:fabric:Genesis$${record.type}::fabric-genesis`,
  });
  if (type === "kafka") return expectRefusal(stack, "fabric.ordering.type would stop the restored network");
  await stack.expectSuccess("backup create");
  await stack.expectSuccess(restore);
});

test("the dry run says that the running network has another history", async () => {
  const stack = await stackWithBackup();
  stack.nodes.history = "fork";
  expect(await stack.expectSuccess(`${restore} --dry-run`)).toContain(
    "has another history, so any of its blocks up to 20 may be lost",
  );
});
