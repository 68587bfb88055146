import { describe, expect, test } from "vitest";
import type { KafkaResponse } from "../fabric/ordering/kafka/broker-rules.js";
import { heightsOfOthers } from "./heights.js";
import { notInSync, plannedAfter, rolloutBlockers, unmetQuorumConditions } from "./in-sync.js";
import type { Health, UnmetCondition } from "./rules.js";
import { brokers, ensemble, gossiping, ledgers, quorumOf, sealers } from "./testing.js";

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
    { now: "LFF", says: "yes" },
    { now: "FLF", says: "yes" },
    { now: "FLx", says: "yes" },
    { now: "FFs", says: "1: 0 leaders (1 follower, 2 follower)" },
    { now: "LLF", says: "1: 2 leaders (1 leader, 2 leader, 3 follower)" },
    { now: "sLF", says: "1: is running but not ready (connection refused)" },
    { now: "xLF", says: "1: its container is absent" },
    { now: "SLF", says: "1: is standalone, not a follower (1 standalone, 2 leader, 3 follower)" },
    { now: "S", says: "yes" },
  ])("in state $now, the sync check of member 1 returns: $says", ({ now, says }) => {
    expect(format(notInSync(quorumOf(now.length), "1", ensemble(now), {}))).toBe(says);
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
    { now: "mmmm", target: 5, says: "yes" },
    { now: "mmmm", target: 6, says: "1: group 1: height 5 of 6" },
    { now: "ammm", target: 5, says: "1: is not connected to 2, 3, 4" },
    { now: "immm", target: 5, says: "1: does not take part in consensus: height and view are stalled" },
    { now: "smmm", target: 5, says: "1: is running but not ready (connection refused)" },
    { now: "xmmm", target: 5, says: "1: its container is absent" },
    { now: "mmmx", target: 5, says: "yes" },
    { now: "iixx", target: 5, says: "yes" },
  ])(
    "in state $now with target height $target, the sync check of sealer 1 returns: $says",
    ({ now, target, says }) => {
      expect(format(notInSync(quorumOf(now.length), "1", sealers(now), { "group 1": target }))).toBe(says);
    },
  );

  test.each([
    { now: "mmmm", says: "yes" },
    { now: "mmma", says: "1: is not connected to 4" },
    { now: "iiii", says: "1: does not take part in consensus: height and view are stalled" },
    { now: "mmmx", says: "4: its container is absent" },
  ])("in state $now, the bootstrap check returns: $says", ({ now, says }) => {
    expect(format(unmetQuorumConditions(quorumOf(now.length), sealers(now)))).toBe(says);
  });
});

describe("a broker is in sync when it is registered and all replicas on live brokers are in sync", () => {
  test.each([
    { up: "1234", copies: ["ch: 123/123"], says: "yes" },
    { up: "1234", copies: [], says: "yes" },
    { up: "234", copies: [], says: "1: its container is absent" },
    {
      up: "1234",
      copies: ["ch: 123/23"],
      says: "1: is not in sync for ch-0 (in sync: 2, 3, replicas: 1, 2, 3)",
    },
    {
      up: "1234",
      copies: ["ch: 124/124", "sys: 234/24"],
      says: "3: is not in sync for sys-0 (in sync: 2, 4, replicas: 2, 3, 4)",
    },
    { up: "123", copies: ["ch: 124/12"], says: "yes" },
  ])(
    "with brokers $up up and replicas $copies, the sync check of broker 1 returns: $says",
    ({ up, copies, says }) => {
      expect(format(notInSync(quorumOf(4, 2), "1", brokers(4, up, ...copies), {}))).toBe(says);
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
    { kind: "orderer" as const, own: { sys: 3, ch: 9 }, says: "yes" },
    { kind: "orderer" as const, own: { sys: 3, ch: 10 }, says: "yes" },
    { kind: "orderer" as const, own: { sys: 3, ch: 8 }, says: "1: channel ch: height 8 of 9" },
    { kind: "orderer" as const, own: { sys: 3 }, says: "1: channel ch: height 0 of 9" },
    {
      kind: "orderer" as const,
      own: "starting" as const,
      says: "1: is running but has not posted to Kafka yet for ch",
    },
    { kind: "orderer" as const, own: undefined, says: "1: its container is absent" },
    { kind: "peer" as const, own: { ch: 8 }, says: "1: channel ch: height 8 of 9" },
    { kind: "peer" as const, own: { ch: 9 }, says: "yes" },
    { kind: "peer" as const, own: {}, says: "yes" },
  ])(
    "with target heights sys=3 and ch=9, the sync check of the $kind at $own returns: $says",
    ({ kind, own, says }) => {
      expect(format(notInSync(quorumOf(2), "1", ledgers(kind, own, {}), { sys: 3, ch: 9 }))).toBe(says);
    },
  );

  test("the target is the greatest height among the other members", () => {
    const health = ledgers("orderer", { ch: 99 }, { ch: 7, sys: 2 }, { ch: 9 });
    expect(heightsOfOthers(health, "1")).toEqual({ ch: 9, sys: 2 });
  });
});

