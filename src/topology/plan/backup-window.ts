/** The times at which `maintain` may start a backup. */

import { type BackupSettings, weekdays } from "../../config/backup-schema.js";

type Window = NonNullable<BackupSettings["window"]>;

const dayMs = 86_400_000;

const sinceMidnightMs = (time: string) => Date.parse(`1970-01-01T${time}Z`);

const lengthMs = ({ from, until }: Window) =>
  (sinceMidnightMs(until) - sinceMidnightMs(from) + dayMs) % dayMs || dayMs;

export function isInWindow(window: Window, now: Date): boolean {
  const shifted = new Date(now.getTime() - sinceMidnightMs(window.from));
  return (
    window.days.some((day) => day === weekdays[shifted.getUTCDay()]) &&
    shifted.getTime() % dayMs < lengthMs(window)
  );
}

/** Returns the age in ms from which the latest backup is overdue. */
export function maxBackupAgeMs({ maxAge, window }: Pick<BackupSettings, "maxAge" | "window">): number {
  if (!window) return maxAge;
  const days = window.days.map((day) => weekdays.indexOf(day)).sort();
  const gaps = days.map((day, index) => (days[index + 1] ?? Math.min(...days) + 7) - day);
  return Math.max(maxAge, Math.max(...gaps) * dayMs + lengthMs(window));
}
