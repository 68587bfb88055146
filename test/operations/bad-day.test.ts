/** Backups and restores while a node is down or dishonest. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import * as holds from "../../src/actions/fabric/ledger/hold-peers.js";
import * as startChecks from "../../src/actions/fabric/ledger/start-check.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import { nodesInUse } from "../../src/actions/gates/nodes-in-use.js";
import type { Manifest } from "../../src/operations/backup/catalog.js";
import * as labelled from "../../src/operations/inspect/labelled.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { storedJournal } from "../support/state/stored.js";
import { settingsOf } from "../support/topology/stack.js";
import { shortName } from "./support/effects.js";
import { FakeStack, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const create = "backup create --json";

async function partialBackup(stack: FakeStack): Promise<Manifest> {
  vi.advanceTimersByTime(60_000);
  const { status, report } = await stack.run(create);
  expect(status).toBe(3);
  expect(stack.effects.matching(/record backup on/)).toEqual([]);
  return report.backup as Manifest;
}

const names = ({ gaps }: Manifest) => gaps.map(({ name }) => shortName(name));

test.each([
  {
    node: "peer1",
    fault: { status: "exited" },
    gaps: ["peer1", "peer0"],
    stopped: ["stop orderer2"],
  },
  {
    node: "orderer1",
    fault: { status: "absent" },
    gaps: ["orderer0", "orderer1", "orderer2"],
    stopped: ["stop peer0", "stop peer1"],
  },
  {
    node: "orderer1",
    fault: { isBroken: true },
    gaps: ["orderer0", "orderer1", "orderer2"],
    stopped: ["stop peer0", "stop peer1"],
  },
])(
  "with $node $fault, a backup stops only what the network can spare, and names $gaps",
  async ({ node, fault, gaps, stopped }) => {
    const stack = new FakeStack();
    Object.assign(stack.nodes.get(node), fault);
    expect(names(await partialBackup(stack))).toEqual(gaps);
    expect(stack.effects.matching(/^stop/)).toEqual(stopped);
  },
);

test("a backup that lacks a file of the project is partial, and can be restored by its ID", async () => {
  const stack = await stackWithBackup();
  writeFileSync(join(stack.folder, "package.json"), '{ "dependencies": { "a": "file:a.tgz" } }');
  const { id, missingFiles } = await partialBackup(stack);
  expect(missingFiles).toMatchObject([{ name: "a.tgz" }]);
  for (const target of ["--discard-data", "peer0.org1.example.com"])
    await stack.expectRefusal(`backup restore latest ${target}`, `${id} has newer data and lacks only a.tgz`);
  await stack.expectSuccess(`backup restore ${id} --discard-data`);
});

test("an ambiguous latest lists every usable backup", async () => {
  const stack = await stackWithBackup();
  const lines: string[] = [];
  for (const peer of ["peer0", "peer1"]) {
    stack.storage.junk.add(peer);
    lines.push(`${(await partialBackup(stack)).id} has newer data and lacks only ${peer}`);
    stack.storage.junk.clear();
  }
  for (const line of lines) await stack.expectRefusal("backup restore latest --discard-data", line);
});

test("latest skips a later backup only for the peer that it lacks", async () => {
  const stack = await stackWithBackup();
  stack.storage.junk.add("peer1");
  await partialBackup(stack);
  stack.storage.junk.clear();
  await stack.expectRefusal("backup restore latest --discard-data", "latest is ambiguous");
  stack.nodes.get("peer1").status = "absent";
  stack.storage.contents.delete("peer1");
  expect(await stack.expectSuccess("backup restore latest peer1.org1.example.com")).toContain(
    "The partial backup",
  );
});

test("another orderer is saved if the first one's snapshot lacks the blocks", async () => {
  const stack = new FakeStack();
  stack.storage.junk.add("orderer2");
  expect(await stack.expectSuccess(create)).toContain("Check o3, which saved it");
  await stack.expectSuccess("backup restore latest --discard-data");
  expect(stack.storage.contents.get("orderer2")).toBe("stopped orderer1");
});

test("a backup without an orderer is never restored, but its revocations are", async () => {
  const stack = new FakeStack();
  const revoke = (...revoked: object[]) =>
    stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked } });
  revoke();
  await stack.expectSuccess(create);
  revoke({ identity: "Eve@org1.example.com", key: "sha256:1", serials: ["0a"] });
  stack.nodes.get("orderer1").status = "exited";
  const { id } = await partialBackup(stack);
  stack.resources = [];
  stack.storage.contents.clear();
  vi.spyOn(labelled, "withCurrentContainerIds").mockImplementation(async (state) => state);
  await stack.expectSuccess("backup restore latest --state");
  expect(JSON.stringify(stack.resources)).toContain("Eve@org1.example.com");
  stack.resources = [];
  await stack.expectRefusal(
    `backup restore ${id} --accept partial-backup`,
    "cannot be restored without orderer0",
  );
  expect(await stack.expectSuccess("backup restore latest")).toContain(
    "revoked after the latest backup is valid again",
  );
  expect(JSON.stringify(stack.resources)).toContain("Eve@org1.example.com");
});

test("a peer that a backup lacks starts empty, if the operator accepts that", async () => {
  const stack = new FakeStack();
  stack.storage.junk.add("peer1");
  const { id } = await partialBackup(stack);
  await stack.expectRefusal("backup restore latest --discard-data", "no complete backup");
  await stack.expectRefusal(`backup restore ${id} --discard-data`, "--accept partial-backup");
  await stack.expectSuccess(`backup restore ${id} --discard-data --accept partial-backup`);
  expect(stack.storage.contents.has("peer1")).toBe(false);
  expect(readFileSync(join(stack.folder, ".consortium/events.jsonl"), "utf8")).toContain(
    '"accepted":["partial-backup"]',
  );
});

test.each(["set aside", "discard", "download peer1", "up", "import delete-previous"])(
  "a restore in place that cannot %s returns to the previous data, also after a second attempt",
  async (effect) => {
    const stack = await stackWithBackup();
    for (const _ of [1, 2]) {
      stack.effects.fail(effect);
      await stack.expectFailure("backup restore latest --discard-data", `cannot ${effect}`);
    }
    await stack.expectSuccess("backup restore latest --abandon");
    expect([...stack.storage.contents.values()]).toEqual(Array(5).fill("live"));
    expect(stack.journal).toEqual([]);
  },
);

test("a restore continues after a failed update of the volumes only if all its targets are applied", async () => {
  const stack = await stackWithBackup();
  stack.effects.fail("create volumes");
  await stack.expectFailure("backup restore latest --discard-data", "cannot create volumes");
  stack.effects.before("create volumes", () => {
    stack.volumeStep = "same";
    throw new Error("a resource will be destroyed but was not specified in --target list");
  });
  await stack.expectSuccess("backup restore latest");
});

test("the previous data stays if the restored ledgers have other hashes", async () => {
  const stack = await stackWithBackup();
  stack.nodes.history = "fork";
  await stack.expectFailure("backup restore latest --discard-data", "are not verified");
  expect(stack.storage.previous.size).toBe(5);
});

test("while the revocation of a peer is pending, a peer stops only if the operator accepts that", async () => {
  const stack = new FakeStack();
  const revoked = [{ identity: "peer1.org1.example.com", key: "sha256:1", serials: ["0a"] }];
  stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked } });
  expect(names(await partialBackup(stack))).toEqual(["peer0", "peer1"]);
  await stack.expectRefusal("service restart peer0.org1.example.com", "may not discover the other peers");
  await stack.expectSuccess("backup create --accept outage");
});

test("once a key is revoked, a start holds the peers that it starts before they run", async () => {
  const stack = new FakeStack();
  const revoked = [{ identity: "Eve@org1.example.com", key: "sha256:1", serials: ["0a"] }];
  stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked } });
  stack.nodes.get("peer1").status = "exited";
  vi.spyOn(holds, "holdPeers").mockImplementation(async ({ peers }) =>
    stack.effects.record(`hold ${peers.map(({ name }) => shortName(name))}`),
  );
  await stack.expectSuccess("service start");
  expect(stack.effects.matching(/peer/)).toEqual(["hold peer1", "start peer1"]);
});

test("accepting revoked keys releases a peer that waits for another owner's revocations", async () => {
  const stack = new FakeStack();
  stack.nodes.get("peer1").status = "exited";
  vi.spyOn(holds, "holdPeers").mockImplementation(async () => stack.effects.record("release peer"));
  await stack.expectSuccess("service start --accept revoked-keys");
  expect(stack.effects.matching(/peer/)).toEqual(["release peer", "start peer1"]);
});

test("a rollback returns the operation that the restore has superseded", async () => {
  const stack = await stackWithBackup();
  stack.resources.push(storedJournal("migrate", "switch"));
  stack.effects.fail("download peer1");
  await stack.expectFailure("backup restore latest --discard-data", "cannot download");
  expect(stack.journal).toEqual(["restore:download"]);
  await stack.expectSuccess("backup restore latest --abandon");
  expect(stack.journal).toEqual(["migrate:switch"]);
});

test("repair unlocks the state while a server is down", async () => {
  const stack = new FakeStack();
  vi.spyOn(labelled, "listLabelled").mockImplementation(async (_kind, _stack, [server]) =>
    server?.name === "o1" ? Promise.reject(new Error("down")) : [],
  );
  await stack.expectFailure("recover update", "the state is unlocked. o1 cannot be queried");
  expect(stack.effects.all).toEqual(["pulumi cancel", "import state"]);
});

test.each([
  { error: "error: [409] Conflict: The Update has already completed", status: 0 },
  { error: "error: stack org/network/dev has never been updated", status: 0 },
  { error: "error: [401] Unauthorized: No credentials provided or are invalid.", status: 1 },
])("if Pulumi Cloud answers a cancellation with $error, recover update exits with $status", async (row) => {
  const stack = new FakeStack();
  vi.spyOn(labelled, "listLabelled").mockResolvedValue([]);
  stack.cancelError = row.error;
  expect((await stack.run("recover update")).status).toBe(row.status);
});

test("stop leaves the restart of another service in place", async () => {
  const stack = new FakeStack();
  stack.records.set("p1 backup-stopped", { services: ["another"] });
  await stack.expectSuccess("service stop peer0.org1.example.com");
  expect(stack.records.get("p1 backup-stopped")).toEqual({ services: ["another"] });
});

test.each([
  { unreachable: ["orderer2", "peer1"], stopped: [], inUse: ["orderer0", "orderer1", "peer0"] },
  { unreachable: ["orderer2"], stopped: ["orderer1"], inUse: ["orderer0", "orderer2", "peer0", "peer1"] },
  { unreachable: ["peer0", "peer1"], stopped: [], inUse: ["orderer0", "orderer1", "orderer2"] },
])(
  "with $unreachable unreachable and $stopped stopped, the revocation of $inUse waits for new keys",
  async ({ unreachable, stopped, inUse }) => {
    const { nodes } = new FakeStack();
    for (const name of unreachable) nodes.get(name).isUnreachable = true;
    for (const name of stopped) nodes.get(name).status = "exited";
    const plan = planNetwork(settingsOf(stacks.raft), { stack: "dev" });
    const quorums = plan.quorums.map((one) => watchedQuorum(plan, one));
    expect((await nodesInUse.run({ quorums }, {})).map(shortName)).toEqual(inUse);
  },
);

test("a restore whose nodes have started continues on an exchanged server only if the loss is accepted", async () => {
  const stack = await stackWithBackup();
  stack.effects.fail("up");
  await stack.expectFailure("backup restore latest --discard-data", "cannot up");
  stack.storage.machines.set("p2", "another");
  stack.storage.contents.delete("peer1");
  await stack.expectRefusal("backup restore latest", "--accept data-loss");
  await stack.expectSuccess("backup restore latest --accept data-loss");
  expect(stack.effects.matching(/^(discard|download)/)).toEqual([]);
  expect(stack.journal).toEqual([]);
});

test("a hibernation ends with the recommended command if a node cannot start", async () => {
  const stack = new FakeStack();
  vi.spyOn(startChecks, "checkStart").mockResolvedValue();
  await stack.expectSuccess("network hibernate");
  stack.nodes.get("peer1").isBroken = true;
  const { report } = await stack.run("network wake --json");
  await stack.expectFailure(String(report.next).replace("npx consortium ", ""), "connection refused");
  expect(stack.journal).toEqual([]);
});
