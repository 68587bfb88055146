import { describe, expect, test } from "vitest";
import { type Phase, type Progress, recordOf, remainingPhases } from "./phases.js";

const at = (direction: Progress["direction"], phase: Progress["phase"]): Progress => ({ direction, phase });

describe("to Raft", () => {
  test("a new migration runs every phase, and an interrupted one repeats its current phase", () => {
    const all = ["maintenance", "copy", "start", "type", "switch", "try", "open", "deliver"];
    expect(remainingPhases("to raft", undefined)).toEqual({ phases: all });
    for (const [index, phase] of all.entries())
      expect(remainingPhases("to raft", at("to raft", phase as Phase))).toEqual({ phases: all.slice(index) });
    expect(remainingPhases("to raft", at("to raft", "done"))).toEqual({ phases: [] });
  });

  test("a migration is refused during a rollback", () => {
    expect(remainingPhases("to raft", at("back", "start"))).toEqual({
      refused: "a rollback is in progress; finish that first by running the command with --back",
    });
  });
});

test("a migration to BFT has no system channel to test, and restarts the peers at the end", () => {
  const all = ["maintenance", "copy", "start", "type", "switch", "open", "deliver", "peers"];
  expect(remainingPhases("to bft", undefined)).toEqual({ phases: all });
  expect(remainingPhases("to bft", at("to raft", "open"))).toEqual({
    refused: "a migration to raft is in progress; finish that first",
  });
});

test("a completed migration is ignored when a migration to another consensus starts", () => {
  expect(recordOf("to bft", at("to raft", "done"))).toBeUndefined();
  for (const kept of [at("to raft", "open"), at("back", "start"), at("to bft", "done")])
    expect(recordOf("to bft", kept)).toBe(kept);
});

describe("rollback", () => {
  test.each([
    ["maintenance", ["start", "reopen"]],
    ["copy", ["start", "reopen"]],
    ["start", ["start", "reopen"]],
    ["type", ["restore", "start", "reopen"]],
    ["switch", ["restore", "start", "reopen"]],
    ["try", ["restore", "start", "reopen"]],
  ] as const)("a rollback from phase %s runs the phases %j", (phase, phases) => {
    expect(remainingPhases("back", at("to raft", phase))).toEqual({ phases });
  });

  test.each(["open", "deliver", "done"] as const)(
    "a rollback from phase %s is refused, because peers may be ahead of the backups",
    (phase) => {
      expect(remainingPhases("back", at("to raft", phase))).toEqual({
        refused: "the channels are open again, so peers may have blocks that the backups do not have",
      });
    },
  );

  test("an interrupted rollback repeats its current phase", () => {
    expect(remainingPhases("back", at("back", "restore"))).toEqual({
      phases: ["restore", "start", "reopen"],
    });
    expect(remainingPhases("back", at("back", "reopen"))).toEqual({ phases: ["reopen"] });
    expect(remainingPhases("back", undefined)).toEqual({
      refused: "there is nothing to roll back: no migration was started",
    });
  });
});
