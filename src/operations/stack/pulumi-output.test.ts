import { expect, test } from "vitest";
import { failureOf } from "./pulumi-output.js";

const update = `Updating (dev):
 +  consortium:gate:Ready peers-Org1-ready **creating failed** error: peers-Org1 has lost its data
Diagnostics:
  consortium:gate:Ready (peers-Org1-ready):
    warning: not refreshed
    error: peers-Org1 has lost its data
      at least one member must have it (see above)
    Next: restore it
         program.mjs:55   const network = await Consortium.fromStackFile("ledger", {
         consortium — /srv/ledger/node_modules/consortium/components/program.ts:1
      ┌─ index.ts:23
    >23│     new Quorum();
      └─

  pulumi:pulumi:Stack (consortium-dev):
    error: update failed
    failed to deliver log message.
    error: Error: Channel has been shut down
    original message: Summary of changes
    error: Error: no provider
        at load (file:///srv/ledger/index.js:3:9)
        at async Promise.all (index 0)

Resources:
    124 unchanged
`;

test("a failed update is reported with its errors and their remedies, and without frames", () => {
  expect(failureOf({ stdout: update, stderr: "" }).split("\n")).toEqual([
    "  error: peers-Org1 has lost its data",
    "    at least one member must have it (see above)",
    "  Next: restore it",
    "  error: Error: no provider",
  ]);
});

test("another failure is reported with its last lines", () => {
  expect(failureOf({ stdout: "", stderr: "error: no stack named 'dev' found\n" })).toBe(
    "  error: no stack named 'dev' found",
  );
});
