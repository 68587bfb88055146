import { ConnectionPool } from "../../runtime/connection-pool.js";
import { agreedRecord } from "../../topology/fabric/migration/phases.js";
import { targets } from "../../topology/fabric/migration/targets.js";
import { openRecordStore } from "../records/open.js";
import type { Step } from "../step.js";
import { type MigrationRecord, migrationRecord } from "./migration-record.js";
import type { MigratedSpec } from "./specs.js";

/** Verifies from the servers' records that the consensus was migrated, and prints the genesis settings' transition. */
export const migrated: Step<MigratedSpec> = {
  run: ({ stack, servers, way, transition }) =>
    ConnectionPool.during(async (connections) => {
      const found = await Promise.all(
        openRecordStore({ stack, servers }, connections)
          .replicas<MigrationRecord>(migrationRecord)
          .map((replica) => replica.read()),
      );
      // A server that joins in this run belongs to no network yet.
      const own = found.flatMap(({ network, record }, index) =>
        network === undefined
          ? []
          : [[servers[index]?.name ?? "", record?.network === network ? record : undefined] as const],
      );
      const agreed = agreedRecord(way, way, Object.fromEntries(own));
      if ("refused" in agreed) throw new Error(`${stack}: ${agreed.refused}`);
      const { record } = agreed;
      if (record?.way === way && record.phase === "done") return { ...transition, at: record.since };
      throw new Error(
        `${stack} has not been migrated ${way} yet${record ? `, its migration is in phase ${record.phase}` : ""}; nothing was changed.\n` +
          `Next: revert the stack file, run ./consortium ${targets[way].command}, then edit the stack file as instructed.`,
      );
    }),
};
