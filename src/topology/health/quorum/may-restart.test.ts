import { describe, expect, test } from "vitest";
import { brokers, ensemble, ledgers, quorumOf, sealers } from "../../../../test/support/topology/quorums.js";
import { lossOfStopping, mayRestart, obstaclesToStopping, unavoidableOutage } from "./may-restart.js";
import type { Health } from "./rules.js";

/** Returns `ok`, `ok, interrupted` or the refusal. Members are restarted in the given order. */
function verdict(size: number, health: Health, changing: string, minInSync?: number): string {
  const permission = mayRestart(quorumOf(size, minInSync), health, [...changing]);
  if (!permission.ok) return permission.refused;
  return permission.warnings.length > 0 ? "ok, interrupted" : "ok";
}

describe("ZooKeeper keeps a majority while one member is down", () => {
  test.each([
    { now: "LFF", changing: "123", message: "ok" },
    { now: "LFF", changing: "", message: "ok" },
    { now: "LFx", changing: "3", message: "ok" },
    { now: "xFL", changing: "123", message: "ok" },
    { now: "LFx", changing: "1", message: "1 cannot be stopped now: 1 of 3 would be left, a majority is 2" },
    {
      now: "LFx",
      changing: "123",
      message: "1 cannot be stopped now: 1 of 3 would be left, a majority is 2",
    },
    // The simulation does not recover a member on an unreachable server.
    {
      now: "LF?",
      changing: "321",
      message: "2 cannot be stopped now: 1 of 3 would be left, a majority is 2",
    },
    { now: "LFs", changing: "2", message: "2 cannot be stopped now: 1 of 3 would be left, a majority is 2" },
    { now: "xxx", changing: "123", message: "ok" },
    { now: "ssF", changing: "12", message: "ok" },
    { now: "LFFFx", changing: "1234", message: "ok" },
    { now: "LFFxx", changing: "45", message: "ok" },
    {
      now: "LFFxx",
      changing: "1",
      message: "1 cannot be stopped now: 2 of 5 would be left, a majority is 3",
    },
    { now: "S", changing: "1", message: "ok, interrupted" },
    { now: "LF", changing: "12", message: "ok, interrupted" },
    { now: "Lx", changing: "1", message: "1 cannot be stopped now: 0 of 2 would be left, a majority is 2" },
  ])("replacing members $changing in state $now returns: $message", ({ now, changing, message }) => {
    expect(verdict(now.length, ensemble(now), changing)).toBe(message);
  });
});

