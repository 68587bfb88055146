import { describe, expect, test } from "vitest";
import type { Health } from "../../quorum/rules.js";
import { toleranceFindings } from "../../status/evaluate.js";
import type { ObservedQuorum } from "../../status/observed.js";
import { healthyObservation, plan } from "../../status/testing.js";
import { fabricPlanOf, referenceStack } from "../../testing/stack.js";
import { type BftResponse, bftRules } from "../ordering/bft/quorum-rules.js";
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

  /** Returns the status messages for servers with these records. */
  const statusMessages = (file: keyof typeof plans, direction: string, ...phases: readonly string[]) => {
    const observed = { containers: [], disks: [], certificates: [] };
    const servers = phases.map((phase, nth) => [
      `s${nth}`,
      { ...observed, migration: { since: "2026-01-02T03:04:05.000Z", by: "anna@desk", direction, phase } },
    ]);
    return migrationFindings(plans[file], healthyObservation({ servers: Object.fromEntries(servers) })).map(
      ({ message }) => message,
    );
  };

  test("a migration is reported until it is done and the stack file is updated", () => {
    expect(statusMessages("kafka", "to raft")).toEqual([]);
    expect(statusMessages("kafka", "to raft", "done", "open")).toEqual([
      "migrating from Kafka to Raft since 2026-01-02T03:04:05.000Z by anna@desk, in phase open; resume with npx consortium migrate raft",
    ]);
    expect(statusMessages("kafka", "to raft", "done", "done")).toEqual([
      "the network runs on Raft, but the last update deployed Kafka; edit the stack file as npx consortium migrate raft prints, and run pulumi up",
    ]);
    expect(statusMessages("etcdraft", "to raft", "done", "done")).toEqual([]);
    expect(statusMessages("etcdraft", "back", "start")).toEqual([
      "rolling back from BFT to Raft since 2026-01-02T03:04:05.000Z by anna@desk, in phase start; resume with npx consortium migrate bft --back",
    ]);
    expect(statusMessages("etcdraft", "to bft", "done")).toEqual([
      "the network runs on BFT, but the last update deployed Raft; edit the stack file as npx consortium migrate bft prints, and run pulumi up",
    ]);
  });
});
