import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FakeServers } from "../../../test/support/cli/ensemble.js";
import { referenceStack, withCouchdb } from "../../../test/support/topology/stack.js";
import { wavesOf } from "../../topology/health/waves.js";
import { selectServices } from "../selection.js";
import type { ServiceResult } from "./power.js";
import { planRestart, rollingRestart } from "./rolling-restart.js";

let servers: FakeServers;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
  servers = new FakeServers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const waves = (...patterns: string[]) =>
  wavesOf(servers.context.plan, selectServices(servers.context.plan, patterns));

/** Restarts the selected services. Returns the outcome and the services that recovered. */
async function restart(...patterns: string[]) {
  const back: ServiceResult[] = [];
  let ended: string | undefined;
  rollingRestart(waves(...patterns), servers.context, (done) => back.push(done)).then(
    () => {
      ended = "done";
    },
    (error: unknown) => {
      ended = error instanceof Error ? error.message : String(error);
    },
  );
  while (ended === undefined) await vi.advanceTimersByTimeAsync(500);
  return { ended, back: back.map(({ service }) => service) };
}

test("followers are restarted first and the leader last", async () => {
  servers.elect("FLF");
  expect(await restart("role:zookeeper")).toEqual({
    ended: "done",
    back: ["zookeeper1", "zookeeper3", "zookeeper2"],
  });
  expect(servers.told).toEqual(["restart zookeeper1", "restart zookeeper3", "restart zookeeper2"]);
});

test("an unready member is restarted before ready ones", async () => {
  servers.elect("LFs");
  expect((await restart("role:zookeeper")).back).toEqual(["zookeeper3", "zookeeper2", "zookeeper1"]);
});

test("the restart aborts at the first member that does not recover", async () => {
  servers.elect("LFF");
  servers.broken.add("zookeeper2");
  const { ended, back } = await restart("role:zookeeper");
  expect(back).toEqual([]);
  expect(servers.told).toEqual(["restart zookeeper2"]);
  expect(ended).toContain(
    "zookeeper: the rolling update cannot continue after zookeeper2: timed out: no progress for 300 s",
  );
  expect(ended).toContain("then run npx consortium service restart again.");
});

test("a CouchDB is restarted while its peer is stopped", async () => {
  servers = new FakeServers(withCouchdb(referenceStack()));
  const peer = "peer0.org1.example.com";
  const chosen = [`couchdb-${peer}`, peer];
  // These fake servers have no TLS, so waiting for the peer itself times out.
  expect((await restart(...chosen)).back).toEqual([`couchdb-${peer}`]);
  expect(servers.told).toEqual([`stop ${peer}`, `restart couchdb-${peer}`, `start ${peer}`]);
  const { order } = await planRestart(waves(...chosen), servers.context);
  expect(order.map(({ service }) => service)).toEqual(chosen);
  expect(order[0]).toMatchObject({
    reason: `while ${peer} is stopped`,
    backWhen: "/_up responds on port 5984",
  });
});

test("a task runs while the peer is stopped, and the peer starts again even if the task fails", async () => {
  const peer = "peer0.org1.example.com";
  const work = new Map([
    [
      peer,
      async () => {
        servers.told.push("work");
        throw new Error("the work failed");
      },
    ],
  ]);
  const rolled = rollingRestart(waves(peer), servers.context, () => {}, { whileStopped: work });
  // The peer fails its probes here, which the availability check confirms for 20 s.
  await Promise.all([expect(rolled).rejects.toThrow("the work failed"), vi.advanceTimersByTimeAsync(60_000)]);
  expect(servers.told).toEqual([`stop ${peer}`, "work", `start ${peer}`]);
});

test("the restart plan lists the order, the reason for each position and any failed preconditions", async () => {
  servers.elect("LFs");
  const backWhen = "one leader that all others follow";
  expect(await planRestart(waves("role:zookeeper"), servers.context)).toEqual({
    order: [
      {
        service: "zookeeper3",
        server: "zk3",
        quorum: "zookeeper",
        reason:
          "first (not ready): is running but not ready (This ZooKeeper instance is not currently serving requests)",
        backWhen,
      },
      {
        service: "zookeeper2",
        server: "zk2",
        quorum: "zookeeper",
        reason: "healthy, in planned order",
        backWhen,
      },
      { service: "zookeeper1", server: "zk1", quorum: "zookeeper", reason: "last (leader)", backWhen },
    ],
    warnings: [],
    refused: [],
  });
  expect((await planRestart(waves("zookeeper1"), servers.context)).refused).toEqual([
    "zookeeper: zookeeper1 cannot be stopped now: 1 of 3 would be left, a majority is 2; restore first: zookeeper3",
  ]);
  expect(servers.told).toEqual([]);
});
