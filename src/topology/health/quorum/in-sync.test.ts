import { describe, expect, test } from "vitest";
import {
  brokers,
  ensemble,
  gossiping,
  ledgers,
  quorumOf,
  sealers,
} from "../../../../test/support/topology/quorums.js";
import type { KafkaResponse } from "../../fabric/health/quorums/brokers.js";
import { heightsOfOthers } from "./heights.js";
import { notInSync, plannedAfter, rolloutBlockers, unmetQuorumConditions } from "./in-sync.js";
import { rolloutOrder } from "./rollout.js";
import type { Health, UnmetCondition } from "./rules.js";

/** Returns the unmet conditions after updating one of three members in the planned order. */
function blockersAfter(member: string, now: string): readonly UnmetCondition[] {
  const quorum = quorumOf(3);
  return rolloutBlockers(quorum, member, ensemble(now), { target: {}, after: plannedAfter(quorum, member) });
}

/** Returns `yes`, or the first unmet condition with its member. */
function format(unmet: readonly UnmetCondition[]): string {
  const [first] = unmet;
  return first ? `${first.member}: ${first.condition}` : "yes";
}

describe("a ZooKeeper server is in sync if there is exactly one leader, and the server is that leader or follows it", () => {
  test.each([
    { now: "LFF", message: "yes" },
    { now: "FLF", message: "yes" },
    { now: "FLx", message: "yes" },
    { now: "FFs", message: "1: 0 leaders (1 follower, 2 follower)" },
    { now: "LLF", message: "1: 2 leaders (1 leader, 2 leader, 3 follower)" },
    { now: "sLF", message: "1: is running but not ready (connection refused)" },
    { now: "xLF", message: "1: its container is absent" },
    { now: "SLF", message: "1: is standalone, not a follower (1 standalone, 2 leader, 3 follower)" },
    { now: "S", message: "yes" },
  ])("in state $now, the sync check of member 1 returns: $message", ({ now, message }) => {
    expect(format(notInSync(quorumOf(now.length), "1", ensemble(now), {}))).toBe(message);
  });

  test("a server is not in sync until the leader counts it as a synced follower", () => {
    expect(format(notInSync(quorumOf(3), "1", ensemble("FLF", 1), {}))).toBe(
      "2: is the leader, but only 1 of 2 followers are synced",
    );
    expect(format(notInSync(quorumOf(3), "1", ensemble("FLF", 2), {}))).toBe("yes");
  });
});

describe("a sealer is in sync if it has reached the other sealers' height, is connected to them, and consensus progresses", () => {
  test.each([
    { now: "mmmm", target: 5, message: "yes" },
    { now: "mmmm", target: 6, message: "1: group 1: height 5 of 6" },
    { now: "ammm", target: 5, message: "1: is not connected to 2, 3, 4" },
    { now: "immm", target: 5, message: "1: does not take part in consensus: height and view are stalled" },
    { now: "smmm", target: 5, message: "1: is running but not ready (connection refused)" },
    { now: "xmmm", target: 5, message: "1: its container is absent" },
    { now: "mmmx", target: 5, message: "yes" },
    { now: "iixx", target: 5, message: "yes" },
  ])(
    "in state $now with target height $target, the sync check of sealer 1 returns: $message",
    ({ now, target, message }) => {
      expect(format(notInSync(quorumOf(now.length), "1", sealers(now), { "group 1": target }))).toBe(message);
    },
  );

  test.each([
    { now: "mmmm", message: "yes" },
    { now: "mmma", message: "1: is not connected to 4" },
    { now: "iiii", message: "1: does not take part in consensus: height and view are stalled" },
    { now: "mmmx", message: "4: its container is absent" },
  ])("in state $now, the bootstrap check returns: $message", ({ now, message }) => {
    expect(format(unmetQuorumConditions(quorumOf(now.length), sealers(now)))).toBe(message);
  });
});

