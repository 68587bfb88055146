import type { Progress } from "../../topology/fabric/migration/phases.js";
import type { Migration } from "../gates/migration.js";
import { serverRecord } from "../gates/server-record.js";

/** The progress of a consensus migration, as stored on each server. */
export type MigrationRecord = Migration & Progress;

/** Scripts that read and write the migration record. */
export const migrationRecord = serverRecord<MigrationRecord>("migration");
