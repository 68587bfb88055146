import { afterEach, expect, test, vi } from "vitest";
import * as runtimes from "../../../runtime/create-runtime.js";
import * as polling from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { lacksCrlsCommand, ledgersCommand } from "../../../topology/fabric/plan/peer-start.js";
import * as availability from "../../gates/availability.js";
import * as waits from "../../gates/wait-for-quorum.js";
import * as leases from "../../records/lease.js";
import { OrganizationClient } from "../organization-client.js";
import { type JoiningPeer, lateJoin } from "./late-join.js";

afterEach(() => vi.restoreAllMocks());

interface FakePeer {
  readonly ledgers: string[];
  readonly isUnreachable?: true;
  readonly refusesJoin?: true;
  readonly reachesNoOrderer?: true;
}

/** Every peer belongs to the channels `revoked`, which has a CRL after block 0, and `clean`. */
function network(peers: Readonly<Record<string, FakePeer>>, outages: string[] = []) {
  const effects: string[] = [];
  const handleOf = (name: string, peer: FakePeer) => {
    const staged: string[] = [];
    return {
      state: async () => ({ status: "running" }),
      async run(words: string[]) {
        const [, , script, , channel = "", file] = words;
        if (script === ledgersCommand()[2]) return { code: 0, stdout: peer.ledgers.join("\n") };
        if (file === "block") staged.push(channel);
        if (script !== lacksCrlsCommand(channel)[2]) return { code: 0, stdout: "" };
        if (peer.reachesNoOrderer) return { code: 1, stderr: "o0:7050: connection refused" };
        return { code: 0, stdout: channel === "revoked" ? "lacks\n" : "" };
      },
      async perform(action: string) {
        effects.push(`${action} ${name} with ${staged}`);
        if (!peer.refusesJoin) peer.ledgers.push(...staged);
      },
    };
  };
  const handles = new Map(Object.entries(peers).map(([name, peer]) => [name, handleOf(name, peer)]));
  const runtime = {
    to: async ({ name }: JoiningPeer) =>
      peers[name]?.isUnreachable ? Promise.reject(new Error("no route to host")) : handles.get(name),
  } as unknown as Runtime;
  vi.spyOn(runtimes, "withRuntime").mockImplementation((work) => work(runtime, undefined as never));
  vi.spyOn(OrganizationClient, "use").mockResolvedValue(Buffer.from("block 0"));
  vi.spyOn(leases, "withLease").mockImplementation((_lease, _connections, _after, work) => {
    effects.push("lease");
    return work();
  });
  vi.spyOn(waits, "waitForQuorum").mockImplementation(async ({ goal }) => void effects.push(goal));
  vi.spyOn(availability, "waitUntilDispensable").mockImplementation(async (_channels, name) => {
    effects.push(`check ${name}`);
    return outages;
  });
  const adminContext = { organization: { name: "Org1" }, orderers: { nodes: [], tlsCaCertificate: "" } };
  const joining = Object.keys(peers).map((name) => ({
    name,
    quorum: { name: "peers-Org1", stack: "prod", network: "3f9a", members: [] },
    joins: ["clean", "revoked"].map((channel) => ({ channel, adminContext })),
  })) as unknown as JoiningPeer[];
  const run = ({ skipsUnreachable = false, accepted = [] } = {}) =>
    lateJoin.run(
      { peers: joining, deployed: { channels: [], quorums: [] }, skipsUnreachable },
      {},
      undefined,
      () => accepted,
    );
  return { effects, run };
}

test("empty peers restart together, and then each serving peer after an availability check", async () => {
  const { effects, run } = network({
    serving0: { ledgers: ["clean"] },
    serving1: { ledgers: ["clean"] },
    empty0: { ledgers: [] },
    empty1: { ledgers: [] },
    joined: { ledgers: ["revoked"] },
  });
  await run();
  expect(effects).toEqual([
    ...["lease", "restart empty0 with revoked", "restart empty1 with revoked"],
    ...["empty0 has the revocations", "empty1 has the revocations"],
    ...["check serving0", "lease", "restart serving0 with revoked", "serving0 has the revocations"],
    ...["check serving1", "lease", "restart serving1 with revoked", "serving1 has the revocations"],
  ]);
});

test("a peer that a channel needs restarts only if the outage is accepted", async () => {
  const { effects, run } = network({ only: { ledgers: ["clean"] } }, ["clean is unavailable"]);
  await expect(run()).rejects.toThrow(
    /only has not joined revoked.*clean is unavailable.*CONSORTIUM_ACCEPT=prod:outage.*CONSORTIUM_ACCEPT=prod:revoked-keys/s,
  );
  expect(effects).toEqual(["check only"]);
  await run({ accepted: ["outage"] });
  expect(effects).toContain("restart only with revoked");
});

test("a peer that reaches no orderer is not restarted", async () => {
  const { effects, run } = network({ p0: { ledgers: [], reachesNoOrderer: true } });
  vi.spyOn(polling.Deadline.prototype, "left", "get").mockReturnValue(0);
  await expect(run()).rejects.toThrow(/p0 has not joined clean.*connection refused/);
  expect(effects).toEqual([]);
});

test("a join that the restart has not made fails, so that the peer does not join while it serves", async () => {
  const { run } = network({ p0: { ledgers: [], refusesJoin: true } });
  await expect(run()).rejects.toThrow("p0 has not joined revoked. Its log has the cause");
});

test("only a recovery skips an unreachable peer", async () => {
  const { effects, run } = network({ p0: { ledgers: [] }, p1: { ledgers: [], isUnreachable: true } });
  await expect(run()).rejects.toThrow("no route to host");
  await run({ skipsUnreachable: true });
  expect(effects).toEqual(["lease", "restart p0 with revoked", "p0 has the revocations"]);
});
