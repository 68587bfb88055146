import { expect, test, vi } from "vitest";
import * as previousState from "../../src/program/previous-state.js";
import { pidScope } from "../../src/runtime/process-id.js";
import { storedJournal, storedStatus } from "../support/state/stored.js";
import { runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

test("changes to the image, environment and labels are ignored only for members whose update is deferred by `recover node`", async () => {
  const update = {
    scope: "recovery",
    held: ["orderer1.example.com"],
    host: pidScope(),
    pid: process.pid,
  } as const;
  vi.spyOn(previousState, "readPreviousStatus").mockResolvedValue(
    storedStatus([storedJournal("recover node", "rebuild", { update })]),
  );
  const all = await runProgram("test", referencedStack());
  const ignored = (name: string) => all.find((one) => one.name === `test-${name}`)?.ignoreChanges;
  expect(ignored("orderer1.example.com")).toEqual(
    expect.arrayContaining(["envs", "image", "labels", "logOpts"]),
  );
  expect(ignored("orderer0.example.com")).toEqual(["logOpts", "ulimits"]);
}, 120_000);
