import { Deadline, pollUntil } from "../../../../src/runtime/poll.js";
import type { StatusReport } from "../../../../src/topology/health/status/report.js";
import type { TestEnvironment } from "../../test-environment.js";

/** Polls `npx consortium status` until a condition holds. @throws Error with the last findings after 6 minutes */
export function waitForStatus(
  testEnv: TestEnvironment,
  what: string,
  holds: (report: StatusReport) => boolean,
): Promise<StatusReport> {
  return pollUntil(new Deadline(360), what, async () => {
    const report = JSON.parse((await testEnv.stack.tryConsortium("status")).stdout) as StatusReport;
    return holds(report) ? { done: report } : { observed: JSON.stringify(report.findings) };
  });
}

/** Waits until all services are healthy. */
export async function waitForHealthyStatus(testEnv: TestEnvironment): Promise<void> {
  await testEnv.waitUntilHealthy();
  await waitForStatus(testEnv, "the network to be healthy", ({ healthy }) => healthy);
}
