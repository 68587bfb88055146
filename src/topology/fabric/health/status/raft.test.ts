import { expect, test } from "vitest";
import { healthyObservation, plan } from "../../../../../test/support/topology/observations.js";
import type { Health } from "../../../health/quorum/rules.js";
import { toleranceFindings } from "../../../health/status/evaluate.js";
import type { ObservedQuorum } from "../../../health/status/observed.js";
import { type RaftResponse, raftRules } from "../quorums/raft.js";
import { fabricStatus } from "./status.js";

/** Three consenters, of which all running ones are connected to the leader. `L` leads, `F` follows, `-` is down. */
function orderers(roles: string, height = 9): ObservedQuorum {
  const active = roles.replaceAll("-", "").length;
  const members = [...roles].map((role, index): [string, RaftResponse] => [
    `orderer${index}`,
    role === "-"
      ? { container: { status: "exited", restarts: 0 }, serves: false, heights: {} }
      : {
          container: { status: "running", restarts: 0 },
          serves: true,
          heights: { mychannel: role === "F" ? height : 9 },
          consents: {
            mychannel: {
              leads: role === "L",
              hasSeenLeader: true,
              active: role === "L" ? active : 0,
              size: 3,
            },
          },
        },
  ]);
  const health: Health<RaftResponse> = { rules: raftRules, members: Object.fromEntries(members) };
  return { name: "orderers", quorum: { members: members.map(([name]) => ({ name })) }, health };
}

function evaluateStatus(quorum: ObservedQuorum): {
  readonly line: readonly string[];
  readonly message: readonly string[];
} {
  const observed = healthyObservation({ quorums: [quorum], heights: { mychannel: 9 } });
  return {
    line: fabricStatus.lines(fabricStatus.parts(plan, observed)),
    message: [...toleranceFindings(quorum), ...fabricStatus.findings(plan, observed, new Set())].map(
      ({ level, subject, message }) => `${level} ${subject}: ${message}`,
    ),
  };
}

test.each([
  { roles: "FLF", line: "3 of 3 orderers; mychannel led by orderer1, connected to 3 of 3", message: [] },
  {
    roles: "FL-",
    line: "2 of 3 orderers; mychannel led by orderer1, connected to 2 of 3",
    message: ["warn orderers: 2 of 3 are active in channel mychannel: one more failure stops the quorum"],
  },
  {
    roles: "FL--",
    line: "2 of 4 orderers; mychannel led by orderer1, connected to 2 of 3",
    message: ["warn orderers: 2 of 3 are active in channel mychannel: one more failure stops the quorum"],
  },
  {
    roles: "F--",
    line: "1 of 3 orderers; mychannel has no leader",
    message: ["bad orderers: channel mychannel has no leader: the quorum is lost"],
  },
  {
    roles: "---",
    line: "0 of 3 orderers; no channel",
    message: ["bad orderers: 0 of 3 are up, and 2 must be: the quorum is lost"],
  },
])("prints $line for orderers in the roles $roles", ({ roles, line, message }) => {
  expect(evaluateStatus(orderers(roles))).toEqual({ line: [`Raft: ${line}`], message });
});

test("a lagging orderer is reported as behind, and a consenter without the channel must be rebuilt", () => {
  expect(evaluateStatus(orderers("LFF", 7)).message).toEqual([
    "bad orderer1: channel mychannel: height 7 of 9",
    "bad orderer2: channel mychannel: height 7 of 9",
  ]);
  const quorum = orderers("LFF");
  const without = { ...quorum.health.members.orderer2, heights: {}, consents: {} } as RaftResponse;
  const health = { ...quorum.health, members: { ...quorum.health.members, orderer2: without } };
  expect(evaluateStatus({ ...quorum, health }).message).toEqual([
    "warn orderers: 2 of 3 are active in channel mychannel: one more failure stops the quorum",
    "warn orderer2: runs without the ledger of channel mychannel; run npx consortium recover node orderer2 --with-data",
  ]);
});

test("a new orderer that is catching up is left to the update", () => {
  const quorum = orderers("LFF", 900);
  const orderer2 = {
    serves: true,
    ...quorum.health.members.orderer2,
    heights: { mychannel: 5 },
    consents: {},
  } as RaftResponse;
  const health = { ...quorum.health, members: { ...quorum.health.members, orderer2 } };
  expect(evaluateStatus({ ...quorum, health }).message.join()).toContain(
    "orderer2: is replicating channel mychannel, at height 5 of 900; pulumi up then",
  );
});

test.each([
  { sizes: [2, 2, 3], heights: [9, 9, 5], reported: ["orderer2"] },
  { sizes: [2, 3, 3], heights: [9, 8, 5], reported: [] },
  { sizes: [2, 2, 3], heights: [9, 9, 10], reported: [] },
])("with the sizes $sizes at $heights, $reported has missed its removal", ({ sizes, heights, reported }) => {
  const quorum = orderers("LFF");
  for (const [index, member] of Object.values(quorum.health.members).entries())
    Object.assign(member, {
      heights: { mychannel: heights[index] },
      consents: { mychannel: { leads: index === 0, hasSeenLeader: true, active: 2, size: sizes[index] } },
    });
  expect(
    evaluateStatus(quorum).message.flatMap(
      (one) => /missed its removal.* node (\w+) --with-data/.exec(one)?.[1] ?? [],
    ),
  ).toEqual(reported);
});
