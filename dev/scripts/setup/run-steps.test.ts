import { expect, test } from "vitest";
import { runSteps, textReporter } from "./run-steps.js";
import type { Step } from "./step.js";

const silent = { line: () => undefined, end: () => undefined };
const valid: Step["run"] = async () => ({ outcome: "created", detail: "1.0" });

test("direct and indirect dependents of a failed step are skipped, and the other steps run", async () => {
  const steps: Step[] = [
    { id: "a", title: "A", group: "tools", run: () => Promise.reject(new Error("no A. Run: get-a")) },
    { id: "b", title: "B", group: "tools", needs: ["a"], run: valid },
    { id: "c", title: "C", group: "tools", needs: ["b"], run: valid },
    { id: "d", title: "D", group: "tools", run: valid },
  ];
  const results = await runSteps(steps, silent);
  expect(results.map(({ id, outcome, detail }) => [id, outcome, detail])).toEqual([
    ["a", "failed", "no A. Run: get-a"],
    ["b", "skipped", "needs: A"],
    ["c", "skipped", "needs: B"],
    ["d", "created", "1.0"],
  ]);
});

test("a step does not wait for steps that it does not need", async () => {
  let finishA = () => {};
  const b = new Promise<void>((resolve) => {
    finishA = resolve;
  });
  const steps: Step[] = [
    { id: "a", title: "A", group: "tools", run: (onLine) => b.then(() => valid(onLine)) },
    { id: "b", title: "B", group: "tools", run: (onLine) => valid(onLine).finally(finishA) },
  ];
  expect((await runSteps(steps, silent)).map(({ outcome }) => outcome)).toEqual(["created", "created"]);
});

test("a result is printed on one line, and any further lines of an error are indented", () => {
  const written: string[] = [];
  textReporter((line) => written.push(line)).end({
    id: "engine",
    title: "Docker engine",
    outcome: "failed",
    seconds: 2.5,
    detail: "no answer\nlast line",
  });
  expect(written.join("\n").split("\n")).toEqual([
    "failed   Docker engine                         2.5 s  no answer",
    "         last line",
  ]);
});
