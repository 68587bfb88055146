import { Deadline, until } from "../../../steps/fabric/wait.js";
import type { StatusReport } from "../../../topology/status/report.js";
import type { Bed } from "../../bed.js";

/** Polls `./consortium status` until a condition holds. @throws Error with the last findings after 6 minutes */
export function untilStatus(
  bed: Bed,
  what: string,
  holds: (report: StatusReport) => boolean,
): Promise<StatusReport> {
  return until(new Deadline(360), what, async () => {
    const report = JSON.parse((await bed.stack.ask("status")).stdout) as StatusReport;
    return holds(report) ? { done: report } : { instead: JSON.stringify(report.findings) };
  });
}

/** Waits until all services are healthy. */
export async function untilGood(bed: Bed): Promise<void> {
  await bed.whole();
  await untilStatus(bed, "the network to be healthy", ({ good }) => good);
}
