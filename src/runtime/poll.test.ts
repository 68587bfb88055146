import { afterEach, expect, test, vi } from "vitest";
import { Deadline, pollUntil } from "./poll.js";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([
  { seconds: 10, lines: 0 },
  { seconds: 40, lines: 2 },
])("a wait of $seconds s prints $lines progress lines", async ({ seconds, lines }) => {
  vi.useFakeTimers({ now: 0 });
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const done = pollUntil(new Deadline(600), "peer0", async () =>
    Date.now() < seconds * 1000 ? { observed: "refused" } : { done: true },
  );
  await vi.runAllTimersAsync();
  await done;
  expect(write.mock.calls.flat()).toEqual(
    Array(lines).fill(expect.stringMatching(/^waiting for peer0, after \d+ s: refused\n$/)),
  );
});