describe("a broker is in sync when it is registered and all replicas on live brokers are in sync", () => {
  test.each([
    { up: "1234", copies: ["ch: 123/123"], message: "yes" },
    { up: "1234", copies: [], message: "yes" },
    { up: "234", copies: [], message: "1: its container is absent" },
    {
      up: "1234",
      copies: ["ch: 123/23"],
      message: "1: is not in sync for ch-0 (in sync: 2, 3, replicas: 1, 2, 3)",
    },
    {
      up: "1234",
      copies: ["ch: 124/124", "sys: 234/24"],
      message: "3: is not in sync for sys-0 (in sync: 2, 4, replicas: 2, 3, 4)",
    },
    { up: "123", copies: ["ch: 124/12"], message: "yes" },
  ])(
    "with brokers $up up and replicas $copies, the sync check of broker 1 returns: $message",
    ({ up, copies, message }) => {
      expect(format(notInSync(quorumOf(4, 2), "1", brokers(4, up, ...copies), {}))).toBe(message);
    },
  );

  test("a broker is not in sync until every other broker lists it", () => {
    const all = brokers(2, "12");
    const without = brokers(2, "2");
    const second = without.members["2"];
    if (!second) throw new Error("no second broker");
    const health: Health = { ...all, members: { ...all.members, 2: second } };
    expect(format(notInSync(quorumOf(2), "1", health, {}))).toBe(
      "1: broker 1 is not registered in the view of 2",
    );
  });
});

describe("orderers and peers are in sync once they reach the other members' earlier heights", () => {
  test.each([
    { kind: "orderer" as const, own: { sys: 3, ch: 9 }, message: "yes" },
    { kind: "orderer" as const, own: { sys: 3, ch: 10 }, message: "yes" },
    { kind: "orderer" as const, own: { sys: 3, ch: 8 }, message: "1: channel ch: height 8 of 9" },
    { kind: "orderer" as const, own: { sys: 3 }, message: "1: channel ch: height 0 of 9" },
    {
      kind: "orderer" as const,
      own: "starting" as const,
      message: "1: is running but has not posted to Kafka yet for ch",
    },
    { kind: "orderer" as const, own: undefined, message: "1: its container is absent" },
    { kind: "peer" as const, own: { ch: 8 }, message: "1: channel ch: height 8 of 9" },
    { kind: "peer" as const, own: { ch: 9 }, message: "yes" },
    { kind: "peer" as const, own: {}, message: "yes" },
  ])(
    "with target heights sys=3 and ch=9, the sync check of the $kind at $own returns: $message",
    ({ kind, own, message }) => {
      expect(format(notInSync(quorumOf(2), "1", ledgers(kind, own, {}), { sys: 3, ch: 9 }))).toBe(message);
    },
  );

  test("the target is the greatest height among the other members", () => {
    const health = ledgers("orderer", { ch: 99 }, { ch: 7, sys: 2 }, { ch: 9 });
    expect(heightsOfOthers(health, "1")).toEqual({ ch: 9, sys: 2 });
  });
});

describe("a peer is in sync when it has discovered as many peers through gossip as another member has", () => {
  test.each<{ known: (number | undefined)[]; message: string }>([
    { known: [2, 2], message: "yes" },
    { known: [3, 2], message: "yes" },
    { known: [1, 2], message: "1: channel ch: gossip sees 1 of 2 other peers" },
    { known: [undefined, 2], message: "1: channel ch: gossip sees 0 of 2 other peers" },
    { known: [0, undefined], message: "yes" },
    { known: [0], message: "yes" },
  ])(
    "with discovered peer counts $known, the sync check of peer 1 returns: $message",
    ({ known, message }) => {
      expect(format(notInSync(quorumOf(known.length), "1", gossiping(...known), {}))).toBe(message);
    },
  );
});

