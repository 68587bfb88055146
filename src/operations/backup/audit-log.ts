/** The audit log in a backup. Each backup also has the entries of the previous one, so pruning loses none. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { withAuditLog } from "../../actions/records/audit.js";
import { identityOf, mergedEvents } from "../../actions/records/audit-entries.js";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import type { ServerOutput } from "../../runtime/connection-pool.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { readEvents } from "../event-file.js";
import type { StackRef } from "../stack/stack-ref.js";
import { listText } from "../text/lines.js";
import { laterBackups, type Manifest, readBackup, readSavedFile } from "./catalog.js";
import type { BackupStore } from "./restic.js";

/** It has the output of `audit --json`. */
const fileName = "audit.jsonl";

interface Stack {
  readonly stackRef: StackRef;
  readonly plan: Plan;
  readonly store: BackupStore;
}

/** Returns a backup's entries as the servers had them. */
async function savedLines(store: BackupStore, snapshot: string): Promise<ServerOutput["lines"]> {
  return (await readSavedFile(store, snapshot, `/${fileName}`)).split("\n").flatMap((line) => {
    const { servers } = parseJsonFields(line);
    const names: unknown[] = Array.isArray(servers) && servers.length > 0 ? servers : [""];
    return names.map((server) => ({ server: String(server), line }));
  });
}

/**
 * Writes the shared log, this machine's and that of the previous backup into a directory. What cannot be read only causes a
 * warning, because it must not prevent a backup of the ledgers.
 * @param previous the snapshot of the previous backup, if it has a log
 */
export async function saveAuditLog(
  { stackRef, plan, store }: Stack,
  previous: string | undefined,
  directory: string,
): Promise<void> {
  const problems: string[] = [];
  const skip = (error: unknown) => void problems.push(messageOf(error));
  const [saved = [], shared, local] = await Promise.all([
    previous === undefined ? [] : savedLines(store, previous).catch(skip),
    withAuditLog(recordLocationOf(plan), (log) => log.readEvents()).catch(skip),
    readEvents(stackRef).catch(skip),
  ]);
  problems.push(...(shared?.errors ?? []));
  if (problems.length > 0) logWarning(listText("the backup's audit log may be incomplete", problems));
  const own = local?.events.filter(({ stack }) => stack === stackRef.label) ?? [];
  const events = mergedEvents([...saved, ...(shared?.lines ?? [])], own);
  await writeFile(join(directory, fileName), events.map((one) => `${JSON.stringify(one)}\n`).join(""));
}

/** Adds the entries that the shared log lacks, from the network's latest backup. A failure only causes a warning. */
export async function restoreAuditLog({ plan, store, manifest }: Stack & { readonly manifest: Manifest }) {
  try {
    const [{ id } = manifest] = await laterBackups(store, manifest);
    const latest = await readBackup(store, plan.stack, id);
    if (!latest.manifest.hasAuditLog) return;
    const saved = mergedEvents(await savedLines(store, latest.snapshot), []);
    await withAuditLog(recordLocationOf(plan), async (log) => {
      const present = new Set(mergedEvents((await log.readEvents()).lines, []).map(identityOf));
      const missing = saved.filter((one) => !present.has(identityOf(one)));
      if (missing.length > 0)
        await log.appendEvents(missing.map(({ servers: _, ...event }) => ({ ...event, restored: true })));
    });
  } catch (error) {
    logWarning(
      `the audit log was not restored, but stays in the backups as ${fileName}: ${messageOf(error)}`,
    );
  }
}
