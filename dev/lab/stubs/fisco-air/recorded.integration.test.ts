import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { stubCommand } from "./testing/chain.js";
import { type Answers, collectAnswers } from "./testing/situations.js";

const recorded: Answers = Object.fromEntries(
  readFileSync(join(import.meta.dirname, "testing/record/answers.jsonl"), "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line)),
);

/** Keys whose values depend on the build, on gas, or on how contract addresses are derived. */
const anyText = new Set(["buildTime", "gitCommitHash", "platform", "gasUsed"]);
/** Keys whose hex digits depend on the encoding of blocks and receipts. Their prefix and length are compared. */
const anyDigits = /^(hash|\w+(?<!transaction)Hash|\w*[cC]ontractAddress)$/;

/** The timer of 3.16.4 can expire once more after a block, if it learns late that the pool is empty. That decides these views. */
const afterIdleTimeout = /^(new sealer: .*node4|two down: .*|another genesis: .*node3)$/;

/** Replaces the values that differ between two runs of the real node, or that the stub does not simulate. */
function comparable(label: string, answer: unknown): unknown {
  const digits = (text: string) => text.replace(/[\da-f]{40,}/i, (found) => `${found.length} digits`);
  const revive = (key: string, value: unknown): unknown => {
    if (key === "featureKeys" || key === "supportConfigs") return undefined;
    if (afterIdleTimeout.test(label) && ["view", "changeCycle", "timeout"].includes(key)) return typeof value;
    // The number of view changes depends on timing, and so does the leader.
    if (key === "view" || key === "changeCycle") return value === 0 ? 0 : `positive ${typeof value}`;
    if (key === "leaderIndex" || anyText.has(key)) return typeof value;
    // The real node answers a malformed request with an uninitialised id and version.
    if ((key === "id" || key === "jsonrpc") && ["invalid JSON", "no params"].includes(label))
      return typeof value;
    if (typeof value !== "string") return value;
    if (value.startsWith("{")) return { text: JSON.parse(value, revive) };
    return anyDigits.test(key) || label === "hash of block 0" ? digits(value) : value;
  };
  return JSON.parse(JSON.stringify(answer), revive);
}

let replayed: Answers;
beforeAll(async () => {
  replayed = await collectAnswers(await stubCommand());
}, 600_000);

test("the recording covers all situations", () => {
  expect(Object.keys(replayed)).toEqual(Object.keys(recorded));
});

test.each(Object.keys(recorded))("the stub answers as the real node: %s", (label) => {
  expect(comparable(label, replayed[label])).toEqual(comparable(label, recorded[label]));
});
