import { Deadline, until } from "../../../steps/fabric/wait.js";
import type { StatusReport } from "../../../topology/status/report.js";
import type { Bed } from "../../bed.js";

/** Asks `./consortium status` until its report is as wanted. @throws Error with the last findings after 6 minutes */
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

/** Waits until everything serves. */
export async function untilGood(bed: Bed): Promise<void> {
  await bed.whole();
  await untilStatus(bed, "the network to be good", ({ good }) => good);
}
