import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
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
    { later: "height 310 of 5000", hasAdvanced: true, estimate: " (21 blocks/s, 3m 44s left)" },
    { later: "height 300 of 5100", hasAdvanced: true, estimate: " (20 blocks/s, 8m left)" },
    {
      later: "height 200 of 5100",
      hasAdvanced: true,
      estimate: " (10 blocks/s, not faster than the ledger grows)",
    },
    { later: "height 100 of 5100", hasAdvanced: false, estimate: "" },
    { later: "height 50 of 5000", hasAdvanced: false, estimate: "" },
  ])("10 s after height 100 of 5000: $later$estimate", ({ later, hasAdvanced, estimate }) => {
    const progress = new Progress();
    progress.observe(["a: height 100 of 5000"]);
    vi.advanceTimersByTime(10_000);
    expect(progress.observe([`a: ${later}`])).toEqual({
      hasAdvanced,
      text: `a: ${later}${estimate}`,
      key: "a: ",
    });
  });

  test("ends only when the height stops rising", async () => {
    let probes = 0;
    const ended = pollUntil(new Deadline(10), "a", async () => ({
      observed: `height ${Math.min(++probes, 500)} of 900`,
    })).catch(String);
    await vi.runAllTimersAsync();
    expect(await ended).toContain("last observed: height 500 of 900");
  });
});
