import { describe, expect, test } from "vitest";
import { brokers, ensemble, ledgers, quorumOf, sealers } from "../../../test/support/topology/quorums.js";
import { type RaftResponse, raftRules } from "../../topology/fabric/health/quorums/raft.js";
import type { Health } from "../../topology/health/quorum/rules.js";
import { decideRebuild, type FoundMember, failedAdditions, missingLedgers } from "./rebuild-decision.js";

const channel = (leads: boolean, active: number) => ({
  heights: { mychannel: 9 },
  consents: { mychannel: { leads, hasSeenLeader: true, active, size: 3 } },
});
const running = { container: { status: "running", restarts: 0 }, serves: true } as const;
/**
 * Orderer roles: `L` leader, `F` follower, `f` has the blocks but no vote, `n` has joined no channel, `c` is in a crash
 * loop, `-` has no container.
 */
const responses: Readonly<Record<string, (active: number) => RaftResponse>> = {
  L: (active) => ({ ...running, ...channel(true, active) }),
  F: () => ({ ...running, ...channel(false, 0) }),
  f: () => ({ ...running, heights: { mychannel: 9 }, consents: {} }),
  n: () => ({ ...running, heights: {}, consents: {} }),
  c: () => ({ container: { status: "restarting", restarts: 5 }, serves: false, heights: {} }),
  "-": () => ({ container: { status: "absent", restarts: 0 }, serves: false, heights: {} }),
};

/** Builds orderers 1, 2, …; the last one is to be replaced. */
function orderers(roles: string): Pick<FoundMember, "name" | "quorum" | "health"> {
  const names = [...roles].map((_, index) => `orderer${index + 1}`);
  const active = [...roles].filter((role) => "LF".includes(role)).length;
  const members = names.map((name, index) => [name, responses[roles[index] ?? ""]?.(active)]);
  return {
    name: names.at(-1) ?? "",
    quorum: { members: names.map((name) => ({ name })) },
    health: { rules: raftRules, members: Object.fromEntries(members) } as Health,
  };
}

test.each([
  { title: "its disk is lost", roles: "LF-", data: "gone", strategy: "begin" },
  { title: "it runs on a volume that was emptied", roles: "LFn", data: "gone", strategy: "begin" },
  { title: "its data is corrupt", roles: "LF-", data: "there", withData: true, strategy: "delete and begin" },
  {
    title: "a run was interrupted before its container existed",
    roles: "LF-",
    data: "gone",
    accepted: true,
    strategy: "continue",
  },
  { title: "a run was interrupted before it joined", roles: "LFn", data: "there", strategy: "continue" },
  { title: "a run was interrupted before it had a vote", roles: "LFf", data: "there", strategy: "continue" },
  {
    title: "an interrupted run is repeated with --with-data",
    roles: "LFf",
    data: "there",
    withData: true,
    strategy: "delete and begin",
  },
] as const)("an orderer's rebuild mode is $strategy if $title", ({ roles, strategy, data, ...given }) => {
  const found = { accepted: false, withData: false, ...orderers(roles), data, ...given };
  expect(decideRebuild(found)).toEqual({ strategy, refused: [], warnings: [] });
});

describe("a member is not replaced", () => {
  const refused = (roles: string, data: "there" | "gone") =>
    decideRebuild({ ...orderers(roles), data, accepted: false, withData: false }).refused;

  test("if it has its data and takes part in consensus", () => {
    expect(refused("LFF", "there")).toEqual([expect.stringMatching(/^orderer3 still has its data\./)]);
  });

  test("while another member has no vote, with or without a leader", () => {
    const refusal =
      "the quorum cannot operate without orderer3: 1 of 3 consenters of mychannel would be left, but a majority is 2; for the next step, run npx consortium status";
    expect([refused("fL-", "gone"), refused("fF-", "gone")]).toEqual([[refusal], [refusal]]);
  });

  test("while the remaining members are not a majority", () => {
    expect(refused("L--", "gone")).toEqual([
      "the quorum cannot operate without orderer3: 1 of 3 would be left, a majority is 2; restore first: orderer2",
    ]);
  });
});

test("a channel is reported as not joined if the orderer has no vote in it", () => {
  const { quorum, health } = orderers("LFf");
  expect(["orderer2", "orderer3"].map((name) => missingLedgers(quorum, health, name))).toEqual([
    [],
    ["mychannel"],
  ]);
});

test.each([
  { title: "the only ZooKeeper server", health: ensemble("S"), last: "its data" },
  { title: "the only sealer, which is down", health: sealers("x"), last: "its data" },
  { title: "the only replica of a partition", health: brokers(2, "2", "ch: 1/1"), last: "partition ch-0" },
  { title: "one of three replicas", health: brokers(3, "23", "ch: 123/23"), last: undefined },
  { title: "a broken peer beside another", health: ledgers("peer", undefined, undefined), last: undefined },
])("--with-data on $title is refused only if that would delete the last copy of data", ({ health, last }) => {
  const quorum = quorumOf(Object.keys(health.members).length);
  const { refused } = decideRebuild({
    name: "1",
    quorum,
    health,
    data: "there",
    accepted: false,
    withData: true,
  });
  expect(refused).toEqual(last ? [expect.stringContaining(`the last copy of ${last};`)] : []);
});

test.each([
  { title: "two of four brokers", health: brokers(4, "34", "ch: 123/3"), lost: "12", allowed: true },
  {
    title: "every replica of a partition",
    health: brokers(4, "4", "ch: 123/1"),
    lost: "123",
    allowed: false,
  },
  {
    title: "two brokers while a third is down",
    health: brokers(4, "3", "ch: 123/3"),
    lost: "12",
    allowed: false,
  },
  { title: "two of four sealers", health: sealers("xxii"), lost: "12", allowed: true },
  { title: "three of four sealers", health: sealers("xxxi"), lost: "123", allowed: false },
  { title: "two of three ZooKeeper servers", health: ensemble("xxs"), lost: "12", allowed: false },
])("starting $title with empty volumes gives allowed=$allowed", ({ health, lost, allowed }) => {
  const quorum = quorumOf(Object.keys(health.members).length, 2);
  const found = { name: "1", quorum, health, data: "gone", accepted: false, withData: false } as const;
  expect(decideRebuild({ ...found, lost: [...lost] }).refused.length === 0).toBe(allowed);
});

test.each([
  { title: "a new orderer has no container", roles: "-LF-", joining: ["orderer1"], allowed: true },
  { title: "a new orderer is in a crash loop", roles: "cLF-", joining: ["orderer1"], allowed: true },
  { title: "an older orderer is in a crash loop", roles: "cLF-", joining: [], allowed: false },
  { title: "an older orderer has no container", roles: "-LF-", joining: [], allowed: false },
  { title: "a new and an older orderer have none", roles: "-L--", joining: ["orderer1"], allowed: false },
])("a rebuild while $title gives allowed=$allowed", ({ roles, joining, allowed }) => {
  const found = { ...orderers(roles), data: "gone", accepted: false, withData: false, joining } as const;
  expect(decideRebuild(found).refused.length === 0).toBe(allowed);
});

test.each([
  { title: "is in a crash loop", roles: "cLF-", refusals: 1 },
  { title: "has no container", roles: "-LF-", refusals: 0 },
  { title: "is running", roles: "nLF-", refusals: 0 },
])("a new orderer that $title gives $refusals refusals", ({ roles, refusals }) => {
  const { quorum, health } = orderers(roles);
  expect(failedAdditions(["orderer1"], quorum, health)).toHaveLength(refusals);
});
