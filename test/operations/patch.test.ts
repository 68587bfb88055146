import { describe, expect, test, vi } from "vitest";
import * as startChecks from "../../src/actions/fabric/ledger/start-check.js";
import * as singles from "../../src/actions/gates/standalone-service.js";
import { Silences } from "../../src/actions/silences.js";
import type { StackInput } from "../../src/config/schema.js";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import * as prune from "../../src/operations/patch/docker-prune.js";
import * as jobs from "../../src/operations/patch/job.js";
import { blockingUpdate, isRepairing } from "../../src/state/in-progress.js";
import { storedStatus } from "../support/state/stored.js";
import { withFakeJobs } from "./support/jobs.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const { fabric } = stacks.raft;
const members = fabricCommandHooks.members ?? expect.unreachable();

function patchable(input?: StackInput) {
  const stack = new FakeStack(input);
  const failing = withFakeJobs(stack);
  // The fake services have no ports.
  vi.spyOn(singles, "waitUntilServing").mockImplementation(async ({ name }) => {
    if (stack.nodes.get(name).status !== "running") throw new Error(`${name} is not serving`);
  });
  return { stack, failing, acts: () => stack.effects.matching(/^(stop|start|command|reboot) /) };
}

const withFabric = (changes: object): StackInput => ({ ...stacks.raft, fabric: { ...fabric, ...changes } });

