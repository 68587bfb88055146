import { describe, expect, test } from "vitest";
import { journalWith } from "../../../../../test/support/state/stored.js";
import { healthyObservation, plan } from "../../../../../test/support/topology/observations.js";
import { fabricPlanOf, referenceStack } from "../../../../../test/support/topology/stack.js";
import type { Health } from "../../../health/quorum/rules.js";
import { statusOf, toleranceFindings } from "../../../health/status/evaluate.js";
import type { ObservedQuorum } from "../../../health/status/observed.js";
import { type BftResponse, bftRules } from "../quorums/bft.js";
import { ordererRules, peerRules } from "../quorums/ledgers.js";
import { fabricStatus, migrationFindings } from "./status.js";

describe("bft", () => {
  /** Orderers of `mychannel`: `L` leads, `F` follows, `-` is down. */
  function orderers(roles: string): ObservedQuorum {
    const members = [...roles].map((role, index): [string, BftResponse] => [
      `orderer${index}`,
      role === "-"
        ? { container: { status: "exited", restarts: 0 }, serves: false, heights: {} }
        : {
            container: { status: "running", restarts: 0 },
            serves: true,
            heights: { mychannel: 9 },
            consents: { mychannel: { leads: role === "L", view: 0 } },
          },
    ]);
    const health: Health<BftResponse> = { rules: bftRules, members: Object.fromEntries(members) };
    return { name: "orderers", quorum: { members: members.map(([name]) => ({ name })) }, health };
  }

  test.each([
    { roles: "FLFF", line: "4 of 4 orderers; mychannel led by orderer1", message: [] },
    {
      roles: "FLF-",
      line: "3 of 4 orderers; mychannel led by orderer1",
      message: ["warn orderers: 3 of 4 are up, and 3 must be: one more failure stops the quorum"],
    },
    {
      roles: "FF--",
      line: "2 of 4 orderers",
      message: ["bad orderers: 2 of 4 are up, and 3 must be: the quorum is lost"],
    },
    { roles: "L", line: "1 of 1 orderers; mychannel led by orderer0", message: [] },
  ])("prints $line for orderers in the roles $roles", ({ roles, line, message }) => {
    const observed = healthyObservation({ quorums: [orderers(roles)], heights: { mychannel: 9 } });
    expect(fabricStatus.lines(fabricStatus.parts(plan, observed))).toEqual([`BFT: ${line}`]);
    expect(
      observed.quorums.flatMap(toleranceFindings).map((one) => `${one.level} ${one.subject}: ${one.message}`),
    ).toEqual(message);
  });
});

describe("migration", () => {
  const { fabric, ...stack } = referenceStack();
  if (!fabric) throw new Error("the stack has no Fabric network");
  const { organization, orderers } = fabric.ordering;
  const plans = {
    kafka: fabricPlanOf({ ...stack, fabric }, "dev"),
    etcdraft: fabricPlanOf(
      { ...stack, fabric: { ...fabric, ordering: { type: "etcdraft", organization, orderers } } },
      "dev",
    ),
  };

  test.each([
    { file: "kafka", direction: "to raft", phase: "open", reported: [] },
    {
      file: "kafka",
      direction: "to raft",
      phase: "done",
      reported: ["the network runs on Raft, but the last update deployed Kafka"],
    },
    { file: "etcdraft", direction: "to raft", phase: "done", reported: [] },
    {
      file: "etcdraft",
      direction: "to bft",
      phase: "done",
      reported: ["the network runs on BFT, but the last update deployed Raft"],
    },
  ] as const)(
    "on $file, a migration $direction in phase $phase is reported as $reported",
    ({ file, direction, phase, reported }) => {
      const journal = journalWith("migrate", phase, { facts: { direction } });
      expect(migrationFindings(plans[file], { journal }).map(({ message }) => message.split(";")[0])).toEqual(
        reported,
      );
    },
  );
});

test.each([
  { height: 68, state: "available" },
  { height: 62, state: "unavailable" },
])("a channel with 68 blocks whose peers stay at height $height is $state", ({ height, state }) => {
  const channel = plan.networks.fabric?.channels[0]?.name ?? "";
  const running = { container: { status: "running", restarts: 0 }, serves: true } as const;
  const quorums = plan.quorums.map(({ name, kind, members }): ObservedQuorum => {
    const heights = { [channel]: kind === peerRules.kind ? height : 68 };
    const responses = Object.fromEntries(members.map((one) => [one.name, { ...running, heights }]));
    const rules = kind === peerRules.kind ? peerRules : ordererRules;
    return { name, quorum: { members }, health: { rules, members: responses } as Health };
  });
  const observed = healthyObservation({ quorums, heights: { [channel]: 68 } });
  expect(statusOf(plan, plan.services, observed).channels[0]?.state).toBe(state);
});
