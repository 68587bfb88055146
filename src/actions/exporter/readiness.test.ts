import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { tryRun } from "../../runtime/process.js";
import { raftRules } from "../../topology/fabric/health/quorums/raft.js";
import { startupScript } from "../../topology/plan/kubernetes/startup-probe.js";
import { serveReadiness } from "./readiness.js";

const orderer = (height: number, view: object = {}) => ({
  serves: true,
  heights: { trade: height },
  consents: { trade: { leads: false, hasSeenLeader: true, active: 3, size: 3, ...view } },
});
const down = { serves: false, heights: {} };
const leader = (height: number, active = 3) => orderer(height, { leads: true, active });

/** @param rounds the responses of `a`, `b` and `c` to each observation. The last one repeats */
async function exporterOf(rounds: readonly object[][], handshake = async () => X509Certificate.prototype) {
  const names = ["a", "b", "c"];
  let queries = 0;
  const query = vi.fn(
    async (_service, { name }) => (rounds[Math.floor(queries++ / 3)] ?? rounds.at(-1))?.[names.indexOf(name)],
  );
  const reachable = {
    quorum: { members: names.map((name) => ({ name })) },
    probe: { rules: { ...raftRules, reconnectMs: 50 }, query, certificate: handshake },
    members: names.map((name) => ({ service: {}, member: { name } })),
  };
  const server = await serveReadiness({ host: "127.0.0.1", port: 0 }, [reachable as never]);
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const probe = async (name: string) => {
    const { code, stdout } = await tryRun(["sh", "-c", startupScript, "sh", "127.0.0.1", `${port}`, name]);
    return `${code} ${stdout.trim()}`;
  };
  return { server, port, query, probe };
}

test.each([
  ["has the others' blocks", [[orderer(9), leader(9), orderer(9)]], "0 in sync"],
  ["lacks blocks", [[orderer(4), leader(9), orderer(9)]], "1 a: channel trade: height 4 of 9"],
  [
    "follows a growing ledger one block behind",
    [
      [orderer(8), leader(9), orderer(9)],
      [orderer(9), leader(10), orderer(10)],
    ],
    "0 in sync",
  ],
  [
    "has equal heights, but has not heard from the leader",
    [[orderer(9, { hasSeenLeader: false }), leader(9), orderer(9)]],
    "1 a: channel trade: it has not heard from the leader since it started",
  ],
  ["has caught up while another is down", [[orderer(9), leader(9, 2), down]], "0 in sync"],
  ["is alone", [[orderer(9, { active: 0 }), down, down]], "1 a: channel trade has no leader"],
])("the startup probe of a member that %s", async (_, rounds, expected) => {
  expect(await (await exporterOf(rounds)).probe("a")).toBe(expected);
});

test("a member that serves metrics before it has opened its ledgers is not in sync", async () => {
  const starting = [[{ serves: true, heights: {} }, leader(9, 2), orderer(9)]];
  const { probe } = await exporterOf(starting, () => Promise.reject(new Error("no TLS handshake")));
  expect(await probe("a")).toBe("1 no TLS handshake");
});

test("the probe fails for an unknown member, and without an exporter", async () => {
  const { probe, server } = await exporterOf([]);
  expect(await probe("d")).toMatch(/^1 .*Run pulumi up$/);
  await once(server.close(), "close");
  expect(await probe("a")).toBe("1 the exporter does not respond");
});

test("clients that close their half get one shared evaluation, and a long request gets none", async () => {
  const { port, query } = await exporterOf([[orderer(9), leader(9), orderer(9)]]);
  const send = (request: string) => text(connect(port, "127.0.0.1").end(request)).catch(() => "");
  const answers = await Promise.all(["a\n", "a\n", `${"a".repeat(300)}\n`].map(send));
  expect(answers).toEqual(["in sync\n", "in sync\n", ""]);
  expect(query).toHaveBeenCalledTimes(6);
});
