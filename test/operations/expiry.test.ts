import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { createServer } from "node:tls";
import { describe, expect, onTestFinished, test } from "vitest";
import { observeMembers } from "../../src/actions/gates/observe-members.js";
import { loadQuorumProbe } from "../../src/actions/probes.js";
import { decideRebuild } from "../../src/operations/recovery/rebuild-decision.js";
import type { ServiceHandle } from "../../src/runtime/runtime.js";
import { raftRules } from "../../src/topology/fabric/health/quorums/raft.js";
import { sealerRules } from "../../src/topology/fisco/health/quorum/sealer.js";
import { isUp } from "../../src/topology/health/quorum/health.js";
import { notInSync, rolloutBlockers } from "../../src/topology/health/quorum/in-sync.js";
import { mayRestart } from "../../src/topology/health/quorum/may-restart.js";
import { mayRollOut, rolloutOrder } from "../../src/topology/health/quorum/rollout.js";
import type { Health, MemberProbeResult } from "../../src/topology/health/quorum/rules.js";
import { quorum } from "../support/actions/gate-quorum.js";
import { testCa } from "../support/test-ca.js";
import {
  brokers,
  ensemble,
  gossiping,
  ledgers,
  quorumOf,
  running,
  sealers,
} from "../support/topology/quorums.js";

const ca = await testCa();
const expired = { expired: "2026-01-01T00:00:00.000Z" };
const crashLoop = { container: { status: "restarting", restarts: 9 } };

function withMember(health: Health, name: string, change: Partial<MemberProbeResult>): Health {
  return {
    ...health,
    members: { ...health.members, [name]: { container: running, ...health.members[name], ...change } },
  };
}

describe.each(["zookeeper", "kafka", "orderer", "etcdraft", "BFT", "peer", sealerRules.kind])(
  "%s",
  (kind) => {
    test.each([
      { hours: 0, up: false },
      { hours: 1, up: true },
    ])(
      "isUp returns $up for serving members whose certificates expire in $hours hours",
      async ({ hours, up }) => {
        const { certificate, key } = await ca.issue("node.example.com", hours);
        const server = createServer({ cert: certificate, key }).listen(0, "127.0.0.1");
        onTestFinished(() => void server.close());
        await once(server, "listening");
        const service = {
          state: async () => ({ ...running, spec: `${kind}${hours}` }),
          dial: async () => connect((server.address() as AddressInfo).port, "127.0.0.1"),
          run: async () => ({ code: 0, stdout: certificate, stderr: "" }),
        } as unknown as ServiceHandle;
        const probe = await loadQuorumProbe(kind);
        const serving = {
          ...probe,
          query: async () => probe.silent,
          rules: { ...probe.rules, serves: () => true },
        };
        const members = quorum.members.slice(0, 2).map((member) => ({ ...member, authority: kind }));
        expect(
          isUp({ name: "kafka1" }, await observeMembers(serving, members, { to: async () => service })),
        ).toBe(up);
      },
    );
  },
);

test.each([
  {
    next: "has expired, as have the others",
    health: withMember(withMember(ensemble("sFL"), "2", expired), "3", expired),
    goesOn: true,
  },
  {
    next: "alone has expired, and its vote keeps the quorum",
    health: withMember(ensemble("sFL"), "2", expired),
    goesOn: false,
  },
  { next: "is in a crash loop", health: withMember(ensemble("sss"), "2", crashLoop), goesOn: true },
  { next: "is only electing", health: ensemble("sss"), goesOn: false },
  { next: "is unreachable", health: ensemble("s?s"), goesOn: false },
  {
    next: "is healthy, and a later one has expired",
    health: withMember(ensemble("sFL"), "3", expired),
    goesOn: false,
  },
  {
    next: "has expired, but the new container crashes",
    health: withMember(withMember(ensemble("sFL"), "2", expired), "1", crashLoop),
    goesOn: false,
  },
])(
  "if a replaced member is not in sync and the next member $next, the rolling update may continue: $goesOn",
  ({ health, goesOn }) => {
    expect(rolloutBlockers(quorumOf(3), "1", health, { target: {}, after: ["2", "3"] }).length === 0).toBe(
      goesOn,
    );
  },
);

test.each([
  { kind: "ZooKeeper", size: 3, all: ensemble("FFL") },
  { kind: "Kafka", size: 4, all: brokers(4, "1234", "ch: 123/13") },
  { kind: "peers", size: 2, all: ledgers("peer", { ch: 5 }, { ch: 5 }) },
  { kind: "FISCO BCOS", size: 4, all: sealers("mmmm") },
])(
  "no healthy $kind member stops before the member with an expired certificate is renewed",
  ({ size, all }) => {
    const members = quorumOf(size, 2);
    const health = withMember(all, "2", expired);
    expect(mayRestart(members, health, ["1"]).ok).toBe(false);
    expect(rolloutOrder(members, health, [])?.[0]).toBe("2");
    expect(mayRollOut(members, health, { changing: ["1", "2"], joining: [] }).ok).toBe(true);
  },
);

test.each([
  { spec: "old", inSync: true },
  { spec: "new", inSync: false },
])(
  "a peer that does not gossip with a revoked peer, which runs its $spec container, counts as in sync: $inSync",
  ({ spec, inSync }) => {
    const members = [{ name: "1" }, { name: "2", rekeyed: true as const, spec: "new" }];
    const health = withMember(gossiping(1, 2), "2", { container: { ...running, spec } });
    expect(notInSync({ members }, "1", health, {}).length === 0).toBe(inSync);
  },
);

test.each([
  { rules: raftRules, data: "gone", allowed: true },
  { rules: raftRules, data: "there", allowed: false },
  { rules: ensemble("").rules, data: "gone", allowed: false },
] as const)(
  "while the other members' certificates are expired, a $rules.kind member with data=$data may be replaced: $allowed",
  ({ rules, data, allowed }) => {
    const health = withMember(withMember({ ...ensemble("sxs"), rules }, "1", expired), "3", crashLoop);
    const { refused } = decideRebuild({
      name: "2",
      quorum: quorumOf(3),
      health,
      data,
      accepted: false,
      withData: true,
    });
    expect(refused.length === 0).toBe(allowed);
  },
);

test("a member with an expired certificate does not stop while the quorum needs its vote", () => {
  expect(mayRestart(quorumOf(3), withMember(ensemble("xFL"), "2", expired), ["2"]).ok).toBe(false);
});
