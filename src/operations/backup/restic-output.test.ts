import { expect, onTestFinished, test, vi } from "vitest";
import * as scope from "../../runtime/scope.js";
import { ResticOutput } from "./restic-output.js";

test("a run without progress is reported with restic's last error, until it ends", () => {
  vi.useFakeTimers();
  const log = vi.spyOn(scope, "logProgress").mockReturnValue();
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  {
    using output = new ResticOutput("peer0");
    vi.advanceTimersByTime(20_000);
    output.onStdout(Buffer.from('{"message_type":"status","bytes_restored":5}\n'));
    vi.advanceTimersByTime(40_000);
    output.onStderr(Buffer.from("Load(<index/1>) returned error, retrying after 1s: connection refused\n"));
    vi.advanceTimersByTime(30_000);
  }
  vi.advanceTimersByTime(60_000);
  expect(log.mock.calls.flat()).toEqual([
    "peer0: restic has made no progress for 40 s, and keeps trying: it has reported no error",
    "peer0: restic has made no progress for 70 s, and keeps trying: Load(<index/1>) returned error, retrying after 1s: connection refused",
  ]);
});
