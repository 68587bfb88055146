import { expect, test } from "vitest";
import { explainExitLog } from "../networks.js";

test.each([
  ["runtime/cgo: pthread_create failed: Operation not permitted", true],
  [
    'Failed to start thread "GC Thread#0" - pthread_create failed (EPERM) for attributes: stacksize: 1024k',
    true,
  ],
  ["Failed to create thread: Operation not permitted (1)", true],
  ["runtime/cgo: pthread_create failed: Resource temporarily unavailable", false],
])("the log line %s is blamed on the engine's seccomp profile: %s", (line, isBlamed) => {
  expect(/Upgrade Docker Engine to 20\.10\.10/.test(explainExitLog(line) ?? "")).toBe(isBlamed);
});
