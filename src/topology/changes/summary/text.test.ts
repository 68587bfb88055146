import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack, withCouchdb } from "../../../../test/support/topology/stack.js";
import { type Changes, summaryIn, summaryText } from "./text.js";

const plan = fabricPlanOf(withCouchdb(referenceStack()), "prod");
const names = plan.services.map(({ name }) => name);
const none: Changes = {
  settings: [],
  removed: [],
  deletedKeys: [],
  created: new Set(),
  restarted: new Map(),
  transactions: [],
};
const linesOf = (changes: Partial<Changes>) => summaryText(plan, { ...none, ...changes })?.split("\n");
const restarting = (...services: string[]) => ({ restarted: new Map(services.map((name) => [name, []])) });

test("an update without changes has no summary", () => {
  expect(linesOf({})).toBeUndefined();
});

test("a new network is summarised by role", () => {
  expect(linesOf({ created: new Set(names) })).toEqual([
    "Summary of changes",
    expect.stringMatching(/^ {2}create {3}.*3 zookeeper, 4 kafka, 3 orderer/),
  ]);
});

test("restarts are listed in the order of the update, in at most 10 lines if one setting restarts everything", () => {
  const lines = linesOf({ settings: ["tier: economy → production"], ...restarting(...names.toReversed()) });
  expect(lines?.filter((line) => line.startsWith("  restart")).map((line) => line.slice(11, 16))).toEqual([
    ...["zooke", "kafka", "order", "peer0"],
    expect.any(String),
  ]);
  expect(lines?.length).toBeLessThanOrEqual(10);
});

test.each([
  { service: "kafka1", outage: "none" },
  { service: "bar.org5.example.com", outage: "none" },
  { service: "peer0.org1.example.com", outage: "peers-Org1: there is only one member" },
  {
    service: plan.services.find(({ belongsTo }) => belongsTo === "peer0.org1.example.com")?.name ?? "",
    outage: "peers-Org1: there is only one member",
  },
])("the outage of a restart of $service is: $outage", ({ service, outage }) => {
  expect(linesOf(restarting(service))).toContainEqual(expect.stringContaining(`  outage   ${outage}`));
});

test("a change of several channels is listed once, with its signers", () => {
  const transactions = ["channel b", "channel a"].map((subject) => ({
    subject,
    lines: ["timeout: 2s → 1s"],
    signers: ["OrdererMSP"],
  }));
  expect(linesOf({ transactions })).toEqual([
    "Summary of changes",
    "  ledger   channel a, channel b: timeout: 2s → 1s",
    "  outage   none",
    "  data     nothing is deleted",
    "  signers  OrdererMSP",
  ]);
});

test("a summary is found in the indented output of Pulumi, after the progress line with its title", () => {
  const output =
    "stack running Summary of changes\n    Summary of changes\n      outage   none\n\nResources:";
  expect([summaryIn(output), summaryIn("Resources:")]).toEqual(["outage   none", undefined]);
});
