import { describe, expect, test } from "vitest";
import {
  contenders,
  isComplete,
  type Measured,
  ofCompleteRounds,
  operationsOf,
  roundsOf,
} from "./schedule.js";

describe("the schedule", () => {
  test("consortium runs on every network size, but the rolling change is measured only if brokers span several servers", () => {
    expect(operationsOf("consortium", 4)).toEqual([
      "first up",
      "preview",
      "second run",
      "change of one peer",
      "rolling change of all brokers",
      "destroy",
    ]);
    expect(operationsOf("consortium", 1)).toEqual([
      "first up",
      "preview",
      "second run",
      "change of one peer",
      "destroy",
    ]);
  });

  test("only consortium and the shell script run on Raft", () => {
    expect(operationsOf("consortium", 6)).not.toContain("rolling change of all brokers");
    expect(operationsOf("shell", 6)).toEqual(["first up", "destroy"]);
    expect(operationsOf("ansible", 6)).toEqual([]);
  });

  test("the other contenders run on 13 servers, with a second run if they are idempotent", () => {
    expect(operationsOf("ansible", 13)).toEqual(["first up", "second run", "destroy"]);
    expect(operationsOf("pyinfra", 13)).toEqual(["first up", "second run", "destroy"]);
    expect(operationsOf("shell", 13)).toEqual(["first up", "destroy"]);
    expect(operationsOf("shell", 4)).toEqual([]);
  });

  test("the floor follows consortium, whose number of resources it needs, and makes no change", () => {
    const rounds = roundsOf({ servers: [1], contenders, runs: 1 });
    expect(rounds.map(({ contender }) => contender)).toEqual(["consortium", "floor"]);
    expect(operationsOf("floor", 13)).toEqual(["first up", "preview", "second run", "destroy"]);
  });

  test("contenders alternate within each network size", () => {
    const rounds = roundsOf({ servers: [4, 13], contenders: ["consortium", "shell"], runs: 2 });
    expect(rounds.map(({ servers, run, contender }) => `${servers} ${run} ${contender}`)).toEqual([
      "4 1 consortium",
      "4 2 consortium",
      "13 1 consortium",
      "13 1 shell",
      "13 2 consortium",
      "13 2 shell",
    ]);
  });
});

describe("after an interruption", () => {
  const measured: Measured[] = [
    { servers: 13, run: 1, contender: "shell", operation: "first up" },
    { servers: 13, run: 1, contender: "shell", operation: "destroy" },
    { servers: 13, run: 2, contender: "shell", operation: "first up" },
  ];

  test("a round is complete when each of its operations was measured", () => {
    expect(isComplete({ servers: 13, run: 1, contender: "shell" }, measured)).toBe(true);
    expect(isComplete({ servers: 13, run: 2, contender: "shell" }, measured)).toBe(false);
    expect(isComplete({ servers: 13, run: 1, contender: "pyinfra" }, measured)).toBe(false);
  });

  test("an interrupted round is repeated in full", () => {
    expect(ofCompleteRounds(measured)).toEqual(measured.slice(0, 2));
  });
});
