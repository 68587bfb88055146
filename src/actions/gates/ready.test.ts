import { describe, expect, onTestFinished, test, vi } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import { brokerRules } from "../../topology/fabric/health/quorums/brokers.js";
import { raftRules } from "../../topology/fabric/health/quorums/raft.js";
import { zookeeperRules } from "../../topology/fabric/health/quorums/zookeeper.js";
import { changingMembers } from "../../topology/health/quorum/rollout.js";
import type { Health } from "../../topology/health/quorum/rules.js";
import type { BootstrapMarker, StoredQuorumState } from "../records/bootstrap-marker.js";
import * as storedState from "../records/stored-state.js";
import { ready, refuseConcurrentChanges, refuseDataLoss, requireAppendOnlyMembers } from "./ready.js";

const markerFor = (...names: string[]): BootstrapMarker => ({
  network: "3f9a",
  since: "2026-01-02T03:04:05.000Z",
  members: Object.fromEntries(
    names.map((name) => [name, { server: name.replace("kafka", "k"), volumes: [] }]),
  ),
});

/** Returns the stored state of the three servers: the bootstrap marker and the state of each data volume. */
function kept(
  stamp: BootstrapMarker,
  volumes: Record<string, "absent" | "empty" | "data">,
  accepted: string[] = [],
) {
  const servers = Object.entries(volumes).map(([id, state]): [string, StoredQuorumState] => [
    `k${id}`,
    { stamp, volumes: { [`prod-kafka${id}-data`]: state }, accepted },
  ]);
  return { kept: new Map(servers), unreachable: new Map() };
}

const rules = { refill: "it copies its partitions." };

const all = markerFor("kafka1", "kafka2", "kafka3");

describe("data loss in a bootstrapped quorum", () => {
  test("is not reported while all volumes hold data", () => {
    expect(() => refuseDataLoss(quorum, kept(all, { 1: "data", 2: "data", 3: "data" }), rules)).not.toThrow();
  });

  test.each(["empty", "absent"] as const)("is reported with a remedy when a volume is %s", (state) => {
    const refuse = () => refuseDataLoss(quorum, kept(all, { 1: "data", 2: state, 3: "data" }), rules);
    expect(refuse).toThrow("kafka2 on k2: no data in prod-kafka2-data");
    expect(refuse).toThrow("To accept the data loss, run: npx consortium recover node kafka2 --stack prod");
    expect(refuse).not.toThrow("kafka1");
  });

  test("is tolerated only for the member whose loss the operator has accepted", () => {
    expect(() =>
      refuseDataLoss(quorum, kept(all, { 1: "data", 2: "empty", 3: "data" }, ["kafka2"]), rules),
    ).not.toThrow();
    expect(() =>
      refuseDataLoss(quorum, kept(all, { 1: "empty", 2: "empty", 3: "data" }, ["kafka2"]), rules),
    ).toThrow("kafka1 on k1");
  });

  test("is not checked for a member that joined after bootstrap", () => {
    const stamp = markerFor("kafka1", "kafka2");
    expect(() =>
      refuseDataLoss(quorum, kept(stamp, { 1: "data", 2: "data", 3: "empty" }), rules),
    ).not.toThrow();
  });

  test("is detected on a reinstalled server through the bootstrap markers on the other servers", () => {
    const found = kept(all, { 1: "data", 2: "data" });
    found.kept.set("k3", { volumes: { "prod-kafka3-data": "empty" }, accepted: [] });
    expect(() => refuseDataLoss(quorum, found, rules)).toThrow("kafka3 on k3");
  });
});

