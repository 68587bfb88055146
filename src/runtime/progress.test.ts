import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { conditionOf, joinConditions } from "./condition.js";
import { Deadline, pollUntil } from "./poll.js";
import { formatDuration, Progress } from "./progress.js";

test.each([
  { seconds: 0, text: "0s" },
  { seconds: 59, text: "59s" },
  { seconds: 60, text: "1m" },
  { seconds: 3599, text: "59m 59s" },
  { seconds: 7500, text: "2h 5m" },
  { seconds: 86_400, text: "1d" },
  { seconds: 273_600, text: "3d 4h" },
])("$seconds seconds are formatted as $text", ({ seconds, text }) => {
  expect(formatDuration(seconds)).toBe(text);
});

describe("a wait for a height", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  test.each([
    { at: 310, of: 5000, hasAdvanced: true, estimate: " (21 blocks/s, 3m 44s left)" },
    { at: 300, of: 5100, hasAdvanced: true, estimate: " (20 blocks/s, 8m left)" },
    { at: 200, of: 5100, hasAdvanced: true, estimate: " (10 blocks/s, not faster than the ledger grows)" },
    { at: 100, of: 5100, hasAdvanced: false, estimate: "" },
    { at: 50, of: 5000, hasAdvanced: false, estimate: "" },
  ])("10 s after height 100 of 5000: $at of $of$estimate", ({ at, of, hasAdvanced, estimate }) => {
    const progress = new Progress();
    progress.observe([conditionOf("a: ", { at: 100, of: 5000 })]);
    vi.advanceTimersByTime(10_000);
    expect(progress.observe([conditionOf("a: ", { at, of })])).toEqual({
      hasAdvanced,
      text: `a: height ${at} of ${of}${estimate}`,
      key: "a: ",
    });
  });

  test("follows each of several heights in one condition", () => {
    const heights = (b: number, of: number) =>
      joinConditions([conditionOf("a: ", { at: 1, of }), conditionOf("b: ", { at: b, of })], "; ");
    const progress = new Progress();
    progress.observe([heights(1, 8)]);
    expect(progress.observe([heights(1, 9)])).toMatchObject({ hasAdvanced: false, key: "a: ; b: " });
    expect(progress.observe([heights(2, 9)]).hasAdvanced).toBe(true);
  });

  test("ends only when the height stops rising", async () => {
    let probes = 0;
    const ended = pollUntil(new Deadline(10), "a", async () => ({
      observed: conditionOf({ at: Math.min(++probes, 500), of: 900 }),
    })).catch(String);
    await vi.runAllTimersAsync();
    expect(await ended).toContain("last observed: height 500 of 900");
  });
});
