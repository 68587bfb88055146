import { expect, test } from "vitest";
import { settingsWith } from "../../../test/support/topology/rules/stack.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { evaluateAge, readBackupFindings } from "./backup-records.js";

const hour = 3_600_000;

test.each([
  { hours: [75, 10], message: undefined },
  { hours: [73, Number.NaN], message: "the latest backup is 1d 3h old" },
  { hours: [Number.NaN], message: "no backup was created on these servers" },
  { hours: [10, 500], message: "the latest backup is 3d 18h old" },
])(
  "at hour 100, with a limit of 26 hours and records of the hours $hours: $message",
  ({ hours, message }) => {
    const times = hours.map((one) => one * hour);
    expect(evaluateAge(times, 26 * hour, 100 * hour)[0]?.message).toBe(message);
  },
);

test.each([
  { tier: "production", backup: undefined, alarms: ["backup-missing"] },
  { tier: "production", backup: "none", alarms: [] },
  { tier: "trial", backup: undefined, alarms: [] },
])("in tier $tier with backup $backup, status has the alarms $alarms", async ({ alarms, ...raw }) => {
  const plan = planNetwork(settingsWith(raw), { stack: "prod" });
  const sources = { file: "Pulumi.none.yaml", applied: { raw, origin: "program" } } as const;
  const findings = await readBackupFindings(plan, sources, undefined, new ConnectionPool());
  expect(findings.map(({ alarm }) => alarm)).toEqual(alarms);
});