describe("a chain keeps n - f sealers while one is down, f = (n - 1) / 3 rounded down", () => {
  test.each([
    { now: "mmmm", changing: "1234", message: "ok" },
    { now: "mmmx", changing: "4", message: "ok" },
    {
      now: "mmmx",
      changing: "1",
      message: "1 cannot be stopped now: 2 of 4 sealers would be left, but 3 must agree on a block",
    },
    {
      now: "mmms",
      changing: "1",
      message: "1 cannot be stopped now: 2 of 4 sealers would be left, but 3 must agree on a block",
    },
    { now: "mmmx", changing: "41", message: "ok" },
    { now: "xxxx", changing: "1234", message: "ok" },
    {
      now: "mmxx",
      changing: "1",
      message: "1 cannot be stopped now: 1 of 4 sealers would be left, but 3 must agree on a block",
    },
    { now: "mmxx", changing: "3412", message: "ok" },
    { now: "mmmmmmx", changing: "1", message: "ok" },
    {
      now: "mmmmmxx",
      changing: "1",
      message: "1 cannot be stopped now: 4 of 7 sealers would be left, but 5 must agree on a block",
    },
    { now: "mm", changing: "12", message: "ok, interrupted" },
    { now: "m", changing: "1", message: "ok, interrupted" },
    // These chains have already halted, and only replacing a member can repair them.
    { now: "mx", changing: "1", message: "ok" },
    { now: "aa", changing: "12", message: "ok" },
    { now: "mmaa", changing: "34", message: "ok" },
    {
      now: "mmma",
      changing: "1",
      message: "1 cannot be stopped now: 2 of 4 sealers would be left, but 3 must agree on a block",
    },
    { now: "mmma", changing: "41", message: "ok" },
    {
      now: "mmmb",
      changing: "1",
      message: "1 cannot be stopped now: 2 of 4 sealers would be left, but 3 must agree on a block",
    },
    { now: "mmmb", changing: "4", message: "ok" },
  ])("replacing members $changing in state $now returns: $message", ({ now, changing, message }) => {
    expect(verdict(now.length, sealers(now, 20), changing)).toBe(message);
  });

  test.each([
    { now: "mmma", first: "4 (is connected to too few sealers: weight 1 with its own, 3 required)" },
    { now: "mmmb", first: "4 (is catching up: height 9 of 20)" },
    { now: "mmmx", first: "4" },
  ])("in state $now, the remedy is to restore $first", ({ now, first }) => {
    expect(mayRestart(quorumOf(4), sealers(now, 20), ["1"])).toMatchObject({
      remedy: `restore first: ${first}`,
    });
  });

  test("the quorum size follows the on-chain sealer list, so removing one of four sealers removes fault tolerance", () => {
    const health = sealers("mmmm", 5, { all: { sealers: { 1: 1, 2: 1, 3: 1 } } });
    expect(mayRestart(quorumOf(4), health, ["1"])).toEqual({
      ok: true,
      warnings: ["3 sealers have no fault tolerance: the service is unavailable while one is down"],
    });
    expect(mayRestart(quorumOf(4), health, ["4"])).toEqual({ ok: true, warnings: [] });
  });

  test.each([
    { added: "connected", peers: ["5"], now: "mmmm", message: "ok" },
    {
      added: "down",
      peers: [],
      now: "mmmm",
      message: "1 cannot be stopped now: 3 of 5 sealers would be left, but 4 must agree on a block",
    },
    {
      added: "connected, or mistaken for the unresponsive member",
      peers: ["5"],
      now: "mmms",
      message: "1 cannot be stopped now: 2 of 5 sealers would be left, but 4 must agree on a block",
    },
  ])(
    "an added sealer counts only while it is connected: with $added in state $now, the check returns: $message",
    ({ peers, now, message }) => {
      const own = ["1", "2", "3", "4"].filter((_, i) => now[i] === "m");
      const all = Object.fromEntries(
        own.map((name) => [
          name,
          {
            sealers: { 1: 1, 2: 1, 3: 1, 4: 1, 5: 1 },
            peers: [...own.filter((other) => other !== name), ...peers],
          },
        ]),
      );
      expect(verdict(4, sealers(now, 5, all), "1")).toBe(message);
    },
  );
});

