import { expect, onTestFinished, test, vi } from "vitest";
import { sleep } from "./poll.js";
import { reportingWaits, waitingFor } from "./waiting.js";

test("only late servers are named, when one is added and then every 15 s", async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const done = reportingWaits(
    (line) => lines.push(`${Date.now() / 1000} s: ${line}`),
    () =>
      Promise.all([
        waitingFor("s1", sleep(1000)),
        waitingFor("s4", sleep(5000), 4),
        waitingFor("s2", sleep(30_000)),
        sleep(3000).then(() => waitingFor("s3", sleep(5000))),
      ]),
  );
  await vi.advanceTimersByTimeAsync(60_000);
  await done;
  expect(lines).toEqual(["2 s: waiting for s2", "5 s: waiting for s2, s3", "20 s: waiting for s2"]);
});
