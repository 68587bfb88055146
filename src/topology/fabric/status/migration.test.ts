import { expect, test } from "vitest";
import { healthyObservation } from "../../status/testing.js";
import { fabricPlanOf, referenceStack } from "../../testing/stack.js";
import { migrationFindings } from "./migration.js";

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
const statusMessages = (file: keyof typeof plans, way: string, ...phases: readonly string[]) => {
  const observed = { containers: [], disks: [], certificates: [] };
  const servers = phases.map((phase, nth) => [
    `s${nth}`,
    { ...observed, migration: { since: "2026-01-02T03:04:05.000Z", by: "anna@desk", way, phase } },
  ]);
  return migrationFindings(plans[file], healthyObservation({ servers: Object.fromEntries(servers) })).map(
    ({ says }) => says,
  );
};

test("a migration is reported until it is done and the stack file is updated", () => {
  expect(statusMessages("kafka", "to raft")).toEqual([]);
  expect(statusMessages("kafka", "to raft", "done", "open")).toEqual([
    "migrating from Kafka to Raft since 2026-01-02T03:04:05.000Z by anna@desk, in phase open; resume with ./consortium migrate raft",
  ]);
  expect(statusMessages("kafka", "to raft", "done", "done")).toEqual([
    "it runs on Raft, but the stack file specifies Kafka; ./consortium migrate raft prints the required changes",
  ]);
  expect(statusMessages("etcdraft", "to raft", "done", "done")).toEqual([]);
  expect(statusMessages("etcdraft", "back", "start")).toEqual([
    "rolling back from BFT to Raft since 2026-01-02T03:04:05.000Z by anna@desk, in phase start; resume with ./consortium migrate bft --back",
  ]);
  expect(statusMessages("etcdraft", "to bft", "done")).toEqual([
    "it runs on BFT, but the stack file specifies Raft; ./consortium migrate bft prints the required changes",
  ]);
});
