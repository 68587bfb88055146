import { expect, test } from "vitest";
import { Deadline, pollUntil, TimeoutError } from "../../runtime/poll.js";
import { responsesDiffer } from "./chaincode/smoke.js";

test.each([
  { answers: { a: "10", b: "10" }, differ: false },
  { answers: { a: "10", b: "11" }, differ: true },
  { answers: {}, differ: false },
])("responsesDiffer returns $differ for $answers", ({ answers, differ }) =>
  expect(responsesDiffer(answers)).toBe(differ),
);

test("a timeout reports the last observed state", async () => {
  const probe = async () => ({ observed: "orderer0 down" });
  await expect(pollUntil(new Deadline(0), "an orderer", probe)).rejects.toThrow(
    new TimeoutError("timed out after 0 s waiting for an orderer; last observed: orderer0 down"),
  );
});
