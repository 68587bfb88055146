import { describe, expect, test } from "vitest";
import { notInSync, plannedAfter, unmetQuorumConditions } from "../../../health/quorum/in-sync.js";
import { mayRestart } from "../../../health/quorum/may-restart.js";
import { restartOrder } from "../../../health/quorum/restart-order.js";
import { mayRollOut, rolloutOrder } from "../../../health/quorum/rollout.js";
import type { Health } from "../../../health/quorum/rules.js";
import { type ConsenterView, type RaftResponse, raftRules } from "./raft.js";

const quorum = { members: ["orderer0", "orderer1", "orderer2"].map((name) => ({ name })) };

/** An orderer that leads or follows `mychannel` at a height. */
function orderer(height: number, view: Partial<ConsenterView> = {}): RaftResponse {
  return {
    container: { status: "running", restarts: 0 },
    serves: true,
    heights: { mychannel: height },
    consents: { mychannel: { leads: false, hasSeenLeader: true, active: 0, size: 3, ...view } },
  };
}
const down: RaftResponse = { container: { status: "exited", restarts: 0 }, serves: false, heights: {} };
const without: RaftResponse = {
  container: { status: "running", restarts: 0 },
  serves: true,
  heights: {},
  consents: {},
};
const leader = (active = 3) => orderer(9, { leads: true, active });

const health = (...responses: readonly RaftResponse[]): Health =>
  ({
    rules: raftRules,
    members: Object.fromEntries(responses.map((response, index) => [`orderer${index}`, response])),
  }) as Health;

test("the leader restarts last", () => {
  const order = restartOrder(quorum, health(leader(), orderer(9), orderer(9)), [
    "orderer0",
    "orderer1",
    "orderer2",
  ]);
  expect(order.map(({ member }) => member)).toEqual(["orderer1", "orderer2", "orderer0"]);
});

describe("the quorum check evaluates stopping", () => {
  test.each([
    { title: "one of three orderers", members: [leader(), orderer(9), orderer(9)], ok: true },
    {
      title: "one of three orderers while another has just started and the leader still counts it as active",
      members: [leader(), orderer(9), orderer(9, { hasSeenLeader: false })],
      ok: false,
    },
    { title: "one of the two remaining orderers", members: [leader(2), orderer(9), down], ok: false },
    {
      title: "one of three orderers that have no channel yet",
      members: [without, without, without],
      ok: true,
    },
    {
      title: "one of three orderers while another is not a consenter",
      members: [leader(2), orderer(9), without],
      ok: false,
    },
    {
      title: "one of three orderers while a fourth is not a consenter yet",
      members: [leader(), orderer(9), orderer(9), without],
      ok: true,
    },
  ])("$title (allowed: $ok)", ({ members, ok }) => {
    expect(mayRestart(quorum, health(...members), ["orderer0"]).ok).toBe(ok);
  });
});

describe("an orderer", () => {
  test.each([
    {
      title: "is in sync when it has caught up and is connected to the leader",
      back: orderer(9),
      leads: leader(),
      unmet: [],
    },
    {
      title: "is not in sync while blocks are missing",
      back: orderer(7),
      leads: leader(),
      unmet: ["channel mychannel: height 7 of 9"],
    },
    {
      title: "is not in sync while it is disconnected from the leader",
      back: orderer(9),
      leads: leader(2),
      unmet: ["channel mychannel: the leader is connected to 2 of 3 running orderers"],
    },
    {
      title:
        "is not in sync until it has heard from the leader, even if the leader still counts it as active",
      back: orderer(9, { hasSeenLeader: false }),
      leads: leader(),
      unmet: ["channel mychannel: it has not heard from the leader since it started"],
    },
    {
      title: "is not in sync while the channel has no leader",
      back: orderer(9),
      leads: orderer(9),
      unmet: ["channel mychannel has no leader"],
    },
    {
      title:
        "that is not a consenter is in sync once it is ready, because its organisation may have left the channel",
      back: { ...orderer(3), consents: {} },
      leads: leader(2),
      unmet: [],
    },
    {
      title: "that has not joined a channel yet is in sync once it is ready",
      back: without,
      leads: leader(2),
      unmet: [],
    },
  ])("$title", ({ back, leads, unmet }) => {
    const observed = health(leads, orderer(9), back);
    const conditions = notInSync(quorum, "orderer2", observed, { mychannel: 9 }).map(
      ({ condition }) => condition,
    );
    expect(conditions).toEqual(unmet);
  });
});

