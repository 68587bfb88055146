import * as fc from "fast-check";
import { expect, test } from "vitest";
import { seededRandom } from "../seeded-random.js";
import { drawFiscoSteps, operationNames } from "./fisco-schedule.js";
import { duplicateMembers, quorumLosses } from "./quorum-history.js";
import { drawSteps } from "./schedule.js";

const choices = {
  quorums: { a: ["a1", "a2", "a3"], b: ["b1", "b2"] },
  edits: { level: { rolls: "a" }, batch: {} },
  mistakes: ["typo"],
};

test("the same seed produces the same steps, even in a shorter run, and every run ends with a heal step", async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const long = drawSteps(seededRandom(seed), 30, choices);
      expect(drawSteps(seededRandom(seed), 10, choices)).toEqual([...long.slice(0, 9), { op: "heal" }]);
    }),
  );
});

test("no quorum gets a second fault before it is healed", async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const faulty = new Set<string>();
      for (const step of drawSteps(seededRandom(seed), 40, choices)) {
        if (step.op === "heal") faulty.clear();
        if (step.op !== "fault") continue;
        expect(faulty).not.toContain(step.member.charAt(0));
        if (step.fault !== "crash") faulty.add(step.member.charAt(0));
      }
    }),
  );
});

test.each([
  { before: "abc", events: "kill a, die a, start a, kill b", losses: 0 },
  { before: "abc", events: "kill a, kill b, start a", losses: 1 },
  { before: "bc", events: "kill b, kill b, die b", losses: 1 },
  { before: "bc", events: "kill a", losses: 0 },
  { before: "bc", events: "die b", losses: 0 },
  { before: "abc", events: "die a, kill b", losses: 1 },
])(
  "with members $before running, the events $events contain $losses quorum losses caused by a command",
  ({ before, events, losses }) => {
    const history = events.split(", ").map((event, timeMs) => {
      const [action = "", member = ""] = event.split(" ");
      return { timeMs, action, member, host: "s1" };
    });
    const quorums = () => [{ name: "q", members: [..."abc"], needed: 2 }];
    const running = [...before].map((member) => ({ member, host: "s1" }));
    expect(quorumLosses(quorums, running, history)).toHaveLength(losses);
  },
);

test.each([
  { member: "a", losses: 1 },
  { member: "b", losses: 0 },
])("with weights, stopping $member causes $losses quorum losses", ({ member, losses }) => {
  const quorums = () => [{ name: "q", members: [..."abc"], weights: { a: 2 }, needed: 3 }];
  const running = [..."abc"].map((one) => ({ member: one, host: "s1" }));
  expect(quorumLosses(quorums, running, [{ timeMs: 0, action: "kill", member, host: "s1" }])).toHaveLength(
    losses,
  );
});

test.each([
  { events: "kill s1, die s1, start s2", duplicates: 0 },
  { events: "die s1, start s1", duplicates: 0 },
  { events: "kill s1, start s2, die s1", duplicates: 1 },
  { events: "die s1, start s2, start s1", duplicates: 1 },
])("a member that runs on s1 is duplicated $duplicates times by $events", ({ events, duplicates }) => {
  const history = events.split(", ").map((event, timeMs) => {
    const [action = "", host = ""] = event.split(" ");
    return { timeMs, action, host, member: "a" };
  });
  expect(duplicateMembers([{ member: "a", host: "s1" }], history)).toHaveLength(duplicates);
});

test("on FISCO BCOS, a shorter run is a prefix of a longer one, and a long run applies every operation", async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const long = drawFiscoSteps(seededRandom(seed), 80);
      expect(drawFiscoSteps(seededRandom(seed), 10)).toEqual([...long.slice(0, 9), { op: "heal" }]);
      const applied = long.flatMap((step) => (step.op === "apply" ? step.edit.split(":", 1) : []));
      expect(new Set(applied)).toEqual(new Set(operationNames));
    }),
    { numRuns: 20 },
  );
});