test("a replica that is catching up reports its progress to the gate", () => {
  const observed = brokers(3, "123", "ch: 123/12");
  const third = observed.members["3"];
  if (!third?.view) throw new Error("no third broker");
  const health: Health<KafkaResponse> = {
    ...observed,
    members: { ...observed.members, 3: { ...third, view: { ...third.view, copied: { "ch-0": 4096 } } } },
  };
  expect(format(notInSync(quorumOf(3, 2), "3", health, {}))).toBe(
    "3: is not in sync for ch-0 (in sync: 1, 2, replicas: 1, 2, 3), 4096 bytes copied",
  );
});

describe("the gate that follows an updated member does not run the next member's quorum check", () => {
  test.each([
    { now: "LFF", member: "1", message: "yes" },
    {
      now: "LFx",
      member: "1",
      message: "yes",
    },
    { now: "LFx", member: "2", message: "yes" },
    { now: "xLF", member: "3", message: "yes" },
  ])("in state $now, the gate after member $member returns: $message", ({ now, member, message }) => {
    expect(format(blockersAfter(member, now))).toBe(message);
  });
});

describe("on a chain without fault tolerance, the gate after a sealer waits only until that sealer is running", () => {
  test.each([
    { now: "am", member: "1", message: "yes" },
    { now: "sm", member: "1", message: "1: is running but not ready (connection refused)" },
    { now: "aa", member: "2", message: "2: is not connected to 1" },
    { now: "ammm", member: "1", message: "1: is not connected to 2, 3, 4" },
  ])("in state $now, the gate after member $member returns: $message", ({ now, member, message }) => {
    const quorum = quorumOf(now.length);
    const order = { target: {}, after: plannedAfter(quorum, member) };
    expect(format(rolloutBlockers(quorum, member, sealers(now), order))).toBe(message);
  });
});

describe("a rolling update does not wait if the next container is absent", () => {
  test.each([
    { now: "sxx", member: "1", message: "yes" },
    { now: "LFx", member: "2", message: "yes" },
    { now: "sLF", member: "1", message: "1: is running but not ready (connection refused)" },
  ])("in state $now, the gate after member $member returns: $message", ({ now, member, message }) => {
    expect(format(blockersAfter(member, now))).toBe(message);
  });
});

describe("a quorum is bootstrapped when every member is up and in sync", () => {
  test.each<{ size: number; health: Health; message: string }>([
    { size: 3, health: ensemble("LFF", 2), message: "yes" },
    {
      size: 3,
      health: ensemble("LFF", 1),
      message: "1: is the leader, but only 1 of 2 followers are synced",
    },
    { size: 3, health: ensemble("LFx"), message: "3: its container is absent" },
    {
      size: 3,
      health: ensemble("LFS"),
      message: "3: is standalone, not a follower (1 leader, 2 follower, 3 standalone)",
    },
    { size: 1, health: ensemble("S"), message: "yes" },
    { size: 3, health: brokers(3, "123", "ch: 123/123"), message: "yes" },
    { size: 3, health: brokers(3, "12"), message: "3: its container is absent" },
    {
      size: 3,
      health: brokers(3, "123", "ch: 123/13"),
      message: "2: is not in sync for ch-0 (in sync: 1, 3, replicas: 1, 2, 3)",
    },
    { size: 2, health: ledgers("peer", {}, {}), message: "yes" },
    { size: 2, health: ledgers("orderer", { ch: 1 }, undefined), message: "2: its container is absent" },
  ])("the bootstrap check of $size members returns: $message", ({ size, health, message }) => {
    expect(format(unmetQuorumConditions(quorumOf(size), health))).toBe(message);
  });
});

test("a peer that may have a revoked key is updated first", () => {
  const { members, ...quorum } = quorumOf(2);
  const revoked = members.map((one) =>
    one.name === "2" ? { ...one, rekeyed: true as const, spec: "new" } : one,
  );
  expect(rolloutOrder({ ...quorum, members: revoked }, ledgers("peer", {}, {}), [])).toEqual(["2", "1"]);
});