describe("a peer is in sync when it has discovered as many peers through gossip as another member has", () => {
  test.each<{ known: (number | undefined)[]; says: string }>([
    { known: [2, 2], says: "yes" },
    { known: [3, 2], says: "yes" },
    { known: [1, 2], says: "1: channel ch: gossip sees 1 of 2 other peers" },
    { known: [undefined, 2], says: "1: channel ch: gossip sees 0 of 2 other peers" },
    { known: [0, undefined], says: "yes" },
    { known: [0], says: "yes" },
  ])("with discovered peer counts $known, the sync check of peer 1 returns: $says", ({ known, says }) => {
    expect(format(notInSync(quorumOf(known.length), "1", gossiping(...known), {}))).toBe(says);
  });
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
    { now: "LFF", member: "1", says: "yes" },
    {
      now: "LFx",
      member: "1",
      says: "yes",
    },
    { now: "LFx", member: "2", says: "yes" },
    { now: "xLF", member: "3", says: "yes" },
  ])("in state $now, the gate after member $member returns: $says", ({ now, member, says }) => {
    expect(format(blockersAfter(member, now))).toBe(says);
  });
});

describe("on a chain without fault tolerance, the gate after a sealer waits only until that sealer is running", () => {
  test.each([
    { now: "am", member: "1", says: "yes" },
    { now: "sm", member: "1", says: "1: is running but not ready (connection refused)" },
    { now: "aa", member: "2", says: "2: is not connected to 1" },
    { now: "ammm", member: "1", says: "1: is not connected to 2, 3, 4" },
  ])("in state $now, the gate after member $member returns: $says", ({ now, member, says }) => {
    const quorum = quorumOf(now.length);
    const order = { target: {}, after: plannedAfter(quorum, member) };
    expect(format(rolloutBlockers(quorum, member, sealers(now), order))).toBe(says);
  });
});

describe("a rolling update does not wait if the next container is absent", () => {
  test.each([
    { now: "sxx", member: "1", says: "yes" },
    { now: "LFx", member: "2", says: "yes" },
    { now: "sLF", member: "1", says: "1: is running but not ready (connection refused)" },
  ])("in state $now, the gate after member $member returns: $says", ({ now, member, says }) => {
    expect(format(blockersAfter(member, now))).toBe(says);
  });
});

describe("a quorum is bootstrapped when every member is up and in sync", () => {
  test.each<{ size: number; health: Health; says: string }>([
    { size: 3, health: ensemble("LFF", 2), says: "yes" },
    { size: 3, health: ensemble("LFF", 1), says: "1: is the leader, but only 1 of 2 followers are synced" },
    { size: 3, health: ensemble("LFx"), says: "3: its container is absent" },
    {
      size: 3,
      health: ensemble("LFS"),
      says: "3: is standalone, not a follower (1 leader, 2 follower, 3 standalone)",
    },
    { size: 1, health: ensemble("S"), says: "yes" },
    { size: 3, health: brokers(3, "123", "ch: 123/123"), says: "yes" },
    { size: 3, health: brokers(3, "12"), says: "3: its container is absent" },
    {
      size: 3,
      health: brokers(3, "123", "ch: 123/13"),
      says: "2: is not in sync for ch-0 (in sync: 1, 3, replicas: 1, 2, 3)",
    },
    { size: 2, health: ledgers("peer", {}, {}), says: "yes" },
    { size: 2, health: ledgers("orderer", { ch: 1 }, undefined), says: "2: its container is absent" },
  ])("the bootstrap check of $size members returns: $says", ({ size, health, says }) => {
    expect(format(unmetQuorumConditions(quorumOf(size), health))).toBe(says);
  });
});