test("a new quorum without channels is bootstrapped as soon as all orderers are ready", () => {
  expect(unmetQuorumConditions(quorum, health(without, without, without))).toEqual([]);
  expect(unmetQuorumConditions(quorum, health(without, without, down))).toHaveLength(1);
});

test.each([
  {
    title: "the leader is a fourth consenter that is leaving the stack",
    view: { size: 4, active: 4 },
    whole: true,
  },
  { title: "there is a fourth consenter but no leader", view: { size: 4, active: 0 }, whole: false },
  { title: "they report a former leader's stale count", view: { size: 3, active: 3 }, whole: false },
])("all three orderers are followers and $title (healthy: $whole)", ({ view, whole }) => {
  const follower = orderer(9, view);
  expect(unmetQuorumConditions(quorum, health(follower, follower, follower)).length === 0).toBe(whole);
});

test("a leader that has just gone down is not mistaken for one outside the stack", () => {
  const follower = orderer(9, { active: 3 });
  expect(notInSync(quorum, "orderer1", health(down, follower, follower), {})).toEqual([
    { member: "orderer1", condition: "channel mychannel has no leader" },
  ]);
});

describe("a rollout", () => {
  const all = { changing: ["orderer0", "orderer1", "orderer2"], joining: [] };

  test("starts with an orderer that is down and ends with the leader", () => {
    const observed = health(leader(2), orderer(9), down);
    expect(rolloutOrder(quorum, observed, [])).toEqual(["orderer2", "orderer1", "orderer0"]);
    expect(mayRollOut(quorum, observed, all).ok).toBe(true);
    expect(plannedAfter(quorum, "orderer1", ["orderer2", "orderer1", "orderer0"])).toEqual(["orderer0"]);
  });

  const absent: RaftResponse = { ...down, container: { status: "absent", restarts: 0 } };
  const unseen: RaftResponse = { ...down, container: { status: "unknown", restarts: 0 } };

  test.each([
    { third: orderer(9), fourth: absent, changing: ["orderer3"], ok: true },
    { third: down, fourth: absent, changing: ["orderer3"], ok: false },
    { third: unseen, fourth: absent, changing: ["orderer2", "orderer3"], ok: false },
    { third: down, fourth: without, changing: [], ok: true },
  ])(
    "is planned for a fourth orderer that is $fourth.container.status while the third is $third.container.status (allowed: $ok)",
    ({ third, fourth, changing, ok }) => {
      const four = { members: [...quorum.members, { name: "orderer3" }] };
      expect(
        mayRollOut(four, health(leader(), orderer(9), third, fourth), { changing, joining: ["orderer3"] }).ok,
      ).toBe(ok);
    },
  );
});

describe.each([
  { title: "has never had contact with the leader", broken: orderer(3, { hasSeenLeader: false }) },
  { title: "has lost contact with the leader", broken: orderer(3) },
])("a running orderer that $title", ({ broken }) => {
  const observed = health(leader(2), orderer(9, { active: 2 }), broken);

  test("may be replaced, and restarts first", () => {
    expect(mayRestart(quorum, observed, ["orderer2"]).ok).toBe(true);
    expect(rolloutOrder(quorum, observed, [])).toEqual(["orderer2", "orderer1", "orderer0"]);
    expect(
      mayRollOut(quorum, observed, { changing: ["orderer0", "orderer1", "orderer2"], joining: [] }).ok,
    ).toBe(true);
  });

  test("counts as unavailable only once, and is named in the refusal to stop another orderer", () => {
    expect(mayRestart(quorum, observed, ["orderer1"])).toEqual({
      ok: false,
      refused: "orderer1 cannot be stopped now: 1 of 3 would be left, a majority is 2",
      remedy: "restore first: orderer2 (has no connection to a Raft leader)",
    });
  });
});

