import type { BackupSettings } from "../../config/backup-schema.js";
import { type OperationRequest, operation } from "../operation.js";
import { sizeText } from "../text/size.js";
import { table } from "../text/table.js";
import { planPrune, prune } from "./catalog.js";
import { type RehearsedBackup, withRehearsals } from "./rehearsal-results.js";
import { openStore, storeOf } from "./restic.js";

/** Formats backups as a table. */
export function backupTable(backups: readonly RehearsedBackup[]): readonly string[] {
  return table([
    ["BACKUP", "NETWORK", "SIZE", "", "REHEARSAL"],
    ...backups.map(({ id, network, bytes, isPartial, rehearsal }) => [
      id,
      network,
      sizeText(bytes),
      isPartial ? "partial" : "complete",
      rehearsal ? `${rehearsal.result} on ${rehearsal.time.slice(0, 10)}` : "none",
    ]),
  ]);
}

/** Deletes the backups that the retention policy does not keep. A restore may be reading one of them. */
export const pruneOperation = operation("backup prune", {
  async observe(
    { stackRef, once }: OperationRequest,
    { retention }: Partial<Pick<BackupSettings, "retention">>,
  ) {
    const store = await once("store", async () => {
      const { prune: own, ...settings } = (await openStore(stackRef)).settings;
      return storeOf({
        ...settings,
        retention: retention ?? settings.retention,
        repository: own?.repository ?? settings.repository,
        key: own?.key ?? settings.key,
        env: { ...settings.env, ...own?.env },
      });
    });
    const report = await once("backups", () => planPrune(store, stackRef.label));
    const shown = await once("rehearsals", () => withRehearsals(store, stackRef.label, report.removed));
    return { store, report, shown };
  },
  procedure({ store, report, shown }, { stackRef }) {
    const { kept, removed } = report;
    const intent = [
      `stack ${stackRef.stack}: keep ${kept.length} of ${kept.length + removed.length} backups`,
      ...(removed.length > 0 ? ["delete these:", ...backupTable(shown)] : []),
    ];
    if (kept.length === 0) return { report, intent };
    return {
      report,
      intent,
      audit: { backups: removed.map(({ id }) => id) },
      // restic has its own locks.
      lease: { services: [], others: "none" },
      phases: [{ name: "prune", run: () => prune(store, stackRef.label, report) }],
    };
  },
});
