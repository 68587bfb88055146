import { spawn } from "node:child_process";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { freePort } from "../../../../test/support/runtime/ports.js";
import { tryRun } from "../../../runtime/process.js";
import { isBlocked, probeScripts } from "./probe-policies.js";

afterEach(() => void vi.useRealTimers());

/** Whether a connection works, given the policy's state, the seconds since it was set, and how often it was. */
type Cluster = (allows: boolean, seconds: number, changes: number) => boolean;

test.each<[string, Cluster, string]>([
  ["enforces at once", (allows) => allows, "true"],
  ["needs 15 s for each change", (allows, seconds) => allows === seconds >= 15, "true"],
  ["enforces nothing", () => true, "false"],
  [
    "enforces nothing, and loses two connections in a row",
    (_, seconds) => seconds < 3 || seconds > 4,
    "false",
  ],
  ["connects no pods", () => false, "cannot connect although a NetworkPolicy allows it: refused"],
  ["loses the server pod", (_allows, _seconds, changes) => changes === 1, "cannot connect"],
])("the probe of a cluster that %s", async (_title, connects, expected) => {
  vi.useFakeTimers();
  const policy = { allows: false, since: 0, changes: 0 };
  const result = isBlocked(
    async () =>
      connects(policy.allows, (Date.now() - policy.since) / 1000, policy.changes) ? undefined : "refused",
    async (rules) =>
      void Object.assign(policy, {
        allows: "ingress" in rules,
        since: Date.now(),
        changes: policy.changes + 1,
      }),
  ).then(String, String);
  await vi.runAllTimersAsync();
  expect(await result).toContain(expected);
});

// The lab's images have BusyBox, so the end-to-end test runs the other branch.
test("with Perl, the client prints the server's word, and nothing without a server", async () => {
  const words = ["sh", "127.0.0.1", String(await freePort())];
  const connect = async () => (await tryRun(["sh", "-c", probeScripts.client, ...words])).stdout;
  expect(await connect()).toBe("");
  const server = spawn("sh", ["-c", probeScripts.server, ...words], { stdio: "ignore" });
  onTestFinished(() => void server.kill());
  await expect.poll(connect, { timeout: 10_000 }).toBe("reached");
  expect(await connect()).toBe("reached");
});