describe("Kafka keeps enough in-sync replicas while one broker is down", () => {
  test.each([
    { up: "1234", copies: ["ch: 123/123", "sys: 234/234"], changing: "1234", message: "ok" },
    { up: "1234", copies: [], changing: "1234", message: "ok" },
    { up: "", copies: [], changing: "1234", message: "ok" },
    {
      up: "1234",
      copies: ["ch: 123/12"],
      changing: "4",
      message: "4 cannot be stopped now: ch-0 is still being replicated to 3",
    },
    { up: "123", copies: ["ch: 124/12"], changing: "4", message: "ok" },
    { up: "123", copies: ["ch: 123/123"], changing: "1", message: "ok" },
    {
      up: "123",
      copies: ["ch: 124/12"],
      changing: "1",
      message: "1 cannot be stopped now: ch-0 would have 1 in-sync replicas, but needs 2",
    },
    { up: "234", copies: ["ch: 124/24"], changing: "1234", message: "ok" },
    {
      up: "123",
      copies: ["ch: 124/12"],
      changing: "1234",
      message: "1 cannot be stopped now: ch-0 would have 1 in-sync replicas, but needs 2",
    },
    { up: "4", copies: [], changing: "4", message: "4 cannot be stopped now: no other broker is up" },
  ])(
    "replacing $changing with brokers $up up and replicas $copies returns: $message",
    ({ up, copies, changing, message }) => {
      expect(verdict(4, brokers(4, up, ...copies), changing, 2)).toBe(message);
    },
  );

  test("if a down broker is restarted first, its replicas count as in sync for the later restarts", () => {
    const health = brokers(4, "123", "ch: 124/12");
    expect(verdict(4, health, "4123", 2)).toBe("ok");
    expect(verdict(4, health, "1423", 2)).toBe(
      "1 cannot be stopped now: ch-0 would have 1 in-sync replicas, but needs 2",
    );
  });

  test("restarting a single broker interrupts the service", () => {
    expect(verdict(1, brokers(1, "1", "ch: 1/1"), "1", 1)).toBe("ok, interrupted");
  });

  test("topics without redundant replicas do not block a rolling update", () => {
    expect(verdict(3, brokers(3, "123", "ch: 12/12"), "123", 2)).toBe("ok, interrupted");
  });

  test("replicas on which the brokers disagree count as out of sync", () => {
    const agreeing = brokers(3, "123", "ch: 123/123");
    const late = brokers(3, "123", "ch: 123/12");
    const health = { ...agreeing, members: { ...agreeing.members, ...pick(late.members, "2") } };
    expect(verdict(3, health, "1", 2)).toBe("1 cannot be stopped now: ch-0 is still being replicated to 3");
  });
});

function pick<T>(of: Readonly<Record<string, T>>, name: string): Record<string, T> {
  const value = of[name];
  return value === undefined ? {} : { [name]: value };
}

describe("a Kafka orderer or a peer may restart only while another one is up", () => {
  test.each([
    { kind: "orderer" as const, now: [{ ch: 5 }, { ch: 5 }, { ch: 5 }], changing: "123", message: "ok" },
    { kind: "orderer" as const, now: [{ ch: 5 }, undefined, undefined], changing: "23", message: "ok" },
    {
      kind: "orderer" as const,
      now: [{ ch: 5 }, undefined, undefined],
      changing: "123",
      message: "1 cannot be stopped now: no other orderer is up",
    },
    { kind: "orderer" as const, now: [undefined, { ch: 5 }, undefined], changing: "123", message: "ok" },
    { kind: "peer" as const, now: [{}, {}], changing: "12", message: "ok" },
    { kind: "peer" as const, now: [{}], changing: "1", message: "ok, interrupted" },
    {
      kind: "orderer" as const,
      now: [{ ch: 5 }, "starting" as const],
      changing: "1",
      message: "1 cannot be stopped now: no other orderer is up",
    },
    {
      kind: "peer" as const,
      now: [{}, undefined],
      changing: "1",
      message: "1 cannot be stopped now: no other peer is up",
    },
  ])("replacing $kind $changing in state $now returns: $message", ({ kind, now, changing, message }) => {
    expect(verdict(now.length, ledgers(kind, ...now), changing)).toBe(message);
  });
});

test("a refusal lists the members to restore", () => {
  expect(mayRestart(quorumOf(3), ensemble("LFs"), ["1"])).toEqual({
    ok: false,
    refused: "1 cannot be stopped now: 1 of 3 would be left, a majority is 2",
    remedy: "restore first: 3",
  });
});

