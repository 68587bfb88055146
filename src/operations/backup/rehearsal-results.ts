/** The results of `backup rehearse`, each a small snapshot, because an append-only repository cannot change a tag. */

import { z } from "zod";
import type { ListedBackup, Manifest } from "./catalog.js";
import type { BackupStore } from "./restic.js";

/** Not the stack repository, whose latest snapshot must be a backup for `restic restore latest`. */
const resultRepository = "rehearsals";

const listed = z.array(z.object({ time: z.string().default(""), tags: z.array(z.string()).default([]) }));

/** A backup with its latest rehearsal, if it has had one. The time is in ISO 8601. */
export interface RehearsedBackup extends ListedBackup {
  readonly rehearsal?: { readonly hasPassed: boolean; readonly time: string };
}

/** Stores a result. @throws UsageError */
export async function recordRehearsal(
  store: BackupStore,
  { stack, id }: Manifest,
  problems: readonly string[],
) {
  const repository = store.repository(resultRepository);
  const tags = `rehearsal:${id},${problems.length === 0 ? "passed" : "failed"}`;
  const args = ["backup", "--host", stack, "--tag", tags, "--stdin", "--stdin-filename", "rehearsal.json"];
  await repository.prepare();
  await repository.run(args, { stdin: JSON.stringify({ backup: id, problems }) });
}

/** Adds the latest result to each backup. @throws UsageError */
export async function withRehearsals(
  store: BackupStore,
  stack: string,
  backups: readonly ListedBackup[],
): Promise<RehearsedBackup[]> {
  const printed = await store
    .repository(resultRepository)
    .runIfExists(["snapshots", "--json", "--no-lock", "--host", stack]);
  // restic lists the oldest first.
  const results = listed.parse(JSON.parse(printed ?? "[]"));
  return backups.map((backup) => {
    const last = results.findLast(({ tags }) => tags.includes(`rehearsal:${backup.id}`));
    return last
      ? { ...backup, rehearsal: { hasPassed: last.tags.includes("passed"), time: last.time } }
      : backup;
  });
}
