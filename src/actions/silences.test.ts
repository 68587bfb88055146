import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { plan } from "../../test/support/topology/observations.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import { type SignalsSpec, Silences } from "./silences.js";

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const broker = plan.services.find(({ name }) => name === "kafka1") as PlannedService;

/** Returns silences whose writes take 1 s, and a function that reads when the maintenance and the outage end. */
function operation() {
  const stored: Record<string, number> = {};
  const silences = new Silences(
    plan,
    async ({ signals }) => {
      await new Promise((resolve) => setTimeout(resolve, 1000));
      Object.assign(stored, signals);
    },
    () => {},
  );
  return {
    silences,
    ends: () => [stored["monitoring.maintenance.kafka1"], stored["monitoring.outage.kafka1"]],
  };
}

test.each([
  { seconds: 5, until: 40_000 },
  { seconds: 115, until: 149_000 },
  { seconds: 900, until: 600_000 },
])("if an update is killed after $seconds s, its silence ends at $until ms", async ({ seconds, until }) => {
  const { silences, ends } = operation();
  void silences.add("maintenance", broker);
  await vi.advanceTimersByTimeAsync(seconds * 1000);
  expect(ends()).toEqual([until, 0]);
});

test("a renewal that is in progress does not restore an ended silence", async () => {
  const { silences, ends } = operation();
  void silences.add("outage", broker);
  await vi.advanceTimersByTimeAsync(10_500);
  void silences.end([]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(ends()).toEqual([0, 0]);
});

test("a failed write is only a warning", async () => {
  const warn = vi.fn();
  const silences = new Silences(plan, () => Promise.reject(new Error("disk full")), warn);
  await silences.add("outage", broker);
  await vi.advanceTimersByTimeAsync(60_000);
  await silences.end([]);
  expect(warn.mock.calls).toEqual([["alerts for kafka1 are not silenced: disk full"]]);
});

test.each([
  { seconds: 5, until: 600_000 },
  { seconds: 1205, until: 1_800_000 },
  { seconds: 7200, until: 3_600_000 },
])("after $seconds s, the monitoring server silences another until $until ms", async ({ seconds, until }) => {
  const monitoring = { targets: [{ server: "p1", path: "/metrics" }] } as never;
  const send = vi.fn(async (_: SignalsSpec) => {});
  const silences = new Silences({ ...plan, monitoring }, send, () => {});
  await silences.addServer("k1");
  await vi.advanceTimersByTimeAsync(seconds * 1000);
  expect(send.mock.lastCall?.[0]).toMatchObject({
    members: [{ server: { name: "p1" } }],
    signals: { "monitoring.server.k1": until },
  });
  await silences.end([]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(send.mock.lastCall?.[0].signals).toEqual({ "monitoring.server.k1": 0 });
});
