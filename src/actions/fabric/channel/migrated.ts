import { ConnectionPool } from "../../../runtime/connection-pool.js";
import { agreedRecord } from "../../../topology/fabric/migration/phases.js";
import { targets } from "../../../topology/fabric/migration/targets.js";
import type { Action } from "../../action.js";
import { openRecordStore } from "../../records/open.js";
import type { MigratedSpec } from "../specs.js";
import { type MigrationRecord, migrationRecord } from "./migration-record.js";

/** Checks the migration record on each server, and returns the transition to record in the genesis settings. */
export const migrated: Action<MigratedSpec, Record<string, never>, MigratedSpec["transition"]> = {
  run: ({ stack, servers, direction, transition }) =>
    ConnectionPool.during(async (connections) => {
      const found = await Promise.all(
        openRecordStore({ stack, servers }, connections)
          .replicas<MigrationRecord>(migrationRecord)
          .map((replica) => replica.read()),
      );
      // Skip servers that are added in this run, because they have no ownership record yet.
      const own = found.flatMap(({ network, record }, index) =>
        network === undefined
          ? []
          : [[servers[index]?.name ?? "", record?.network === network ? record : undefined] as const],
      );
      const agreed = agreedRecord(direction, direction, Object.fromEntries(own));
      if ("refused" in agreed) throw new Error(`${stack}: ${agreed.refused}`);
      const { record } = agreed;
      if (record?.direction === direction && record.phase === "done")
        return { ...transition, at: record.since };
      throw new Error(
        `${stack} has not been migrated ${direction} yet${record ? ` (the migration is in phase ${record.phase})` : ""}; nothing was changed.\n` +
          `Next: revert your change to the stack file and run npx consortium ${targets[direction].command}. That command prints the changes to make afterwards.`,
      );
    }),
};
