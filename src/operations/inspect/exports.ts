/** What the servers or the namespace know about the certificates that applications hold. */

import { openRecordStore } from "../../actions/records/open.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { logWarning } from "../../runtime/scope.js";
import type { Status } from "../../state/status.js";
import { renewalOf, warningDays } from "../../topology/health/drift/certificates.js";
import {
  exportPrefix,
  exportSignal,
  keyId,
  newestExport,
  roundingMs,
} from "../../topology/health/exports.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import { exportables, leafLifetime } from "../../topology/networks.js";
import type { CommandContext } from "../command-context.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";

type RecordAccess = Pick<CommandContext, "plan" | "connections">;

/** An exported certificate that its application must replace. */
export interface OutdatedExport {
  /** As in the stack output `certificates`. */
  readonly identity: string;
  /** ISO 8601. */
  readonly notAfter: string;
  /** `renewed` means that a newer certificate exists, and that the exported one raises no alert yet. */
  readonly state: "renewed" | "expiring" | "expired";
  readonly command: string;
  /** All of the above, for a person. */
  readonly text: string;
}

const replicasOf = ({ plan, connections }: RecordAccess) =>
  openRecordStore(recordLocationOf(plan), connections).signalReplicas(exportPrefix);

async function withAccess<T>(stackRef: StackRef, work: (access: RecordAccess) => Promise<T>): Promise<T> {
  const plan = await openStack(stackRef).deployed(() => {});
  return ConnectionPool.during((connections) => work({ plan, connections }), failFast);
}

/**
 * Records an export on the servers that respond, and warns if none does. Call it after the files are written, so that a
 * failed export ends no alert.
 * @param identity as in the stack output `certificates`
 */
export async function recordExport(stackRef: StackRef, identity: string, pem: string): Promise<void> {
  const { key, notAfter } = summarize(pem);
  const values = { [exportSignal(identity, key)]: Date.parse(notAfter) };
  const writes = await withAccess(stackRef, (access) =>
    Promise.allSettled(replicasOf(access).map(({ write }) => write(values))),
  );
  if (writes.every(({ status }) => status === "rejected"))
    logWarning(
      "no server has recorded this export, so the alarm export-expiry does not know it. When one is reachable, export the certificate again",
    );
}

/** Checks whether an identity has been exported, but never with the key of this certificate. */
export async function hasUnexportedKey(stackRef: StackRef, identity: string, pem: string): Promise<boolean> {
  const signals = (await withAccess(stackRef, readReplicas)).map(({ found }) => found);
  const own = exportSignal(identity, summarize(pem).key);
  return !!newestExport({ certificate: identity }, Infinity, signals) && !signals.some((one) => own in one);
}

/** Returns a function that checks whether a key's fingerprint is in an export. It returns undefined if no server responds. */
export async function exportedKeys(stackRef: StackRef): Promise<(key: string) => boolean | undefined> {
  const replicas = await withAccess(stackRef, readReplicas);
  const ids = new Set(
    replicas.flatMap(({ found }) => Object.keys(found)).map((one) => one.split(".").at(-1)),
  );
  return (key) => (replicas.length > 0 ? ids.has(keyId(key)) : undefined);
}

/** Returns the copies that respond. Unreachable servers are reported elsewhere. */
async function readReplicas(access: RecordAccess) {
  const reads = await Promise.allSettled(
    replicasOf(access).map(async (one) => ({ ...one, found: await one.read() })),
  );
  return reads.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
}

async function newestExports(access: RecordAccess, { outputs: { certificates = {} } }: Status) {
  const issued = exportables(access.plan).filter(({ certificate }) => certificates[certificate]);
  const replicas = issued.length > 0 ? await readReplicas(access) : [];
  const signals = replicas.map(({ found }) => found);
  return issued.flatMap((exportable) => {
    const issuedMs = Date.parse(certificates[exportable.certificate] ?? "");
    const found = newestExport(exportable, issuedMs, signals);
    return found ? { ...found, exportable, issuedMs } : [];
  });
}

/** Returns the identities whose newest export expires soon, or has a successor. It needs no secret of the state. */
export async function outdatedExports(access: RecordAccess, status: Status): Promise<OutdatedExport[]> {
  const newest = await newestExports(access, status);
  const lifetime = leafLifetime(access.plan);
  return newest.flatMap(({ exportable, expiresMs, issuedMs }) => {
    const identity = exportable.certificate;
    const isRenewed = issuedMs - expiresMs > roundingMs;
    const daysLeft = (expiresMs - Date.now()) / 86_400_000;
    const isSoon = daysLeft < warningDays(identity, lifetime);
    if (!isSoon && !isRenewed) return [];
    const state = daysLeft <= 0 ? "expired" : isSoon ? "expiring" : "renewed";
    const notAfter = new Date(expiresMs).toISOString();
    const command = `npx consortium ${exportable.command} --stack ${access.plan.stack}`;
    const first = isRenewed ? "" : `${renewalOf(identity)}, then `;
    const text = `the exported certificate of ${identity} ${state === "expired" ? "expired" : "expires"} ${notAfter}; ${first}run ${command}`;
    return { identity, notAfter, state, command, text } as const;
  });
}

/** The expiry of each identity's newest export, in milliseconds, by the name of its signal. */
export type ExportRecords = Readonly<Record<string, number>>;

export async function readExports(access: RecordAccess, status: Status): Promise<ExportRecords> {
  const newest = await newestExports(access, status);
  return Object.fromEntries(newest.map(({ signal, expiresMs }) => [signal, expiresMs]));
}

/** Gives these exports to the servers that were off at the time, or are new. A server that fails is skipped. */
export async function replicateExports(access: RecordAccess, exports: ExportRecords): Promise<void> {
  if (Object.keys(exports).length === 0) return;
  await Promise.allSettled(
    (await readReplicas(access)).map(({ found, write }) => {
      const missing = Object.entries(exports).filter(
        ([signal, expiresMs]) => (found[signal] ?? 0) < expiresMs,
      );
      return missing.length > 0 && write(Object.fromEntries(missing));
    }),
  );
}

export async function exportFindings(access: RecordAccess, status: Status): Promise<StatusFinding[]> {
  return (await outdatedExports(access, status))
    .filter(({ state }) => state !== "renewed")
    .map(({ state, text }) => ({
      level: state === "expired" ? "bad" : "warn",
      subject: "application",
      message: text,
      alarm: "export-expiry",
    }));
}
