import { expect, test } from "vitest";
import { seen } from "../../status/testing.js";
import { fabricPlanOf, manualStack } from "../../testing/stack.js";
import { onTheWay } from "./migration.js";

const { fabric, ...stack } = manualStack();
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
const said = (file: keyof typeof plans, way: string, ...phases: readonly string[]) => {
  const look = { containers: [], disks: [], certificates: [] };
  const servers = phases.map((phase, nth) => [
    `s${nth}`,
    { ...look, migration: { since: "2026-01-02T03:04:05.000Z", by: "anna@desk", way, phase } },
  ]);
  return onTheWay(plans[file], seen({ servers: Object.fromEntries(servers) })).map(({ says }) => says);
};

test("a migration is reported until it is done and the stack file is updated", () => {
  expect(said("kafka", "to raft")).toEqual([]);
  expect(said("kafka", "to raft", "done", "open")).toEqual([
    "migrating from Kafka to Raft since 2026-01-02T03:04:05.000Z by anna@desk, in phase open; resume with ./consortium migrate raft",
  ]);
  expect(said("kafka", "to raft", "done", "done")).toEqual([
    "it runs on Raft, but the stack file specifies Kafka; ./consortium migrate raft prints the required changes",
  ]);
  expect(said("etcdraft", "to raft", "done", "done")).toEqual([]);
  expect(said("etcdraft", "back", "start")).toEqual([
    "migrating from Raft to BFT since 2026-01-02T03:04:05.000Z by anna@desk, in phase start; resume with ./consortium migrate bft",
  ]);
  expect(said("etcdraft", "to bft", "done")).toEqual([
    "it runs on BFT, but the stack file specifies Raft; ./consortium migrate bft prints the required changes",
  ]);
});