describe("patch", { timeout: 120_000 }, () => {
  test("takes the servers in turn, and the leader last", async () => {
    const { stack, acts } = patchable();
    await stack.expectSuccess("network patch o1 o2 p1 --run true --reboot");
    expect(acts()).toEqual([
      ...["stop orderer1", "command on o2", "reboot on o2", "start orderer1"],
      ...["stop peer0", "command on p1", "reboot on p1", "start peer0"],
      ...["stop orderer0", "command on o1", "reboot on o1", "start orderer0"],
    ]);
    expect(stack.journal).toEqual([]);
  });

  test.each([
    { name: "Kafka", input: stacks.kafka, last: ["k1", "zk1"] },
    { name: "FISCO BCOS", input: stacks.fisco, last: [] },
  ])("reboots every server of $name without a warning", async ({ input, last }) => {
    const { stack } = patchable(input);
    const { report } = await stack.run("network patch --reboot --json");
    const servers = stack.plan.servers.map(({ name }) => name);
    expect(report).toMatchObject({ done: true, warnings: [] });
    expect((report.finished as string[]).toSorted()).toEqual(servers.toSorted());
    expect((report.finished as string[]).slice(servers.length - last.length).toSorted()).toEqual(last);
    expect(stack.nodes.down()).toEqual([]);
  });

  test("does not reboot a server that the command has rebooted", async () => {
    const { stack, acts } = patchable();
    await stack.expectSuccess("network patch p1 --run reboot --reboot");
    expect(acts()).toEqual(["stop peer0", "command on p1", "start peer0"]);
  });

  describe("with a chaincode", () => {
    const chaincodes = { mycc: { image: "mycc", version: "1.0", sequence: 1 } };
    const input = withFabric({
      channels: { ...fabric.channels, trade: { organizations: ["Org1"], chaincodes } },
    });

    test("stops the peer first, and starts it last", async () => {
      const { stack, acts } = patchable(input);
      await stack.expectSuccess("network patch p1 --reboot");
      expect(acts()).toEqual([
        "stop peer0",
        "stop mycc-23606-trade-peer0",
        "reboot on p1",
        "start mycc-23606-trade-peer0",
        "start peer0",
      ]);
    });

    test("starts the peer although the chaincode fails", async () => {
      const { stack } = patchable(input);
      stack.nodes.get("mycc-23606-trade-peer0").crashes = true;
      await stack.expectFailure("network patch p1 --reboot", "mycc-23606-trade-peer0");
      expect(stack.nodes.down()).toEqual(["mycc-23606-trade-peer0"]);
    });
  });

  test("leaves a stopped service stopped", async () => {
    const { stack, acts } = patchable();
    stack.nodes.get("peer0").status = "exited";
    await stack.expectSuccess("network patch p1 --reboot");
    expect([acts(), stack.nodes.down()]).toEqual([["reboot on p1"], ["peer0"]]);
  });

  test("takes a server with a broken member first", async () => {
    const { stack } = patchable();
    stack.nodes.get("orderer2").isBroken = true;
    stack.effects.before("start orderer2", () =>
      Object.assign(stack.nodes.get("orderer2"), { isBroken: false }),
    );
    expect((await stack.run("network patch o2 o3 --reboot --json")).report).toMatchObject({
      finished: ["o3", "o2"],
    });
  });

  test.each([
    { server: "o2", down: "orderer2", reason: "1 of 3 would be left" },
    { server: "p1", down: "peer1", reason: "no other peer is up" },
  ])("does not stop $server while $down is down, until the operator accepts the outage", async (row) => {
    const { stack, acts } = patchable();
    stack.nodes.get(row.down).status = "exited";
    const { status, output } = await stack.run(`network patch ${row.server} --reboot`);
    expect([status, acts()]).toEqual([1, []]);
    expect(output).toContain(row.reason);
    await stack.expectSuccess(/npx consortium (service stop \S+ --accept outage)/.exec(output)?.[1] ?? "");
    await stack.expectSuccess(`network patch ${row.server} --reboot`);
    expect(stack.nodes.down()).toEqual([row.down]);
  });

  test("checks each server immediately before it stops", async () => {
    const { stack, acts } = patchable();
    stack.effects.before("start peer0", () =>
      Object.assign(stack.nodes.get("orderer2"), { status: "exited" }),
    );
    await stack.expectFailure("network patch p1 o1 --reboot", "the network cannot spare o1");
    expect(acts()).toEqual(["stop peer0", "reboot on p1", "start peer0"]);
  });

  test.each([
    {
      topology: "a single peer",
      input: withFabric({ organizations: { Org1: { domain: "org1.example.com", peers: { peer0: "p1" } } } }),
      server: "p1",
      warning: "warning: without server:p1, peers-Org1: there is only one member",
    },
    {
      topology: "two of three orderers on a server",
      input: withFabric({
        ordering: { ...fabric.ordering, orderers: { orderer0: "o1", orderer1: "o2", orderer2: "o2" } },
      }),
      server: "o2",
      warning: "warning: without server:o2, orderers: 1 of 3 would be left",
    },
  ])("announces the outage of $topology, and continues", async ({ input, server, warning }) => {
    const { stack } = patchable(input);
    expect(await stack.expectSuccess(`network patch ${server} --reboot --dry-run`)).toContain(warning);
    await stack.expectSuccess(`network patch ${server} --reboot`);
  });

  test("does not cause an unavoidable outage that it has not announced", async () => {
    const orderers = { orderer0: "o1", orderer1: "o2", orderer2: "o2" };
    const { stack, acts } = patchable(withFabric({ ordering: { ...fabric.ordering, orderers } }));
    stack.nodes.get("orderer0").isBroken = true;
    stack.effects.before("start orderer0", () =>
      Object.assign(stack.nodes.get("orderer0"), { isBroken: false }),
    );
    const { output } = await stack.run("network patch o1 o2 --reboot");
    expect(output).toContain("not confirmed: without server:o2");
    expect(acts()).not.toContain("reboot on o2");
    await stack.expectSuccess("network patch o1 o2 --reboot");
  });

  test("stops at a failed command, starts that server's services, and resumes there", async () => {
    const { stack, failing, acts } = patchable();
    failing.add("p1");
    const { report } = await stack.run("network patch o2 p1 p2 --run false --json");
    expect(report).toMatchObject({
      done: false,
      finished: ["o2"],
      failed: "p1: it failed\nIts services run again",
    });
    expect([stack.nodes.down(), acts().at(-1)]).toEqual([[], "start peer0"]);
    failing.clear();
    await stack.expectSuccess(report.next[0]?.replace("npx consortium ", "") ?? "");
    expect(stack.effects.matching(/^command/)).toEqual(["command on p1", "command on p2"]);
  });

  test("with another command, takes all servers again, and the interrupted one first", async () => {
    const { stack } = patchable();
    stack.effects.fail("command on p1");
    await stack.expectFailure("network patch o2 p1 --run one", "cannot command on p1");
    await stack.expectSuccess("network patch o2 p1 --run two");
    expect([stack.effects.matching(/^command/), stack.nodes.down()]).toEqual([
      ["command on p1", "command on o2"],
      [],
    ]);
  });

  test("stops if a member does not catch up, and then only waits for it again", async () => {
    const { stack, acts } = patchable();
    const peer = stack.nodes.get("peer0");
    stack.effects.before("start peer0", () =>
      Object.assign(stack.nodes.get("peer1"), { heights: { trade: 99, audit: 5 } }),
    );
    await stack.expectFailure("network patch p1 o2 --reboot", "peer0.org1.example.com");
    expect(stack.journal).toEqual(["patch:start"]);
    peer.heights.trade = 99;
    await stack.expectSuccess("network patch p1 o2 --reboot");
    expect(acts()).toEqual([]);
  });

  test("stops if a peer is not discovered again", async () => {
    const { stack } = patchable();
    vi.spyOn(members, "watchDiscovery").mockResolvedValue(() => Promise.reject(new Error("not discovered")));
    await stack.expectFailure("network patch p1 p2 --reboot", "not discovered");
    expect(stack.effects.matching(/^reboot/)).toEqual(["reboot on p1"]);
  });

  test("starts no peer that would undo a revocation", async () => {
    const { stack } = patchable();
    const guard = {
      before: () => Promise.reject(new Error("a revoked key could commit")),
      after: async () => {},
    };
    vi.spyOn(members, "guardStart").mockResolvedValue(guard);
    await stack.expectFailure("network patch p1 --reboot", "a revoked key could commit");
    expect(stack.nodes.down()).toEqual(["peer0"]);
  });

  test("names a container that the command has deleted, and protects its volumes until it is back", async () => {
    const { stack } = patchable();
    stack.effects.before("command on p1", () =>
      Object.assign(stack.nodes.get("peer0"), { status: "absent" }),
    );
    await stack.expectFailure(
      "network patch p1 --run prune",
      "p1 has lost the containers of peer0.org1.example.com",
    );
    expect(stack.effects.matching(/^release/)).toEqual([]);
    await stack.expectRefusal("network patch p1 --run prune-again", "would delete its data");
    stack.nodes.get("peer0").status = "running";
    await stack.expectSuccess("network patch p1 --run prune");
    expect(stack.effects.matching(/^release/)).toEqual(["release volumes on p1"]);
  });

  test("holds the volumes from before the first stop until the command has ended", async () => {
    const { stack } = patchable();
    await stack.expectSuccess("network patch p1 --run cleanup.sh");
    expect(stack.effects.matching(/^(\w+ volumes|stop peer|start peer|command)/)).toEqual([
      "hold volumes on p1",
      "stop peer0",
      "command on p1",
      "release volumes on p1",
      "start peer0",
    ]);
  });

  test("holds the volumes of a service that was already stopped, and names its deleted container", async () => {
    const { stack } = patchable();
    const peer = Object.assign(stack.nodes.get("peer0"), { status: "exited" });
    stack.effects.before("command on p1", () => Object.assign(peer, { status: "absent" }));
    await stack.expectFailure("network patch p1 --run cleanup.sh", "p1 has lost the containers of peer0");
    expect(vi.mocked(prune.holdVolumes).mock.lastCall?.[1]).toMatchObject([
      { name: "peer0.org1.example.com" },
    ]);
    expect(stack.effects.matching(/^release/)).toEqual([]);
  });

  test("that waits for another operator is not to be given up", async () => {
    const { stack } = patchable();
    stack.isLeased = true;
    const { output } = await stack.run("network patch --reboot");
    expect([output.includes("ann@laptop"), output.includes("--abandon")]).toEqual([true, false]);
  });

  test.each(["network patch --abandon", "network patch o2 --reboot"])(
    "after an interruption, %s releases the volumes only when the command has ended",
    async (line) => {
      const { stack } = patchable();
      stack.effects.fail("command on p1");
      await stack.expectFailure("network patch p1 --run cleanup.sh", "cannot command on p1");
      vi.mocked(jobs.isJobRunning).mockResolvedValueOnce(true);
      await stack.expectRefusal(line, "p1: the command of the unfinished patch is still running");
      await stack.expectSuccess(line);
      expect([stack.effects.matching(/^\w+ volumes on p1/), stack.journal]).toEqual([
        ["release volumes on p1"],
        [],
      ]);
    },
  );

  test("silences each server from before its first stop until it is in sync", async () => {
    const { stack } = patchable({ ...stacks.raft, monitoring: { server: "p2", externalPrometheus: true } });
    const silence = (effect: string) => async () => stack.effects.record(effect);
    vi.spyOn(Silences.prototype, "addServer").mockImplementation((name) => silence(`silence ${name}`)());
    vi.spyOn(Silences.prototype, "endServer").mockImplementation(silence("silence ends"));
    expect(await stack.expectSuccess("network patch p2 --reboot")).toContain(
      "no alerts are sent while it is down",
    );
    expect(stack.effects.matching(/^(silence|stop|start|reboot)/).slice(0, 6)).toEqual([
      ...["silence p2", "stop peer1", "reboot on p2"],
      ...["silence p2", "start peer1", "silence ends"],
    ]);
  });

  test("that is unfinished blocks no update, and can be given up while its server is lost", async () => {
    const { stack } = patchable();
    stack.effects.fail("reboot on p1");
    await stack.expectFailure("network patch --reboot", "cannot reboot on p1");
    const status = storedStatus(stack.resources);
    expect([stack.journal, blockingUpdate(status.journal, []), isRepairing(status)]).toEqual([
      ["patch:patch"],
      [],
      false,
    ]);
    stack.nodes.get("peer0").isUnreachable = true;
    await stack.expectRefusal(
      "network patch --reboot",
      "run: npx consortium network patch --abandon --stack dev",
    );
    await stack.expectSuccess("network patch --abandon");
    expect(stack.journal).toEqual([]);
  });

  test.each<[string, string, string, (stack: FakeStack) => unknown]>([
    ["it has nothing to do", "network patch", "pass --run COMMAND, --reboot or both", () => {}],
    ["the command is empty", "network patch --run=", "--run is empty", () => {}],
    ["the command prunes", "network patch --run=docker\tsystem\tprune", "add --filter", () => {}],
    [
      "a server is unknown",
      "network patch p9 --reboot",
      "no services on a server p9; use o1, o2, o3, p1, p2",
      () => {},
    ],
    [
      "a server is unreachable",
      "network patch --reboot",
      "To patch only the other servers, name them",
      ({ nodes }) => Object.assign(nodes.get("peer1"), { isUnreachable: true }),
    ],
    [
      "a server cannot run the job",
      "network patch --reboot",
      "sudo: a password is required",
      () => vi.mocked(jobs.jobObstacles).mockResolvedValue(["sudo: a password is required"]),
    ],
    [
      "a certificate has expired",
      "network patch --reboot",
      "would not start again",
      ({ nodes }) => Object.assign(nodes.get("orderer1"), { faults: { expired: "2020-01-01T00:00:00Z" } }),
    ],
    [
      "a ledger is damaged",
      "network patch --reboot",
      "its ledger is damaged",
      () => vi.spyOn(startChecks, "checkStart").mockRejectedValue(new Error("its ledger is damaged")),
    ],
    [
      "a peer would not recover",
      "network patch --reboot",
      "a revocation is pending",
      () => vi.spyOn(members, "restartObstacle").mockReturnValue("a revocation is pending"),
    ],
  ])("is refused if %s", async (_, line, reason, arrange) => {
    const { stack } = patchable();
    arrange(stack);
    await stack.expectRefusal(line, reason);
  });
});
