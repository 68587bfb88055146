import { spawn } from "node:child_process";
import { devNull } from "node:os";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Findings } from "../result.js";
import { seededRandom } from "../seeded-random.js";
import { shuffleWithEarly } from "./overlap.js";
import type { StackCommands } from "./overlap-commands.js";
import { expectTrueAvailability, rehearseBackups } from "./overlap-invariants.js";

/** A stack whose commands print these values in turn. One with `failed` exits with 1. */
function answering(...answers: object[]): StackCommands & { readonly lines: string[] } {
  const lines: string[] = [];
  return {
    lines,
    log: devNull,
    async spawn(_program, args) {
      const answer = answers[lines.push(args.join(" ")) - 1] ?? {};
      const script = `echo "$0"; exit ${"failed" in answer ? 1 : 0}`;
      return spawn("sh", ["-c", script, JSON.stringify(answer)], { stdio: ["ignore", "pipe", "pipe"] });
    },
  };
}

const problemsOf = (findings: Findings) => findings.result("", 0).problems;

test("with any seed, the first five rounds have every early fault, and the later ones the rest", async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const order = shuffleWithEarly(seededRandom(seed), [..."xyz"], [..."abcd"]);
      expect(order.slice(0, 5)).toEqual(expect.arrayContaining([..."xyz"]));
      expect(order.toSorted().join("")).toBe("abcdxyz");
    }),
  );
});

test.each([
  { states: ["available"], commits: true, commands: "ended", problems: 0 },
  { states: ["available", "unavailable"], commits: false, commands: "ended", problems: 1 },
  { states: ["available", "available"], commits: false, commands: "running", problems: 1 },
  { states: ["available", "unavailable"], commits: false, commands: "running", problems: 0 },
  { states: ["unavailable"], commits: false, commands: "ended", problems: 0 },
] as const)(
  "status says $states, commits: $commits, commands $commands: $problems problems",
  async ({ states, commits, commands, problems }) => {
    const findings = new Findings(() => {});
    const stack = answering(...states.map((state) => ({ channels: [{ state }] })));
    const waitForCommits = () => (commits ? Promise.resolve() : Promise.reject(new Error("no commit")));
    await expectTrueAvailability(stack, { waitForCommits }, findings, commands);
    expect(problemsOf(findings)).toHaveLength(problems);
  },
);

test("each complete backup is rehearsed once, and must pass", async () => {
  const findings = new Findings(() => {});
  const listed = [{ id: "a", rehearsal: {} }, { id: "b", isPartial: true }, { id: "c" }, { id: "d" }];
  const stack = answering(listed, { unchecked: ["kafka1"] }, { failed: "rehearse" });
  expect(await rehearseBackups(stack, findings)).toEqual(["c passed, not checked: kafka1", "d failed"]);
  expect(stack.lines.at(-1)).toBe("backup rehearse d --json --yes");
  expect(problemsOf(findings)).toEqual([expect.stringContaining("backup d is complete, but fails")]);
});
