/** What holds for every operation. */

import { describe, expect, test, vi } from "vitest";
import { commandKinds } from "../../src/state/phases.js";
import { journalWith, storedJournal } from "../support/state/stored.js";
import { examples } from "./support/examples.js";
import { arranged, completed, intercept, killedAfter, worldOf } from "./support/runs.js";
import { FakeStack } from "./support/stack.js";

test("every operation has an example", () => {
  // A renewal is a step of a command, so maintain.test.ts has these cases for it.
  const kinds = [...examples.map(({ operation }) => operation.kind), "renewal"];
  expect(new Set(kinds)).toEqual(new Set(commandKinds));
});

describe.each(examples)("$line", { timeout: 120_000 }, (example) => {
  const { line } = example;

  test("writes nothing in a dry run, after a refusal before or under the lease, or without the lease", async () => {
    const stack = await arranged(example);
    const before = worldOf(stack);
    await stack.expectSuccess(`${line} --dry-run`);
    expect(stack.effects.all).toEqual([]);
    for (const refusing of [1, 2]) {
      const spy = intercept(example, (planned, call) =>
        call === refusing ? { ...planned, refusals: ["not now"] } : planned,
      );
      await stack.expectRefusal(line, "not now");
      spy.mockRestore();
    }
    stack.isLeased = true;
    if (!["backup prune", "backup rehearse", "certs publish"].includes(line))
      await stack.expectRefusal(line, "ann@laptop");
    expect(worldOf(stack)).toEqual(before);
  });

  test("converges after a kill after each phase, with the command that it recommends", async () => {
    const { phases, world } = await completed(example);
    for (const name of phases) {
      const { stack, next = line } = await killedAfter(name, example);
      const { output } = await stack.run(next.replace("npx consortium ", ""));
      expect(worldOf(stack), `after ${name}: ${output}`).toEqual(world);
    }
  });
});

const always = ["restore", "restore-state", "recover server", "recover update", "purge"];
const power = ["start", "stop", "restart"];
const recoveries = ["recover node", "recover quorum", "restore-service", "certs publish"];

test.each([
  { entry: "hibernate:hibernated", allowed: ["hibernate", "wake", "stop", "backup prune"] },
  { entry: "patch:patch", allowed: examples.map(({ operation }) => operation.kind) },
  { entry: "migrate:copy", allowed: ["migrate", "backup prune"] },
  { entry: "recover node:rebuild", allowed: [...power, ...recoveries, "backup create", "backup prune"] },
  { entry: "recover quorum:copy", allowed: ["recover quorum", "backup prune"] },
  { entry: "recover quorum:start", allowed: [...power, ...recoveries, "backup prune"] },
  {
    entry: "restore-service:download",
    allowed: ["restore-service", "start", "backup create", "certs publish"],
  },
  { entry: "restore-service:start", allowed: [...power, ...recoveries, "backup create"] },
  { entry: "channel delete:orderers", allowed: [...power, ...recoveries, "channel delete", "backup create"] },
  { entry: "restore:download", allowed: [] },
  { entry: "restore:start", allowed: [...power, "recover node", "recover quorum", "certs publish"] },
  {
    entry: "rotation:trust",
    allowed: [
      ...power,
      ...recoveries,
      "patch",
      "hibernate",
      "wake",
      "backup create",
      "backup prune",
      "backup rehearse",
      "volumes delete",
    ],
  },
])("during $entry, only the declared operations run", { timeout: 120_000 }, async ({ entry, allowed }) => {
  const stack = new FakeStack();
  const [kind = "", phase = ""] = entry.split(":");
  if (kind === "rotation")
    stack.store("fabric-ca-database", "pulumi:index:Stash", {
      input: { certificates: [], revoked: [], caRotations: { Org1: { generation: 2, phase } } },
    });
  else stack.resources.push(storedJournal(kind, phase));
  const ran = new Set<string>();
  for (const { line, operation } of examples) {
    vi.spyOn(operation, "plan").mockResolvedValue({});
    const { status, report } = await stack.run(`${line} --json`);
    if (status === 0) ran.add(operation.kind);
    else
      expect(report.next).toEqual([
        `${kind === "rotation" ? "pulumi up" : `npx consortium ${kind}`} --stack dev`,
      ]);
  }
  expect(ran).toEqual(new Set([...allowed, ...always]));
});

test.each([
  { replicas: ["o1"], status: 0 },
  { replicas: ["o1", "o2"], status: 1 },
])(
  "with a migration that only $replicas record, a restart exits with $status",
  async ({ replicas, status }) => {
    const stack = new FakeStack();
    for (const server of replicas) stack.records.set(`${server} journal`, journalWith("migrate", "copy"));
    expect(await stack.run("service restart role:orderer")).toMatchObject({ status });
    await stack.expectSuccess("service restart role:orderer --accept unfinished-operation");
  },
);

test("repair removes an entry from an imported state if the servers know that it was finished", async () => {
  const stack = await arranged(
    examples.find(({ line }) => line === "recover update") ?? expect.unreachable(),
  );
  stack.resources.push(storedJournal("hibernate", "hibernated"));
  for (const server of ["o1", "o2"]) stack.records.set(`${server} journal`, { serial: 2, entries: [] });
  await stack.expectSuccess("recover update");
  expect(stack.journal).toEqual([]);
});
