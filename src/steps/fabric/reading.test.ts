import { expect, test } from "vitest";
import { Deadline, pollUntil, TimeoutError } from "../../runtime/poll.js";
import { responsesDiffer } from "./smoke.js";
import { endorsingOrganizations } from "./verification.js";

test.each([
  { policy: "OR('A.peer','B.peer')", organizations: ["A"] },
  { policy: "OR('B.peer')", organizations: ["B"] },
  { policy: "AND('B.peer','C.member')", organizations: ["B", "C"] },
  { policy: "OutOf(2,'A.peer','B.peer','C.peer')", organizations: ["A", "B"] },
  { policy: "/Channel/Application/Endorsement", organizations: ["A", "B"] },
  { policy: "ANY Endorsement", organizations: ["A"] },
  { policy: "ALL Endorsement", organizations: ["A", "B", "C"] },
])("$policy is endorsed by $organizations", ({ policy, organizations }) => {
  expect(endorsingOrganizations(policy, ["A", "B", "C"])).toEqual(organizations);
});

test("the error names a policy that peers cannot satisfy", () => {
  expect(() => endorsingOrganizations("OR('A.admin')", ["A"])).toThrow(
    "peers of A cannot satisfy OR('A.admin')",
  );
});

test.each([
  { answers: { a: "10", b: "10" }, differ: false },
  { answers: { a: "10", b: "11" }, differ: true },
  { answers: {}, differ: false },
])("responsesDiffer returns $differ for $answers", ({ answers, differ }) =>
  expect(responsesDiffer(answers)).toBe(differ),
);

test("a timeout reports the last observed state", async () => {
  const probe = async () => ({ instead: "orderer0 down" });
  await expect(pollUntil(new Deadline(0), "an orderer", probe)).rejects.toThrow(
    new TimeoutError("timed out after 0 s waiting for an orderer; last observed: orderer0 down"),
  );
});