test("two orderers that are electing a leader are not broken", () => {
  expect(mayRestart(quorum, health(down, orderer(9), orderer(9)), ["orderer1"]).ok).toBe(false);
});

test("neither of two consenters may stop while the third is being rebuilt", () => {
  const two = { size: 2, active: 2 };
  const observed = health(orderer(9, { ...two, leads: true }), orderer(9, two), without);
  expect(["orderer1", "orderer2"].map((name) => mayRestart(quorum, observed, [name]).ok)).toEqual([
    false,
    true,
  ]);
});

test("an orderer without a leader in one of two channels restarts first, and is named in the remedy", () => {
  const inBoth = (response: RaftResponse, other: RaftResponse): RaftResponse => ({
    ...response,
    consents: { ...response.consents, second: other.consents?.mychannel as ConsenterView },
  });
  const follower = orderer(9, { active: 3 });
  const observed = health(
    inBoth(leader(), leader(2)),
    inBoth(follower, orderer(9, { active: 2 })),
    inBoth(follower, orderer(9)),
  );
  expect(rolloutOrder(quorum, observed, [])).toEqual(["orderer2", "orderer1", "orderer0"]);
  expect(
    mayRollOut(quorum, observed, { changing: ["orderer0", "orderer1", "orderer2"], joining: [] }).ok,
  ).toBe(true);
  expect(mayRestart(quorum, observed, ["orderer1"])).toMatchObject({
    remedy: "restore first: orderer2 (partly out of sync)",
  });
});

test.each([
  { own: [orderer(9, { active: 4, size: 4 })], ok: true },
  { own: [orderer(9, { active: 3, size: 4 })], ok: false },
  { own: [orderer(9, { active: 0, size: 3 })], ok: false },
  { own: [orderer(9, { leads: true, active: 2, size: 3 })], ok: false },
  { own: [orderer(9, { active: 4, size: 5 }), down], ok: true },
  { own: [orderer(9, { active: 3, size: 5 }), down], ok: false },
])("with other owners, an orderer that reports $own.0.consents.mychannel may stop: $ok", ({ own, ok }) => {
  const shared = { members: quorum.members.slice(0, own.length), shared: true } as const;
  expect(mayRestart(shared, health(...own), ["orderer0"])).toMatchObject(ok ? { ok, warnings: [] } : { ok });
});

describe("an orderer with a frozen disk does not count", () => {
  const frozen = { writeFailure: "a write did not finish within 10 s" };
  test.each([
    { title: "as an idle follower", members: [{ ...orderer(9), ...frozen }, leader(), orderer(9)] },
    {
      title: "as an idle leader",
      members: [{ ...leader(), ...frozen }, orderer(9, { active: 3 }), orderer(9, { active: 3 })],
    },
    {
      title: "as a replaced leader with fewer blocks",
      members: [orderer(8, { leads: true, active: 3 }), leader(2), orderer(9, { active: 2 })],
    },
    {
      title: "as a replaced leader at the same height",
      members: [leader(), leader(2), orderer(9, { active: 2 })],
    },
  ])("$title", ({ members }) => {
    const observed = health(...members);
    expect(raftRules.tolerance?.(quorum, observed as Health<RaftResponse>).failures).toBe(0);
    expect(["orderer1", "orderer2"].map((name) => mayRestart(quorum, observed, [name]).ok)).toEqual([
      false,
      false,
    ]);
  });
});