describe("selected members stop simultaneously, and stopping a member that is already down has no impact", () => {
  test.each<{ title: string; size: number; health: Health; stopping: string; loses: string[] }>([
    { title: "1 of 3 ZooKeeper servers", size: 3, health: ensemble("LFF"), stopping: "1", loses: [] },
    {
      title: "2 of 3 ZooKeeper servers",
      size: 3,
      health: ensemble("LFF"),
      stopping: "23",
      loses: ["1 of 3 would be left, a majority is 2"],
    },
    {
      title: "the second of 3 ZooKeeper servers",
      size: 3,
      health: ensemble("LFx"),
      stopping: "23",
      loses: ["1 of 3 would be left, a majority is 2"],
    },
    { title: "a ZooKeeper server that is down", size: 3, health: ensemble("LFx"), stopping: "3", loses: [] },
    {
      title: "the only ZooKeeper server",
      size: 1,
      health: ensemble("S"),
      stopping: "1",
      loses: ["there is only one member, so the service is unavailable while it is down"],
    },
    {
      title: "1 broker of 4",
      size: 4,
      health: brokers(4, "1234", "ch: 123/123"),
      stopping: "1",
      loses: [],
    },
    {
      title: "2 brokers that hold the same partition",
      size: 4,
      health: brokers(4, "1234", "ch: 123/123"),
      stopping: "12",
      loses: ["ch-0 would have 1 in-sync replicas, but needs 2"],
    },
    {
      title: "2 brokers of which one holds the partition",
      size: 4,
      health: brokers(4, "1234", "ch: 123/123"),
      stopping: "14",
      loses: [],
    },
    {
      title: "2 of 3 orderers",
      size: 3,
      health: ledgers("orderer", {}, {}, {}),
      stopping: "12",
      loses: [],
    },
    {
      title: "one of four sealers while another is cut off",
      size: 4,
      health: sealers("mmma"),
      stopping: "1",
      loses: ["2 of 4 sealers would be left, but 3 must agree on a block"],
    },
    {
      title: "the one of four sealers that is cut off",
      size: 4,
      health: sealers("mmma"),
      stopping: "4",
      loses: [],
    },
    {
      title: "all peers of an organisation",
      size: 2,
      health: ledgers("peer", {}, {}),
      stopping: "12",
      loses: ["no other peer is up"],
    },
  ])("stopping $title has the impact $loses", ({ size, health, stopping, loses }) => {
    expect(lossOfStopping(quorumOf(size, 2), health, [...stopping])).toEqual(loses);
  });
});

test.each([
  {
    title: "a broker that never catches up may be restarted",
    up: "1234",
    partition: "ch: 123/12",
    going: "3",
    message: "ok",
  },
  {
    title: "the other brokers may be restarted after a broker that never catches up",
    up: "1234",
    partition: "ch: 123/12",
    going: "312",
    message: "ok",
  },
  {
    title: "a killed broker does not count as in sync, even if it is still in the ISR",
    up: "124",
    partition: "ch: 123/123",
    going: "1",
    message: "1 cannot be stopped now: ch-0 would have 1 in-sync replicas, but needs 2",
  },
])("$title", ({ up, partition, going, message }) => {
  expect(verdict(4, brokers(4, up, partition), going, 2)).toBe(message);
});

test.each([
  { title: "all members are up", health: ensemble("LFF"), member: "2", stops: true },
  { title: "another member is down", health: ensemble("LFx"), member: "2", stops: false },
  { title: "the member itself is down", health: ensemble("sxx"), member: "1", stops: true },
  { title: "the member is unreachable and may be up", health: ensemble("L?x"), member: "2", stops: false },
  {
    title: "the peer was removed and the other peer is up",
    health: ledgers("peer", { ch: 5 }),
    member: "2",
    stops: true,
  },
  {
    title: "the peer was removed and the other peer is down",
    health: ledgers("peer", undefined),
    member: "2",
    stops: false,
  },
])("the quorum check before a deletion returns $stops when $title", ({ health, member, stops }) => {
  const quorum = quorumOf(Object.keys(health.members).length);
  expect(obstaclesToStopping(quorum, health, member).length === 0).toBe(stops);
});

test.each([
  { rules: ensemble("").rules, sizes: [1, 2] },
  { rules: sealers("").rules, sizes: [1, 2, 3] },
  { rules: ledgers("peer").rules, sizes: [1] },
])("the preview warns of an outage for $rules.members if their number is in $sizes", ({ rules, sizes }) => {
  expect([1, 2, 3, 4].filter((size) => unavoidableOutage(quorumOf(size), rules))).toEqual(sizes);
});
