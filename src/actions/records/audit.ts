/** The audit log that all operators share, on the servers or in the namespace. */

import { AsyncLocalStorage } from "node:async_hooks";
import { caller } from "../../runtime/caller.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Action } from "../action.js";
import { locationOfMembers, openRecordStore } from "./open.js";
import type { EventArguments, RecordLocation, SharedEvent } from "./record-store.js";

type Entry = Omit<SharedEvent, "user" | "host">;

/** Records an event of this user. @throws Error with each server's reason, if none has stored it */
export function shareEvent(location: RecordLocation, entry: Entry): Promise<void> {
  return ConnectionPool.during(
    (connections) => openRecordStore(location, connections).appendEvent({ ...entry, ...caller() }),
    failFast,
  );
}

/** Reports an event that could not be recorded. The work continues, because it may be a revocation or a recovery. */
export function warnUnrecorded(kind: SharedEvent["kind"], error: unknown): void {
  logWarning(`this ${kind} is not in the shared audit log: ${messageOf(error)}`);
}

const runningCommand = new AsyncLocalStorage<string>();

/** Runs `work`, and attributes its signatures and overrides to a command. Outside a command, none is recorded. */
export const asCommand = <T>(command: string, work: () => T): T => runningCommand.run(command, work);

async function record(kind: Entry["kind"], location: () => RecordLocation, details: EventArguments) {
  const command = runningCommand.getStore();
  if (command === undefined) return;
  try {
    await shareEvent(location(), { kind, time: new Date().toISOString(), command, arguments: details });
  } catch (error) {
    warnUnrecorded(kind, error);
  }
}

/** Records a signature on the servers of these nodes. Call it before the signature is sent. It never throws. */
export function recordSignature(
  nodes: Parameters<typeof locationOfMembers>[0],
  details: EventArguments & { readonly signers: readonly string[] },
): Promise<void> {
  return record("signature", () => locationOfMembers(nodes), details);
}

/** Records the IDs that an update accepts. It never throws. */
export const recordOverride: Action<RecordLocation & { readonly accepted: readonly string[] }> = {
  run: ({ accepted, ...location }) => record("override", () => location, { accepted }),
};
