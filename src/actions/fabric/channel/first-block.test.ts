import { expect, test } from "vitest";
import { firstDeliveredBlock } from "./first-block.js";

const block = Uint8Array.of(1);
const unknown = { status: "NOT_FOUND", info: "" };
const silent = { status: "SERVICE_UNAVAILABLE", info: "" };

test.each([
  { title: "a block from one orderer suffices", answers: [unknown, silent, block], attempt: { done: block } },
  {
    title: "a channel counts as new if no orderer has it",
    answers: [unknown, unknown],
    attempt: { done: "none" },
  },
  {
    title: "a channel does not count as new while an orderer is unavailable",
    answers: [unknown, silent],
    attempt: { observed: "SERVICE_UNAVAILABLE" },
  },
])("$title", ({ answers, attempt }) => {
  expect(firstDeliveredBlock(answers)).toEqual(attempt);
});
