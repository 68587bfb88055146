import type { Observation } from "./observed.js";
import type { StatusFinding } from "./report.js";
import { settledSeconds } from "./services.js";

/** Memory usage thresholds in percent. Source: Huawei BCS user guide, table 2-9. */
const memoryLevels = { warn: 80, bad: 90 } as const;

/** Reports servers and nodes that are low on memory or recently restarted. Each node is reported once. */
export function machinesAtRisk({ servers }: Pick<Observation, "servers">): StatusFinding[] {
  const found = Object.entries(servers).flatMap(
    ([server, { node, memoryPercent = 0, bootedSeconds = settledSeconds }]) => {
      const subject = node === undefined ? server : `node ${node}`;
      const level = memoryPercent > memoryLevels.bad ? "bad" : "warn";
      const short: StatusFinding = {
        level,
        subject,
        says: `${memoryPercent} % of its memory is in use`,
        alarm: "node-memory",
      };
      const booted: StatusFinding = {
        level: "warn",
        subject,
        says: `restarted ${bootedSeconds} s ago`,
        alarm: "node-restarted",
      };
      return [
        ...(memoryPercent > memoryLevels.warn ? [short] : []),
        ...(bootedSeconds < settledSeconds ? [booted] : []),
      ];
    },
  );
  return [...new Map(found.map((one) => [`${one.subject} ${one.alarm}`, one])).values()];
}