describe("a member that the quorum must readmit", () => {
  const letIn = { refill: "it gets new keys.", afterLoss: "rejoin" } as const;

  test("may start empty only while a majority has its data, even if further losses are accepted", () => {
    const everyone = ["kafka1", "kafka2", "kafka3"];
    const refuse = (volumes: Record<string, "absent" | "data">) => () =>
      refuseDataLoss(quorum, kept(all, volumes, everyone), letIn);
    expect(refuse({ 1: "data", 2: "absent", 3: "data" })).not.toThrow();
    expect(refuse({ 1: "absent", 2: "absent", 3: "data" })).toThrow("Only 1 of 3 members have their data");
  });

  test("cannot be rebuilt from a member that is still joining", () => {
    const found = kept(markerFor("kafka2", "kafka3"), { 1: "empty", 2: "absent", 3: "data" }, ["kafka2"]);
    expect(() => refuseDataLoss(quorum, found, raftRules)).toThrow(/Only 1 of 2 members.*--from kafka3/s);
  });

  test("is not recommended for a restore, because a backup lacks the latest acknowledged writes", () => {
    const refuse = () => refuseDataLoss(quorum, kept(all, { 1: "data", 2: "absent", 3: "data" }), letIn);
    expect(refuse).toThrow("start the member with an empty volume: it gets new keys.");
    expect(refuse).not.toThrow("backup");
  });

  test("must be the only member that changes in an update", () => {
    expect(() => refuseConcurrentChanges([], ["kafka1", "kafka2"])).not.toThrow();
    expect(() => refuseConcurrentChanges(["kafka2"], ["kafka2"])).not.toThrow();
    expect(() => refuseConcurrentChanges(["kafka2"], ["kafka1", "kafka2"])).toThrow(
      "no other member may change. This update would also change kafka1.",
    );
  });
});

test.each([
  { rules: brokerRules, next: "npx consortium recover node kafka2 --stack prod" },
  { rules: raftRules, next: "npx consortium recover quorum --from kafka3 --stack prod" },
  { rules: zookeeperRules, next: "see docs/guides/recovery.md" },
])("when most $rules.members lose their data, the remedy is $next, not a backup", ({ rules, next }) => {
  const refuse = () => refuseDataLoss(quorum, kept(all, { 1: "absent", 2: "absent", 3: "data" }), rules);
  expect(refuse).toThrow(next);
  expect(refuse).not.toThrow("restore it into the volume");
});

test("accepting a loss has no effect in a quorum whose members must never start empty", () => {
  const never = { refill: "Take it out.", afterLoss: "never starts empty" } as const;
  expect(() =>
    refuseDataLoss(quorum, kept(all, { 1: "data", 2: "empty", 3: "data" }, ["kafka2"]), never),
  ).toThrow("If the data is lost: Take it out.");
});

test("a member changes if its container is absent or has a different spec", () => {
  const health: Health = {
    rules: brokerRules,
    members: {
      kafka1: { container: { status: "running", restarts: 0, spec: "spec1" } },
      kafka2: { container: { status: "running", restarts: 0, spec: "older" } },
      kafka3: { container: { status: "absent", restarts: 0 } },
    },
  };
  expect(changingMembers(quorum, health)).toEqual(["kafka2", "kafka3"]);
});

test.each([
  { had: ["kafka1", "kafka2", "kafka3"], refused: false },
  { had: ["kafka1", "kafka2"], refused: false },
  { had: ["kafka1", "kafka3"], refused: true },
  { had: ["kafka1", "kafka2", "kafka3", "kafka4"], refused: true },
])("changing the brokers from $had to kafka1-kafka3 results in refused=$refused", ({ had, refused }) => {
  const check = () => requireAppendOnlyMembers(quorum, kept(markerFor(...had), { 1: "data" }));
  if (refused) expect(check).toThrow("give each new member a higher id");
  else expect(check).not.toThrow();
});

test("an update stops at a member that has lost its data", async () => {
  const found = kept(all, { 1: "data", 2: "absent", 3: "data" });
  const read = vi.spyOn(storedState, "readStoredState").mockResolvedValue(found);
  onTestFinished(() => read.mockRestore());
  await expect(ready.run({ quorum } as Parameters<typeof ready.run>[0], {})).rejects.toThrow(
    "npx consortium recover node kafka2",
  );
});
