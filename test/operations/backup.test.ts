import { expect, test } from "vitest";
import { formatRecord } from "../../src/state/records.js";
import { FakeStack, type Situation, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const create = "backup create";
const consistentPass = /^(stop|start|restart|save stopped|save manifest)/;
const inTurn = (...names: string[]) =>
  names.flatMap((name) => [`stop ${name}`, `save stopped ${name}`, `start ${name}`]);

function expectNoBackup({ effects, nodes }: FakeStack): void {
  expect(effects.matching(/manifest|record backup on/)).toEqual([]);
  expect(nodes.down()).toEqual([]);
}

test("on Raft, each peer and then one follower is saved while it alone is stopped, and the manifest is last", async () => {
  const { effects } = await stackWithBackup();
  expect(effects.matching(consistentPass)).toEqual([
    ...inTurn("peer0", "peer1", "orderer2"),
    "save manifest",
  ]);
});

test("on FISCO BCOS, each node is saved while it alone is stopped", async () => {
  const { effects } = await stackWithBackup(stacks.fisco);
  expect(effects.matching(consistentPass)).toEqual([
    ...inTurn("node0", "node1", "node2", "node3"),
    "save manifest",
  ]);
});

test("on Kafka, the ordering service is saved after the peers, while all of it is stopped", async () => {
  const stack = new FakeStack(stacks.kafka);
  expect(await stack.expectSuccess(create)).toContain("warning: outage:");
  const byRole = stack.effects.matching(consistentPass).map((effect) => effect.replace(/\d$/, ""));
  expect(byRole.filter((effect, index) => effect !== byRole[index - 1])).toEqual([
    ...inTurn("peer", "peer"),
    ...["stop orderer", "stop kafka", "stop zookeeper"],
    ...["save stopped orderer", "save stopped kafka", "save stopped zookeeper"],
    ...["start zookeeper", "start kafka", "start orderer", "save manifest"],
  ]);
});

test("all volumes are uploaded once before the first node stops", async () => {
  const { effects } = await stackWithBackup();
  expect(effects.all.slice(0, 3).sort()).toEqual([
    "save running orderer2",
    "save running peer0",
    "save running peer1",
  ]);
});

test("a backup records the last block of every channel, and its time on every server", async () => {
  const stack = new FakeStack();
  const output = await stack.expectSuccess(create);
  expect(output).toContain("trade: at least blocks 0 to 9");
  expect(output).toContain("audit: at least blocks 0 to 4");
  expect(stack.effects.matching(/^write record backup on/)).toHaveLength(5);
});

test("a node's server has a record for as long as a backup keeps the node stopped", async () => {
  const { effects } = await stackWithBackup();
  expect(effects.matching(/backup-stopped on p1|^(stop|start) peer0/)).toEqual([
    "write record backup-stopped on p1",
    "stop peer0",
    "start peer0",
    "delete record backup-stopped on p1",
  ]);
});

test("a dry run changes nothing", async () => {
  const stack = new FakeStack();
  await stack.expectSuccess(`${create} --dry-run`);
  expect(stack.effects.all).toEqual([]);
});

test.each<Situation>([
  ["the stack is not deployed", "no network yet", ({ resources }) => resources.splice(0)],
  ["an update is running", "an update is running", ({ pendingOperations }) => pendingOperations.push({})],
  ["the state is stale", "is stale", ({ records }) => records.set("p1 revision", { serial: 7, timeMs: 1 })],
  ["another operator holds the lease", "ann@laptop", (stack) => Object.assign(stack, { isLeased: true })],
  [
    "restic is Debian 12's",
    "restic 0.14.0 is too old",
    ({ storage }) => Object.assign(storage, { resticVersion: "0.14.0" }),
  ],
  [
    "the servers cannot reach the repository",
    "no route",
    ({ storage }) => Object.assign(storage, { isReachable: false }),
  ],
])("a backup changes nothing if %s", async (_, reason, arrange) => {
  const stack = new FakeStack();
  arrange(stack);
  await stack.expectRefusal(create, reason);
});

test.each([
  { type: "raft", channel: "trade" },
  { type: "raft", channel: "audit" },
  { type: "kafka", channel: "audit" },
] as const)(
  "no $type orderer is saved while it lacks a block of $channel that a saved peer has",
  async ({ type, channel }) => {
    const stack = new FakeStack(stacks[type]);
    stack.effects.before("stop peer0", () => {
      for (const peer of ["peer0", "peer1"]) stack.nodes.get(peer).heights[channel] = 11;
    });
    await stack.expectFailure(create, "nodes do not catch up");
    expect(stack.effects.matching(/^stop orderer/)).toEqual([]);
    expectNoBackup(stack);
  },
);

test.each([
  { type: "raft", effect: "save stopped peer0" },
  { type: "raft", effect: "save stopped orderer2" },
  { type: "kafka", effect: "save stopped kafka2" },
  { type: "kafka", effect: "stop zookeeper1" },
  { type: "fisco", effect: "save stopped node1" },
] as const)(
  "if a $type backup cannot $effect, all nodes run again and no backup exists",
  async ({ type, effect }) => {
    const stack = new FakeStack(stacks[type]);
    stack.effects.fail(effect);
    await stack.expectFailure(create, `cannot ${effect}`);
    expectNoBackup(stack);
  },
);

test.each<Situation>([
  [
    "the node starts",
    "started while it was saved",
    ({ nodes }) => Object.assign(nodes.get("peer1"), { status: "running" }),
  ],
  [
    "the stack is updated",
    "updated during the backup",
    (stack) => {
      stack.store(formatRecord.name, "pulumi:index:Stash", formatRecord);
      stack.storeStep("index:Revision", { identities: [], imageIds: {} }, { serial: 2 });
    },
  ],
  ["a snapshot is deleted", "lacks the data of peer0", ({ storage }) => storage.snapshots.pop()],
  ["the operator interrupts it", "was interrupted", () => process.listeners("SIGINT").at(-1)?.("SIGINT")],
])("no backup exists if %s while a node is saved", async (_, reason, arrange) => {
  const stack = new FakeStack();
  stack.effects.before("save stopped peer1", () => arrange(stack));
  await stack.expectFailure(create, reason);
  expectNoBackup(stack);
});

test("a backup is complete although the state changes without a new revision, as in a revocation", async () => {
  const stack = new FakeStack();
  stack.effects.before("save stopped peer1", () => stack.store("new", "any", {}));
  expect(await stack.expectSuccess(create)).toContain("is complete");
});

test("no other node stops after one has failed to recover", async () => {
  const stack = new FakeStack();
  stack.effects.before("start peer0", () => Object.assign(stack.nodes.get("peer0"), { isBroken: true }));
  await stack.expectFailure(create, "connection refused");
  expect(stack.effects.matching(consistentPass)).toEqual(inTurn("peer0"));
});

test("the quorum is checked again immediately before a node stops", async () => {
  const stack = new FakeStack();
  stack.effects.before("write record backup-stopped on o3", () =>
    Object.assign(stack.nodes.get("orderer1"), { status: "exited" }),
  );
  await stack.expectFailure(create, "no backup was created");
  expect(stack.effects.matching(/^stop orderer/)).toEqual([]);
});

test("the next backup first starts a node that an earlier one left stopped", async () => {
  const stack = new FakeStack();
  stack.effects.fail("start peer1");
  await stack.expectFailure(create, "cannot start peer1");
  await stack.expectSuccess(create);
  expect(stack.effects.all.slice(0, 3)).toEqual([
    "end job peer1",
    "start peer1",
    "delete record backup-stopped on p2",
  ]);
});

test("a backup with an override succeeds even if no server can record that", async () => {
  const stack = new FakeStack();
  stack.events = undefined;
  expect(await stack.expectSuccess("backup create --accept outage")).toContain(
    "this override is not in the shared audit log: disk full",
  );
});

const manifestOf = ({ storage }: FakeStack) =>
  JSON.parse(storage.snapshots.at(-1)?.files?.["/manifest.json"] ?? "");

test.each([
  { damaged: ["orderer2"], saved: "orderer1", isVerified: true },
  { damaged: ["orderer2", "orderer1"], saved: "orderer0", isVerified: true },
  { damaged: ["orderer2", "orderer1", "orderer0"], saved: "orderer2", isVerified: undefined },
])("with an old block damaged at $damaged, a backup has the ledger of $saved", async (row) => {
  const stack = new FakeStack();
  for (const name of row.damaged) stack.storage.brokenChains.add(name);
  expect(await stack.expectSuccess(create)).toContain("the ledger of orderer2.example.com is damaged");
  const { id, isVerified } = manifestOf(stack).snapshots.at(-1);
  const { source } = stack.storage.snapshots.find((one) => one.id === id) ?? {};
  expect([source, isVerified]).toEqual([`stopped ${row.saved}`, row.isVerified]);
});

test("a peer with a damaged private data store is not stopped, and the others are saved", async () => {
  const stack = new FakeStack();
  stack.storage.damagedStores.set("peer1", 2);
  const { status, output } = await stack.run(create);
  expect(status).toBe(3);
  expect(output).toContain("peer1.org1.example.com is not saved: its data is damaged");
  expect(output).toContain("recover node peer1.org1.example.com --with-data");
  expect(stack.effects.all).toContain("save stopped peer0");
  expect(stack.effects.all).not.toContain("stop peer1");
});

test("a store that has only changed while it was saved is not damaged", async () => {
  const stack = new FakeStack();
  stack.storage.damagedStores.set("peer1", 1);
  await stack.expectSuccess(create);
  expect(
    manifestOf(stack).snapshots.map(({ isVerified }: { isVerified?: true }) => isVerified),
  ).not.toContain(undefined);
});

test.each([
  { given: "the operator's clock is behind", ahead: [3600, 3600, 3600], hours: 1 },
  { given: "one server's clock is wrong", ahead: [0, 9e8, 0], hours: 0 },
  { given: "one of two servers' clocks is wrong", ahead: [9e8, 0], hours: 0 },
  { given: "the servers' clocks have gone back", ahead: [-7200], hours: 0 },
])("if $given, a backup follows the previous one by $hours hours", async ({ ahead, hours }) => {
  const stack = await stackWithBackup();
  const first = manifestOf(stack).id;
  stack.clocksAheadSeconds = ahead;
  await stack.expectSuccess(create);
  const timeOf = (id: string) => Date.parse(id.replace(/^(....)(..)(..T..)(..)/, "$1-$2-$3:$4:"));
  const elapsedMs = timeOf(manifestOf(stack).id) - timeOf(first);
  expect(elapsedMs).toBeGreaterThan(0);
  expect(Math.round(elapsedMs / 3_600_000)).toBe(hours);
});

test.each([
  {
    provider: { type: "cloud", state: { url: "awskms://alias/prod?region=eu-west-1" } },
    recorded: "awskms://alias/prod?region=eu-west-1",
    text: "pulumi stack init dev --secrets-provider 'awskms://alias/prod?region=eu-west-1'",
  },
  { provider: { type: "passphrase" }, recorded: "passphrase", text: "is complete" },
])("a backup records that its keys need $recorded", async ({ provider, recorded, text }) => {
  const stack = new FakeStack();
  stack.secretsProvider = provider;
  expect(await stack.expectSuccess(create)).toContain(text);
  expect(manifestOf(stack).secretsProvider).toBe(recorded);
});

test("a backup that only a stack in Pulumi Cloud can decrypt needs acceptance, or another provider", async () => {
  const stack = new FakeStack();
  stack.secretsProvider = { type: "service" };
  await stack.expectRefusal(create, "pass --accept pulumi-cloud-keys");
  expect(await stack.expectSuccess(`${create} --accept pulumi-cloud-keys`)).toContain(
    "only stack dev in Pulumi Cloud can decrypt",
  );
  expect(manifestOf(stack).secretsProvider).toBe("default");
  stack.secretsProvider = { type: "passphrase" };
  await stack.expectSuccess(create);
});

test.each([create, "backup rehearse", "backup restore latest --discard-data"])(
  "%s delivers a pruned restic image first, and stops nothing while it cannot",
  async (command) => {
    const stack = await stackWithBackup();
    const server = manifestOf(stack).snapshots[0]?.services[0]?.server ?? "";
    stack.storage.pruned.servers.add(server);
    stack.storage.pruned.isDeliverable = false;
    const { status, output } = await stack.run(command);
    expect([status, output]).toEqual([1, expect.stringContaining("cannot be delivered")]);
    expect(output).not.toContain("other servers");
    expect(stack.effects.matching(/^(stop|set aside|discard)/)).toEqual([]);
    stack.storage.pruned.isDeliverable = true;
    await stack.expectSuccess(command);
    expect(stack.effects.matching(/^deliver/)).toEqual([`deliver restic to ${server}`]);
  },
);
