/** The audit log that all operators share, on the servers or in the namespace. */

import { AsyncLocalStorage } from "node:async_hooks";
import type { CertificateSummary } from "../../protocols/formats/certificate-summary.js";
import { caller } from "../../runtime/caller.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Action } from "../action.js";
import { parseJsonFields } from "./lease-scripts.js";
import { locationOfMembers, openRecordStore } from "./open.js";
import type { EventArguments, RecordLocation, RecordStore, SharedEvent } from "./record-store.js";

type Entry = Omit<SharedEvent, "user" | "host">;

/** Runs `work` on the log. A server that does not respond delays it only briefly. */
export function withAuditLog<T>(
  location: RecordLocation,
  work: (log: Pick<RecordStore, "appendEvents" | "readEvents">) => Promise<T>,
): Promise<T> {
  return ConnectionPool.during((connections) => work(openRecordStore(location, connections)), failFast);
}

/** Records an event of this user. @throws Error with each server's reason, if none has stored it */
export function shareEvent(location: RecordLocation, entry: Entry): Promise<void> {
  return withAuditLog(location, (log) => log.appendEvents([{ ...entry, ...caller() }]));
}

/** Reports an event that could not be recorded. The work continues, because it may be a revocation or a recovery. */
export function warnUnrecorded(kind: string, error: unknown): void {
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

type Act = Pick<Entry, "kind" | "arguments">;

/** A certificate on a revocation list. For a client CA, `identity` names that CA. */
export interface RevokedSerial {
  readonly identity: string;
  readonly serial: string;
}

const revocationOf = ({ identity, serial }: RevokedSerial): Act => ({
  kind: "revoked",
  arguments: { name: identity, serial },
});

/**
 * Appends `acts`, and those of `certificates` that the log lacks. It has one if most of the servers that respond have it, so
 * one server cannot keep it from the others. @throws Error if no server has stored them
 */
function appendNew(location: RecordLocation, acts: readonly Act[], certificates: readonly Act[]) {
  const command = runningCommand.getStore();
  if (command === undefined) return Promise.resolve();
  const keyOf = (one: Partial<Record<keyof Act, unknown>>) => JSON.stringify([one.kind, one.arguments]);
  return withAuditLog(location, async (log) => {
    const { lines, errors } = await log.readEvents();
    // A namespace has one log, and no server.
    const responding = Math.max(1, location.servers.length - errors.length);
    const copies = Map.groupBy(lines, ({ line }) => keyOf(parseJsonFields(line)));
    const missing = certificates.filter(
      (one) => new Set(copies.get(keyOf(one))?.map(({ server }) => server)).size <= responding / 2,
    );
    const common = { time: new Date().toISOString(), ...caller(), command };
    const events = [...acts, ...missing].map((one) => ({ ...common, ...one }));
    if (events.length > 0) await log.appendEvents(events);
  });
}

/** Records each of these revocations once. Call it before their CRL is sent. It never throws. */
export function recordRevocations(
  location: RecordLocation,
  revoked: readonly RevokedSerial[],
): Promise<void> {
  return appendNew(location, [], revoked.map(revocationOf)).catch((error: unknown) =>
    warnUnrecorded("revocation", error),
  );
}

export interface UpdateRecord extends RecordLocation {
  readonly update: EventArguments;
  /** All certificates of the stack, not only the new ones. */
  readonly issued: readonly CertificateSummary[];
  readonly revoked: readonly RevokedSerial[];
}

/** Records an update, and each of its certificates once. @throws Error if no server has stored them */
export const recordUpdate: Action<UpdateRecord> = {
  run: ({ update, issued, revoked, ...location }) =>
    appendNew(
      location,
      [{ kind: "update", arguments: update }],
      [
        ...issued.map(
          ({ name, serial, issuer, notBefore, notAfter }): Act => ({
            kind: "issued",
            arguments: { name, serial, issuer, notBefore, notAfter },
          }),
        ),
        ...revoked.map(revocationOf),
      ],
    ),
};
