import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";

/** The record of a network-wide migration that runs in phases. It is stored on each server. */
export interface Migration {
  readonly network: string;
  /** Start time, ISO 8601. */
  readonly since: string;
  /** The operator who started it: `user@host`. */
  readonly by: string;
  /** The direction, e.g. `to raft` or `back`. */
  readonly direction: string;
  /** The most recently started phase; `done` when all have finished. */
  readonly phase: string;
}

/** Path of the record on a server. */
export const migrationFile = (stack: string, root = ""): string =>
  storedPaths(stack, root).record("migration");

/** Returns a shell command that prints a server's record, if any, after the word `migration`. */
export function showMigration(stack: string, root = ""): string {
  const file = quote(migrationFile(stack, root));
  return `if [ -f ${file} ]; then echo "migration $(cat ${file})"; fi`;
}

/** Returns a shell condition that is true while a migration is in progress. */
export function isMigrating(stack: string, root = ""): string {
  const file = quote(migrationFile(stack, root));
  return `[ -f ${file} ] && ! grep -q '"phase":"done"' ${file}`;
}
