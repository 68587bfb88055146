import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { conditionOf, type Reason } from "../../runtime/condition.js";
import { type ProbeResult, WaitError, waitUntil } from "./wait.js";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const unmet = (reason: Reason) => [{ member: "k1", ...conditionOf(reason) }];
const healthyResult: ProbeResult = { unmet: [], restarts: { k1: 0 } };

/** Runs a wait whose probe depends on the elapsed seconds. Returns its outcome, duration and probe count. */
async function wait(probe: (seconds: number) => ProbeResult, deadlineSeconds = 10) {
  const start = Date.now();
  let probes = 0;
  const output: string[] = [];
  const ended = waitUntil({
    deadlineSeconds,
    probe: async () => {
      probes += 1;
      return probe((Date.now() - start) / 1000);
    },
    logProgress: (line) => output.push(line),
  }).then(
    () => "passed",
    (error: unknown) => (error instanceof WaitError ? error.message : `threw ${error}`),
  );
  let end: string | undefined;
  void ended.then((text) => {
    end = text;
  });
  while (end === undefined) await vi.advanceTimersByTimeAsync(100);
  return { end, seconds: Math.round((Date.now() - start) / 1000), looks: probes, reported: output };
}

describe("waiting", () => {
  test("a wait whose first probe succeeds passes without a pause", async () => {
    expect(await wait(() => healthyResult)).toEqual({ end: "passed", seconds: 0, looks: 1, reported: [] });
  });

  test("a wait reports unmet conditions and passes soon after they hold", async () => {
    const waited = await wait((s) => (s < 3 ? { ...healthyResult, unmet: unmet("starts") } : healthyResult));
    expect(waited.end).toBe("passed");
    expect(waited.seconds).toBeLessThanOrEqual(4);
    expect(waited.reported).toEqual(["after 0 s: k1: starts"]);
  });

  test("a wait without progress fails at the deadline", async () => {
    const waited = await wait(() => ({ ...healthyResult, unmet: unmet("silent") }));
    expect(waited.end).toBe("timed out: no progress for 10 s");
    expect(waited.seconds).toBeGreaterThanOrEqual(10);
    expect(waited.seconds).toBeLessThanOrEqual(12);
  });

  test("progress extends the deadline", async () => {
    const waited = await wait((s) =>
      s < 60 ? { ...healthyResult, unmet: unmet(`height ${Math.floor(s / 5)}`) } : healthyResult,
    );
    expect(waited.end).toBe("passed");
  });

  test.each([
    { member: "is cut off", height: () => 9, end: "timed out: no progress for 10 s" },
    { member: "catches up", height: (seconds: number) => Math.floor(seconds), end: "passed" },
  ])(
    "when the target height keeps rising and a member $member, the result is $end",
    async ({ height, end }) => {
      const waited = await wait((s) => ({
        ...healthyResult,
        unmet: s < 60 ? unmet(conditionOf("has ", { at: height(s), of: 100 + Math.floor(s) })) : [],
      }));
      expect(waited.end).toBe(end);
    },
  );

  test("flapping between two states does not count as progress", async () => {
    const waited = await wait((s) => ({
      ...healthyResult,
      unmet: unmet(Math.floor(s) % 2 ? "running" : "exited"),
    }));
    expect(waited.end).toBe("timed out: no progress for 10 s");
    expect(waited.seconds).toBeLessThanOrEqual(14);
  });

  test("a container that was restarted passes only after running for 5 s", async () => {
    const waited = await wait((s) => ({
      unmet: s < 2 ? unmet("starts") : [],
      restarts: { k1: s < 1 ? 3 : 4 },
    }));
    expect(waited.end).toBe("passed");
    expect(waited.seconds).toBeGreaterThanOrEqual(6);
  });

  test("restarts before the wait began are ignored", async () => {
    expect((await wait(() => ({ unmet: [], restarts: { k1: 7 } }))).seconds).toBe(0);
  });

  test("a probe result can shorten the deadline until the next probe", async () => {
    const waited = await wait((s) => ({
      ...healthyResult,
      unmet: unmet("down"),
      ...(s < 3 ? {} : { deadlineSeconds: 4 }),
    }));
    expect(waited.end).toBe("timed out: no progress for 4 s");
    expect(waited.seconds).toBeLessThanOrEqual(6);
  });

  test("a wait fails before its deadline when a container is in a crash loop", async () => {
    const waited = await wait(
      (s) => ({ unmet: unmet("starts"), restarts: { k1: Math.min(5, Math.floor(s)) } }),
      300,
    );
    expect(waited.end).toBe("k1 was restarted 5 times while waiting for it to become ready");
    expect(waited.seconds).toBeLessThanOrEqual(43);
  });

  test("a broker that restarts until its old session expires is not in a crash loop", async () => {
    const restarts = (s: number) => ({ k1: Math.min(6, Math.floor(s / 4)) });
    const waited = await wait((s) => ({ unmet: s < 30 ? unmet("starts") : [], restarts: restarts(s) }), 300);
    expect(waited.end).toBe("passed");
  });
});
