import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { StateExport } from "../../state/export.js";
import type { StackRef } from "./stack-ref.js";

/** Returns a new path, next to the audit log, for the state that an operation replaces. */
export function stateBackupPath({ file, label }: StackRef, operation: string): string {
  return join(
    dirname(file),
    ".consortium",
    `${label}-before-${operation}-${new Date().toISOString().replace(/[:.]/g, "-")}.json`,
  );
}

/** Saves a state with its secrets encrypted. @returns the path */
export function saveStateBackup(path: string, state: StateExport): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify(state), { mode: 0o600 });
  return path;
}
