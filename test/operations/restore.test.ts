import { randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import { ofAnyRestore, ofNetworkRestore, oldServer, shareTrade, staleState } from "./support/refusals.js";
import { FakeStack, type Situation, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

/** Returns the phases of the last command: its changes, without repetitions for each node. */
function phasesOf({ effects }: FakeStack): string[] {
  return effects
    .matching(/^(set|discard|create|download|move|up|delete previous)/)
    .map((effect) => effect.replace(/ \w+\d$/, ""))
    .filter((effect, index, all) => effect !== all[index - 1]);
}

const filling = ["create volumes", "download", "move", "up"];

/** All orderers get the same log, and no node gets the inconsistent snapshot of the first pass. */
const restored = {
  peer0: "stopped peer0",
  peer1: "stopped peer1",
  orderer0: "stopped orderer2",
  orderer1: "stopped orderer2",
  orderer2: "stopped orderer2",
};

describe("a restore onto new servers", () => {
  const restore = "backup restore latest";
  async function lostNetwork(): Promise<FakeStack> {
    const stack = await stackWithBackup();
    stack.storage.contents.clear();
    return stack;
  }

  test("fills every volume before it starts a node, and needs no state", async () => {
    const stack = await lostNetwork();
    stack.resources = [];
    expect(await stack.expectSuccess(restore)).toContain("compared block hashes: 2, all equal");
    expect(phasesOf(stack)).toEqual(filling);
    expect(Object.fromEntries(stack.storage.contents)).toEqual(restored);
    expect(stack.resources.map(({ urn }) => urn.split("::").at(-1))).toEqual([
      "consortium-dev",
      "network-id",
      "journal",
    ]);
  });

  test.each<Situation>([
    ...ofNetworkRestore,
    ["a server has data", "pass --discard-data", ({ storage }) => storage.contents.set("peer1", "live")],
  ])("changes nothing if %s", async (_, reason, arrange) => {
    const stack = await lostNetwork();
    arrange(stack);
    await stack.expectRefusal(restore, reason);
  });

  test("accepts an unreachable former server with --accept unreachable-servers", async () => {
    const stack = await lostNetwork();
    stack.storage.formerServers.push({ ...oldServer, found: "unreachable" });
    await stack.expectSuccess(`${restore} --accept unreachable-servers`);
  });

  test("is refused if a partner is one block ahead, and otherwise confirms the orderers' start", async () => {
    const stack = await lostNetwork();
    shareTrade(stack);
    await stack.expectRefusal(`${restore} --partner-height trade=11`, "forks the chain");
    stack.effects.before("up", () => expect(stack.accepted).toEqual(["partner-fork"]));
    await stack.expectSuccess(`${restore} --partner-height trade=10`);
    expect(process.env.CONSORTIUM_ACCEPT).toBeFalsy();
  });

  test.each<Situation>([
    ["a disk is too small", "too little disk space", ({ storage }) => Object.assign(storage, { freeKiB: 1 })],
    ["the volumes are not created", "cannot create volumes", ({ effects }) => effects.fail("create volumes")],
    [
      "data appears in a volume",
      "never overwrites",
      ({ effects, storage }) => effects.before("create volumes", () => storage.contents.set("peer0", "live")),
    ],
    [
      "downloaded data disappears",
      "was deleted",
      ({ effects, storage }) => effects.before("import move", () => storage.staged.clear()),
    ],
  ])("moves no data and starts no node if %s", async (_, reason, arrange) => {
    const stack = await lostNetwork();
    arrange(stack);
    await stack.expectFailure(restore, reason);
    expect(stack.effects.matching(/^(move|up|import start)/)).toEqual([]);
  });

  test.each<Situation>([
    [
      "a block hash differs",
      "audit: block 4 must have hash hash-audit-4",
      ({ nodes }) => Object.assign(nodes, { history: "fork" }),
    ],
    [
      "a node is unhealthy",
      "peer0: is down",
      ({ findings }) => findings.push({ level: "bad", subject: "peer0", message: "is down" }),
    ],
  ])("fails if %s afterwards", async (_, reason, arrange) => {
    const stack = await lostNetwork();
    arrange(stack);
    await stack.expectFailure(restore, reason);
  });

  test("lists the transactions that lack their private data, and ends", async () => {
    const stack = await lostNetwork();
    stack.storage.lostWrites.mockResolvedValue(["transaction 5f3a"]);
    const { status, report } = await stack.run(`${restore} --json`);
    expect([status, report.lostWrites, stack.journal]).toEqual([0, ["transaction 5f3a"], []]);
  });

  test("applies pending key rotations before it ends", async () => {
    const stack = await lostNetwork();
    stack.pendingUpdates = 3;
    await stack.expectSuccess(restore);
    expect(stack.effects.all.slice(-4)).toEqual(["import rotate-keys", "up", "up", "import state"]);
  });

  test("deletes a later revision from a reused server", async () => {
    const stack = await lostNetwork();
    stack.records.set("p1 revision", { serial: 7, timeMs: 1 });
    await stack.expectSuccess(restore);
    expect(stack.records.get("p1 revision")).toBeUndefined();
  });
});

describe("a restore in place", () => {
  const restore = "backup restore latest --discard-data";
  const ledgerCheck = () =>
    vi.spyOn(fabricCommandHooks.backup.revocations ?? expect.unreachable(), "findUnrecorded");

  test.each(["raft", "kafka", "fisco"] as const)(
    "of %s saves the state, and keeps the data until the restored nodes run",
    async (type) => {
      const stack = await stackWithBackup(stacks[type]);
      const services = stack.storage.contents.size;
      await stack.expectSuccess(restore);
      expect(phasesOf(stack)).toEqual(["set aside", "discard", ...filling, "delete previous"]);
      expect(stack.storage.contents.size).toBe(services);
      expect(readdirSync(join(stack.folder, ".consortium")).join()).toContain("dev-before-restore");
    },
  );

  test.each<Situation>([
    [
      "is lost",
      "transaction 5f3a",
      ({ storage }) => storage.lostWrites.mockResolvedValue(["transaction 5f3a"]),
    ],
    ["is unknown", "no route", ({ storage }) => storage.lostWrites.mockRejectedValue(new Error("no route"))],
  ])("keeps the previous data if private data %s, until that is accepted", async (_, reason, arrange) => {
    const stack = await stackWithBackup();
    arrange(stack);
    await stack.expectFailure(restore, reason);
    const { output } = await stack.run("backup restore latest");
    expect(stack.storage.previous.size).toBeGreaterThan(0);
    await stack.expectSuccess(/then run: npx consortium (.*) --stack/.exec(output)?.[1] ?? "");
    expect([stack.storage.previous.size, stack.journal]).toEqual([0, []]);
  });

  test("returns to the previous data if private data is lost, with the command that it prints", async () => {
    const stack = await stackWithBackup();
    stack.storage.lostWrites.mockResolvedValue(["transaction 5f3a"]);
    const { output } = await stack.run(restore);
    await stack.expectSuccess(/return to it, run: npx consortium (.*) --stack/.exec(output)?.[1] ?? "");
    expect(new Set(stack.storage.contents.values())).toEqual(new Set(["live"]));
  });

  test("changes nothing in a dry run", async () => {
    const stack = await stackWithBackup();
    expect(await stack.expectSuccess(`${restore} --dry-run`)).toContain("blocks 10 to 20 would be lost");
    expect(stack.effects.all).toEqual([]);
  });

  test.each<Situation>([
    ...ofNetworkRestore,
    staleState,
    [
      "the previous data does not fit, and only reading all data shows damage",
      "a pack is damaged",
      ({ storage }) => Object.assign(storage, { damage: "data", freeKiB: 1 }),
    ],
    [
      "the servers cannot reach the repository",
      "no route",
      ({ storage }) => Object.assign(storage, { isReachable: false }),
    ],
    [
      "only a ledger has a revocation",
      "Eve is revoked",
      () => ledgerCheck().mockResolvedValue({ refused: ["Eve is revoked"], unread: {} }),
    ],
    [
      "a ledger cannot be read",
      "--accept unread-ledger:peer0",
      () => ledgerCheck().mockResolvedValue({ refused: [], unread: { peer0: "I/O error" } }),
    ],
    [
      "the state changes during the checks",
      "the state has changed",
      (stack) => ledgerCheck().mockImplementation(async () => void stack.store(randomUUID(), "any", {})),
    ],
    [
      "a lost state may have had later revocations",
      "updated after the backup",
      (stack) => {
        stack.resources = [];
        stack.records.set("p1 revision", { serial: 7, timeMs: 1 });
      },
    ],
  ])("changes nothing if %s", async (_, reason, arrange) => {
    const stack = await stackWithBackup();
    arrange(stack);
    await stack.expectRefusal(restore, reason);
  });

  test.each([
    { effect: "discard", repeated: ["discard", "download", "move", "up"] },
    { effect: "download peer1", repeated: ["download", "move", "up"] },
    { effect: "move peer1", repeated: ["move", "up"] },
    { effect: "up", repeated: ["up"] },
    { effect: "import state", repeated: [] },
  ])(
    "resumes after a failed $effect, and keeps a revocation that followed the backup",
    async ({ effect, repeated }) => {
      const stack = new FakeStack();
      const revoke = (...revoked: object[]) =>
        stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked } });
      const eve = { identity: "Eve@org1.example.com", key: "sha256:1", serials: ["0a"] };
      revoke();
      await stack.expectSuccess("backup create");
      revoke(eve);
      stack.effects.fail(effect);
      await stack.expectFailure(restore, "then run: npx consortium backup restore 2");

      await stack.expectSuccess("backup restore latest");
      expect(phasesOf(stack).filter((phase) => !/^(delete|create)/.test(phase))).toEqual(repeated);
      expect(Object.fromEntries(stack.storage.contents)).toEqual(restored);
      expect(stack.resources.at(-2)?.outputs).toEqual({ input: { certificates: [], revoked: [eve] } });
      expect(stack.journal).toEqual([]);
    },
  );
});

