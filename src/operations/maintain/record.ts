/** What the servers or the namespace store about the runs of `maintain`. */

import { openRecordStore } from "../../actions/records/open.js";
import { type RecordType, recordLocationOf } from "../../actions/records/record-store.js";
import { formatDuration } from "../../runtime/progress.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import {
  type MaintainStep,
  maintainMaxAgeMs,
  maintainSteps,
  signalName,
} from "../../topology/plan/monitoring/signals.js";
import { skewMs } from "../backup/backup-records.js";
import type { CommandContext } from "../command-context.js";

const recordType: RecordType = { name: "maintain", ignoreCorrupt: true };

/** The latest run. Times are in ms since 1970, and 0 means never. */
export interface MaintainRecord {
  readonly timeMs: number;
  /** The steps that need a person. */
  readonly attention: readonly MaintainStep[];
  readonly prunedMs: number;
  readonly rehearsedMs: number;
}

type RecordAccess = Pick<CommandContext, "plan" | "connections">;

const storeOf = ({ plan, connections }: RecordAccess) => openRecordStore(recordLocationOf(plan), connections);

/** Returns undefined if no server responds. */
export async function readRecord(access: RecordAccess): Promise<MaintainRecord | undefined> {
  const replicas = storeOf(access).replicas<unknown>(recordType);
  const found = await Promise.all(replicas.map((replica) => replica.read().catch(() => undefined)));
  const records = found.filter((one) => one !== undefined).map(({ record }) => record);
  return records.length > 0 ? mergeRecords(records, Date.now()) : undefined;
}

/** Combines untrusted replicas. Each time is the lower median, so that one server cannot claim a run or postpone a step. */
export function mergeRecords(replicas: readonly unknown[], nowMs: number): MaintainRecord {
  const timeIn = (replica: unknown, field: keyof MaintainRecord) => {
    const time: unknown = Object(replica)[field];
    return typeof time === "number" && time > 0 && time <= nowMs + skewMs ? time : 0;
  };
  const sorted = (field: keyof MaintainRecord) =>
    replicas.map((one) => timeIn(one, field)).sort((a, b) => a - b);
  const median = (field: keyof MaintainRecord) => sorted(field)[(replicas.length - 1) >> 1] ?? 0;
  const latestMs = sorted("timeMs").at(-1);
  const named = replicas
    .filter((one) => timeIn(one, "timeMs") === latestMs)
    .flatMap((one) => Object(one).attention);
  return {
    timeMs: median("timeMs"),
    attention: maintainSteps.filter((step) => named.includes(step)),
    prunedMs: median("prunedMs"),
    rehearsedMs: median("rehearsedMs"),
  };
}

/** Stores a run for `status` and for monitoring, wherever that is possible. @throws Error if no server stores it */
export async function writeRecord(access: RecordAccess, record: MaintainRecord): Promise<void> {
  const { timeMs, attention } = record;
  const store = storeOf(access);
  const signals = Object.fromEntries([
    ...maintainSteps.map((step) => [signalName.attention(step), attention.includes(step) ? timeMs : 0]),
    [signalName.maintain, timeMs],
  ]);
  const writes = store.replicas(recordType).map((replica) => replica.write(record));
  await Promise.allSettled([...writes, access.plan.monitoring && store.signal(signals)]);
  await Promise.any(writes).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

/** Warns if nothing runs `maintain`, or its latest run needs a person. Unreachable servers are reported elsewhere. */
export async function maintainFindings(access: RecordAccess): Promise<StatusFinding[]> {
  const record = await readRecord(access);
  if (!record) return [];
  const warning = (alarm: string, message: string): StatusFinding[] => [
    { level: "warn", subject: "maintain", message, alarm },
  ];
  const ageMs = Date.now() - record.timeMs;
  if (ageMs > maintainMaxAgeMs && access.plan.tier !== "trial")
    return warning(
      "maintain-overdue",
      record.timeMs > 0
        ? `its latest run was ${formatDuration(Math.floor(ageMs / 1000))} ago`
        : "it has never run, so nothing renews the certificates",
    );
  return record.attention.length > 0
    ? warning("maintain-failed", `its latest run needs a person for: ${record.attention.join(", ")}`)
    : [];
}
