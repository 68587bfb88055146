import { expect, test } from "vitest";
import { isInWindow, maxBackupAgeMs } from "./backup-window.js";

const hourMs = 3_600_000;

// 2027-01-09 is a Saturday.
test.each([
  { from: "01:00", until: "05:00", at: "09T00:59", isInside: false },
  { from: "01:00", until: "05:00", at: "09T01:00", isInside: true },
  { from: "01:00", until: "05:00", at: "09T05:00", isInside: false },
  { from: "01:00", until: "05:00", at: "10T02:00", isInside: false },
  { from: "23:00", until: "02:00", at: "10T01:00", isInside: true },
  { from: "23:00", until: "02:00", at: "09T01:00", isInside: false },
  { from: "00:00", until: "00:00", at: "09T23:59", isInside: true },
])("Saturdays from $from until $until include $at: $isInside", ({ from, until, at, isInside }) => {
  expect(isInWindow({ days: ["Sat"], from, until }, new Date(`2027-01-${at}Z`))).toBe(isInside);
});

test.each([
  { days: ["Sun"], maxAge: 26, hours: 172 },
  { days: ["Fri", "Mon"], maxAge: 26, hours: 100 },
  { days: ["Sun"], maxAge: 400, hours: 400 },
] as const)(
  "with a window on $days and maxAge $maxAge h, a backup is overdue after $hours h",
  ({ days, maxAge, hours }) => {
    const window = { days: [...days], from: "01:00", until: "05:00" };
    expect(maxBackupAgeMs({ maxAge: maxAge * hourMs, window })).toBe(hours * hourMs);
  },
);
