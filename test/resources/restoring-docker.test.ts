import { expect, test, vi } from "vitest";
import * as steps from "../../components/action.js";
import { withCouchdb } from "../../src/topology/testing/stack.js";
import { expectRestoreGate } from "./restoring.js";
import { referencedStack } from "./stack.js";

test("during a restore, an update creates every volume and starts no container", () =>
  expectRestoreGate(
    withCouchdb({ ...referencedStack(), accept: ["kafka-plaintext", "state-database-mixed"] }),
    {
      volume: /^docker:.*:Volume$/,
      workload: /^docker:.*:Container$/,
    },
  ));

test.each([
  { phase: "discarding", gates: 1 },
  { phase: "writing", gates: 1 },
  { phase: "written", gates: 1 },
  { phase: "starting", gates: 0 },
  { phase: "running", gates: 0 },
])("a restore in the phase $phase adds $gates gates to an update", ({ phase, gates }) => {
  const step = vi.spyOn(steps, "ActionResource").mockImplementation(class {} as never);
  const marker = { urn: "::restore", name: "restore", type: restoreMarkerType, outputs: { phase } };
  expect(awaitRestore("test", [marker], [])).toHaveLength(gates);
  step.mockRestore();
});
