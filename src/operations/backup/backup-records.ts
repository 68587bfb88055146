/** What the servers store about backups. */

import { openRecordStore } from "../../actions/records/open.js";
import { type RecordType, recordLocationOf } from "../../actions/records/record-store.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { formatDuration } from "../../runtime/progress.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { lacksBackupChoice } from "../../topology/rules/backup.js";
import type { CommandContext } from "../command-context.js";
import { commandHooks } from "../networks.js";
import { readSettings, type SettingsSources } from "../stack/project.js";
import { operationsOf } from "../target.js";

/** The record `{ timeMs, keys }`, with the start and the {@link keysDigest} of the latest complete backup. */
export const latestBackup: RecordType = { name: "backup", ignoreCorrupt: true };

/** The record `{ services }`, with the server's services that a backup has stopped and not yet started. */
const stoppedByBackup: RecordType = { name: "backup-stopped", ignoreCorrupt: true };

type RecordAccess = Pick<CommandContext, "plan" | "connections">;

/** Returns the services that an interrupted backup may have left stopped. A server can name only its own services. */
export async function readStopped(
  context: RecordAccess,
  among = context.plan.services,
): Promise<PlannedService[]> {
  const found = await Promise.all(
    replicasOf(context, among).map(async ({ replica, own }) => {
      const named = [(await replica.read().catch(() => undefined))?.record?.services].flat();
      return own.filter(({ name }) => named.includes(name));
    }),
  );
  return found.flat();
}

/** Returns each server's record with its own services. A namespace has one record for all. */
function replicasOf({ plan, connections }: RecordAccess, services: readonly PlannedService[]) {
  return openRecordStore(recordLocationOf(plan), connections)
    .replicas<{ readonly services?: unknown }>(stoppedByBackup)
    .map((replica) => ({
      replica,
      own: services.filter(({ server }) => plan.servers.length === 0 || server === replica.name),
    }))
    .filter(({ own }) => own.length > 0);
}

/** Records on their servers that these services are about to stop, or that they are running again. */
export async function writeStopped(
  context: CommandContext,
  services: readonly PlannedService[],
  state: "stopping" | "running",
): Promise<void> {
  await Promise.all(
    replicasOf(context, services).map(({ replica, own }) =>
      replica.write(state === "stopping" ? { services: own.map(({ name }) => name) } : undefined),
    ),
  );
}

/** Takes these services over from a killed backup: ends its jobs and pauses, and their automatic restart. */
export async function cancelRestarts(
  context: CommandContext,
  services: readonly PlannedService[],
): Promise<void> {
  const left = context.plan.backup ? await readStopped(context, services) : [];
  for (const service of left)
    await (await operationsOf(context.plan).backup()).removeJob(service, context.connections);
  await writeStopped(context, left, "running");
}

/** Returns a value that changes with the keys and the revocations in a state. */
export function keysDigest(state: StateExport): string {
  const status = statusIn(state);
  const revocations = commandHooks.flatMap((hooks) => hooks.backup.revocations?.list(status) ?? []);
  return sha256(String([...status.privateKeys.versions, ...revocations].sort())).slice(0, 16);
}

const notSetUp: StatusFinding = {
  level: "warn",
  subject: "backup",
  message: "backups are not set up",
  alarm: "backup-missing",
};

/** Warns if backups are not set up or one is due, and names what a backup has stopped. Undefined if no server responds. */
export async function readBackupFindings(
  plan: Plan,
  sources: SettingsSources,
  state: StateExport | undefined,
  connections: ConnectionPool,
): Promise<StatusFinding[] | undefined> {
  if (!plan.backup) return lacksBackupChoice(plan, readSettings(sources).raw) ? [notSetUp] : [];
  const replicas = openRecordStore(recordLocationOf(plan), connections).replicas<{
    timeMs?: unknown;
    keys?: unknown;
  }>(latestBackup);
  const [stopped, ...found] = await Promise.all([
    readStopped({ plan, connections }),
    ...replicas.map((replica) => replica.read().catch(() => undefined)),
  ]);
  if (found.every((one) => one === undefined)) return undefined;
  const due = evaluateAge(
    found.map((one) => Number(one?.record?.timeMs)),
    plan.backup.maxAgeMs,
    Date.now(),
  );
  const keys = state && keysDigest(state);
  if (due.length === 0 && keys && found.every((one) => one?.record?.keys !== keys))
    due.push({
      level: "warn",
      subject: "backup",
      message: "keys or revocations have changed since the latest complete backup",
      alarm: "backup-overdue",
    });
  const message =
    "a backup has stopped it. If that was killed, the service starts by itself, or with npx consortium service start";
  return [...due, ...stopped.map(({ name }): StatusFinding => ({ level: "warn", subject: name, message }))];
}

/** The clock of the machine that created the backup may be ahead by this much. */
export const skewMs = 300_000;

/** @param timesMs the servers' records. A later time than now is ignored, because it would hide every missed backup */
export function evaluateAge(timesMs: readonly number[], maxAgeMs: number, nowMs: number): StatusFinding[] {
  const latest = Math.max(...timesMs.filter((time) => time <= nowMs + skewMs));
  if (nowMs - latest <= maxAgeMs) return [];
  const message = Number.isFinite(latest)
    ? `the latest backup is ${formatDuration(Math.floor((nowMs - latest) / 1000))} old`
    : "no backup was created on these servers";
  return [{ level: "warn", subject: "backup", message, alarm: "backup-overdue" }];
}
