import type { Progress } from "../../../topology/fabric/migration/phases.js";
import type { Migration } from "../../records/migration.js";
import type { RecordType } from "../../records/record-store.js";

/** The progress of a consensus migration, as stored on each server. */
export type MigrationRecord = Migration & Progress;

/** The stored record. */
export const migrationRecord: RecordType = { name: "migration" };
