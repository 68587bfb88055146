import { expect, test, vi } from "vitest";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import { stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const rehearse = "backup rehearse";

test("a rehearsal restores and starts a copy of each saved node, touches no node, and is listed", async () => {
  const stack = await stackWithBackup();
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +none/);
  await stack.expectSuccess(rehearse);
  for (const name of ["peer0", "peer1", "orderer2"])
    expect(stack.effects.matching(new RegExp(name))).toEqual(
      ["download", "move", "start"].map((step) => `${step} copy of ${name}`),
    );
  expect(stack.effects.all.filter((one) => !one.includes("copy of"))).toEqual(["save rehearsal"]);
  // Operators recover the project files with `restic restore latest`.
  const ofStack = stack.storage.snapshots.filter(({ repository }) => repository.endsWith("/stack"));
  expect(ofStack.at(-1)?.source).toBe("manifest");
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +passed/);
});

test("a failed rehearsal names each faulty snapshot, and replaces the earlier result", async () => {
  const stack = await stackWithBackup();
  await stack.expectSuccess(rehearse);
  for (const name of ["peer0", "orderer2"]) stack.storage.junk.add(name);
  const { status, output } = await stack.run(rehearse);
  expect(status).toBe(1);
  expect(output).toMatch(/peer0\S*: has no blocks\n.*orderer\d\S*: has no blocks/);
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +failed/);
});

test("a copy that is killed during its checks gives the backup no result", async () => {
  const stack = await stackWithBackup();
  stack.storage.junk.add("peer0");
  stack.storage.copyExitCode = 137;
  expect(await stack.run(rehearse)).toMatchObject({
    status: 1,
    output: expect.stringContaining("was killed"),
  });
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +none/);
});

test("a disk without a reserve for the running nodes gets no data, and the backup no result", async () => {
  const stack = await stackWithBackup();
  stack.storage.freeKiB = 1000;
  expect(await stack.run(rehearse)).toMatchObject({ status: 1, output: expect.stringContaining("reserve") });
  expect(stack.effects.matching(/copy of|rehearsal/)).toEqual([]);
});

test("the nodes that are not started are listed", async () => {
  const stack = await stackWithBackup(stacks.kafka);
  expect(await stack.expectSuccess(rehearse)).toMatch(/not checked: .*kafka1/);
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +partly passed/);
});

test("a copy runs the command that its network type gives it", async () => {
  const stack = await stackWithBackup();
  await stack.expectSuccess(rehearse);
  expect(stack.storage.copyCommands).toContainEqual(["alone"]);
});

test("a stack without nodes that can be checked is refused", async () => {
  const stack = await stackWithBackup();
  vi.spyOn(fabricCommandHooks.backup, "rehearsal").mockResolvedValue(undefined);
  await stack.expectRefusal(rehearse, "cannot be rehearsed");
});

test("a result claims neither a ledger that no copy has opened, nor what a partial backup lacks", async () => {
  const stack = await stackWithBackup();
  const files = stack.storage.snapshots.at(-1)?.files ?? expect.unreachable();
  const manifest = JSON.parse(files["/manifest.json"] ?? "");
  manifest.blocks.push({ type: "fabric", ledger: "other", number: 7, hash: "x" });
  manifest.gaps.push({ name: "peer9", server: "p9", reason: "it is down" });
  Object.assign(files, { "/manifest.json": JSON.stringify(manifest) });
  expect(await stack.expectSuccess(rehearse)).toMatch(
    /: blocks 0 to \d+\n +other: not checked\n +not in this partial backup: peer9/,
  );
});

test.each([
  { cause: "the server's connection", damage: undefined, hasUnreadableSnapshots: false, listed: "none" },
  { cause: "both connections", damage: undefined, hasUnreadableSnapshots: true, listed: "none" },
  {
    cause: "a connection beside other damage",
    damage: "data",
    hasUnreadableSnapshots: false,
    listed: "none",
  },
  { cause: "its own damage", damage: "data", hasUnreadableSnapshots: true, listed: "failed" },
] as const)(
  "a download that fails for $cause is listed as $listed",
  async ({ cause: _, listed, ...faults }) => {
    const stack = await stackWithBackup();
    Object.assign(stack.storage, { failsDownloads: true, ...faults });
    expect(await stack.run(rehearse)).toMatchObject({ status: 1 });
    expect(await stack.expectSuccess("backup list")).toMatch(new RegExp(`complete +${listed}`));
  },
);

test("a backup passes after the node that its predecessor names is repaired", async () => {
  const stack = await stackWithBackup();
  stack.storage.junk.add("peer0");
  expect(await stack.run(rehearse)).toMatchObject({ status: 1 });
  stack.storage.junk.clear();
  await stack.expectSuccess("backup create");
  await stack.expectSuccess(rehearse);
  expect(await stack.expectSuccess("backup list")).toMatch(/complete +failed.*\n.*complete +passed/);
});
