import { randomBytes } from "node:crypto";
import type * as pulumi from "@pulumi/pulumi";
import { expect, test, vi } from "vitest";
import { storedJournal, storedResource, storedStatus } from "../../test/support/state/stored.js";
import { runningUpdate } from "../actions/running-update.js";
import { pidScope } from "../runtime/process-id.js";
import { readMode, refuseUnfinishedOperation } from "./journal.js";

vi.mock("@pulumi/pulumi", async (original) => {
  const sdk = await original<typeof pulumi>();
  return { ...sdk, runtime: { ...sdk.runtime, hasEngine: () => true } };
});

const own = { scope: "recovery", host: pidScope(), pid: process.pid } as const;

test.each([
  { entry: storedJournal("migrate", "done"), outcome: "runs" },
  { entry: storedJournal("migrate", "copy"), outcome: "is refused" },
  { entry: storedJournal("migrate", "copy"), accept: ["unfinished-operation"], outcome: "runs" },
  { entry: storedJournal("restore", "download"), accept: ["unfinished-operation"], outcome: "is refused" },
  { entry: storedJournal("hibernate", "hibernated"), outcome: "is refused" },
  { entry: storedJournal("recover node", "waiting"), outcome: "is refused" },
  { entry: storedJournal("restore", "start", { update: own }), outcome: "runs in recovery" },
  {
    entry: storedJournal("restore", "start", { update: { ...own, host: "other" } }),
    outcome: "is refused",
  },
  { entry: storedJournal("restore", "start", { update: { ...own, pid: 2 ** 30 } }), outcome: "is refused" },
])("an update $outcome (case %#)", ({ entry, accept, outcome }) => {
  const status = storedStatus([entry]);
  const mode = readMode(status, accept ?? []);
  const obey = () => refuseUnfinishedOperation(status, mode);
  if (outcome === "is refused") return expect(obey).toThrow("Next: npx consortium ");
  obey();
  expect(mode.operation ? `runs in ${mode.operation.scope}` : "runs").toBe(outcome);
});

test("the provider can read the update's process and mode", () => {
  const hex = randomBytes(8).toString("hex");
  const id = storedResource("random:index/randomId:RandomId", "fabric-id", { hex });
  readMode(storedStatus([id, storedJournal("restore", "start", { update: own })]), []);
  expect(runningUpdate(hex)).toEqual({ process: expect.stringMatching(` ${process.pid}$`), mode: own });
});
