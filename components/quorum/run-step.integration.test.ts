import { expect, test } from "vitest";
import { runStep } from "./run-step.js";

test("a failed step rejects with its own error message", async () => {
  await expect(runStep({ step: "no-such-step", spec: {} })).rejects.toThrow('unknown step "no-such-step"');
});

test("a step receives its spec and secrets, and resolves when it succeeds", async () => {
  // With `data: keep`, the teardown reads its spec and contacts no server.
  const spec = { step: "teardown", stack: "prod", network: "3f9a", data: "keep", servers: [] };
  await expect(runStep({ step: "teardown", spec, secrets: { key: "PEM" } })).resolves.toBeUndefined();
});
