import { afterEach, expect, test, vi } from "vitest";
import type { Runtime } from "../../runtime/runtime.js";
import { waitOrExplain } from "./wait-or-explain.js";

const runtime: Runtime = { to: () => Promise.reject(new Error("does not respond")) };

afterEach(() => vi.restoreAllMocks());

/** Waits for a broker that becomes ready after the given number of probes. Returns the standard error output. */
async function written(probes: number): Promise<string> {
  let observed = 0;
  const output = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  await waitOrExplain(
    {
      title: "kafka is not healthy",
      goal: "kafka is healthy",
      deadlineSeconds: 60,
      watched: [],
      probe: async () => {
        observed += 1;
        return { unmet: observed < probes ? [{ member: "kafka1", condition: "starts" }] : [], restarts: {} };
      },
    },
    runtime,
  );
  return output.mock.calls.map(([text]) => String(text)).join("");
}

test("a wait prints its progress and then a success message, because Pulumi shows the last line", async () => {
  expect(await written(2)).toBe(
    "waiting until kafka is healthy, after 0 s: kafka1: starts\nkafka is healthy, after 0 s\n",
  );
});

test("a wait that succeeds immediately prints nothing", async () => {
  expect(await written(1)).toBe("");
});
