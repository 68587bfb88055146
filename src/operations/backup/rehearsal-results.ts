/** The results of `backup rehearse`, each a small snapshot, because an append-only repository cannot change a tag. */

import { z } from "zod";
import type { ListedBackup, Manifest } from "./catalog.js";
import type { BackupStore } from "./restic.js";

/** Not the stack repository, whose latest snapshot must be a backup for `restic restore latest`. */
const resultRepository = "rehearsals";

const listed = z.array(z.object({ time: z.string().default(""), tags: z.array(z.string()).default([]) }));

/** `partly passed` means that some nodes or private data were not checked. */
const results = ["passed", "partly passed", "failed"] as const;

type Result = (typeof results)[number];

const tagOf = (result: Result) => result.replace(" ", "-");

/** A backup with its latest rehearsal, if it has had one. The time is in ISO 8601. */
export interface RehearsedBackup extends ListedBackup {
  readonly rehearsal?: { readonly result: Result; readonly time: string };
}

/** Stores a result. @throws UsageError */
export async function recordRehearsal(
  store: BackupStore,
  { stack, id }: Manifest,
  { problems, unchecked }: Readonly<Record<"problems" | "unchecked", readonly string[]>>,
) {
  const repository = store.repository(resultRepository);
  const result = problems.length > 0 ? "failed" : unchecked.length > 0 ? "partly passed" : "passed";
  const tags = `rehearsal:${id},${tagOf(result)}`;
  const args = ["backup", "--host", stack, "--tag", tags, "--stdin", "--stdin-filename", "rehearsal.json"];
  await repository.prepare();
  await repository.run(args, { stdin: JSON.stringify({ backup: id, problems, unchecked }) });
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
  const recorded = listed.parse(JSON.parse(printed ?? "[]"));
  return backups.map((backup) => {
    const last = recorded.findLast(({ tags }) => tags.includes(`rehearsal:${backup.id}`));
    const result = results.find((one) => last?.tags.includes(tagOf(one)));
    return last && result ? { ...backup, rehearsal: { result, time: last.time } } : backup;
  });
}