describe("a restore of one service", () => {
  const restore = "backup restore latest peer0.org1.example.com";
  async function lostPeer(): Promise<FakeStack> {
    const stack = await stackWithBackup();
    stack.storage.contents.delete("peer0");
    return stack;
  }

  test("changes nothing if the status rules out the update that it would run", async () => {
    const stack = await lostPeer();
    stack.store("orderers-version-status", "pulumi:index:Stash", {
      input: { started: { version: "3.1", images: [] } },
    });
    await stack.expectRefusal(restore, "may have started Fabric 3.1");
  });

  test("blocks updates until its volumes are filled, and touches no other service", async () => {
    const stack = await lostPeer();
    await stack.expectSuccess(restore);
    expect(stack.effects.all).toEqual([
      ...["import reset", "delete volumes on p1", "import volumes", "pulumi refresh", "create volumes"],
      ...[
        "import download",
        "download peer0",
        "import move",
        "move peer0",
        "import start",
        "up --refresh",
        "import state",
      ],
    ]);
    expect(stack.storage.contents.get("peer0")).toBe("stopped peer0");
  });

  test.each<Situation>([
    ...ofAnyRestore,
    staleState,
    [
      "its volume has data",
      "Before you delete any data",
      ({ storage }) => storage.contents.set("peer0", "live"),
    ],
    [
      "its disk is mounted after the checks",
      "still has data",
      ({ storage }) =>
        vi.spyOn(storage.contents, "get").mockReturnValue("live").mockReturnValueOnce(undefined),
    ],
    [
      "the network has another history",
      "another history",
      ({ nodes }) => Object.assign(nodes, { history: "fork" }),
    ],
    [
      "no node confirms the history",
      "--accept unverified-history",
      () => vi.spyOn(fabricCommandHooks.backup, "blockIn").mockRejectedValue(new Error("no peer responds")),
    ],
    ["the stack has no state", "has no state", ({ resources }) => resources.splice(0)],
  ])("changes nothing if %s", async (_, reason, arrange) => {
    const stack = await lostPeer();
    arrange(stack);
    await stack.expectRefusal(restore, reason);
  });

  test("never gives a Raft orderer an older log", async () => {
    const stack = await stackWithBackup();
    stack.storage.contents.delete("orderer2");
    await stack.expectRefusal(
      "backup restore latest orderer2.example.com",
      "must not return with an older log",
    );
  });

  test.each(["import move", "move peer0", "up --refresh"])(
    "resumes after a failed %s, and deletes no volume again",
    async (effect) => {
      const stack = await lostPeer();
      stack.effects.fail(effect);
      await stack.expectFailure(restore, "not finished");
      await stack.expectSuccess(restore);
      expect(stack.effects.matching(/^delete volumes/)).toEqual([]);
      expect(stack.storage.contents.get("peer0")).toBe("stopped peer0");
    },
  );

  test("excludes other restores until it is abandoned, which deletes its download", async () => {
    const stack = await lostPeer();
    stack.effects.fail("import move");
    await stack.run(restore);
    await stack.expectRefusal(
      "backup restore latest peer1.org1.example.com",
      "restore-service is not finished",
    );
    await stack.expectSuccess(`${restore} --abandon`);
    expect(stack.effects.all).toEqual(["end job peer0", "import state"]);
    expect(stack.storage.staged.size).toBe(0);
  });

  test("cannot be abandoned while its data is partly moved", async () => {
    const stack = await lostPeer();
    stack.effects.fail("move peer0");
    await stack.run(restore);
    await stack.expectRefusal(`${restore} --abandon`, "partly restored data");
  });
});

test("--state never replaces an existing state", async () => {
  const stack = await stackWithBackup();
  await stack.expectRefusal("backup restore latest --state", "the stack has a state");
});
