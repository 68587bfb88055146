/**
 * Detects a stale Pulumi state. Every update increments a serial number, first in the state and then on the servers or
 * in the namespace. A killed run can therefore leave the servers behind the state, but never ahead of it.
 */

import { ConnectionPool, interactiveDialPolicy } from "../runtime/connection-pool.js";
import { scaled } from "../runtime/limits.js";
import { messageOf } from "../runtime/ssh/errors.js";
import type { DeploymentRecord, Revision } from "../state/deployment.js";
import { unfinishedIn, unfinishedText } from "../state/journal.js";
import type { KnownRevocations } from "../topology/network-type.js";
import type { Action } from "./action.js";
import { readReplicas } from "./records/journal.js";
import { openRecordStore } from "./records/open.js";
import type { RecordLocation, RecordReplica, RecordType } from "./records/record-store.js";
import { refuseForgotten } from "./records/revocations.js";

/** The location of a network's stored revision. */
export interface RevisionSpec extends RecordLocation {
  readonly network: string;
  /** The revision in the Pulumi state. Absent if the state has none. */
  readonly revision?: Revision | undefined;
}

/** The network was updated from a newer state. */
export class StaleStateError extends Error {}

/** One server's or namespace's copy of the revision. */
export type RevisionStore = RecordReplica<Revision>;

const revisionRecord: RecordType = {
  name: "revision",
  timeoutSeconds: scaled(30),
  // A power cut may truncate the file. The next update rewrites it.
  ignoreCorrupt: true,
};

/** Runs `work` on a network's stores and closes the connections. */
export function withRevisionStores<T>(
  location: RecordLocation,
  work: (stores: readonly RevisionStore[]) => Promise<T>,
): Promise<T> {
  return ConnectionPool.during(
    (connections) => work(openRecordStore(location, connections).replicas(revisionRecord)),
    interactiveDialPolicy,
  );
}

/** Returns the successful results, so that one unreachable server blocks no update. @throws Error if all failed */
async function atLeastOne<T>(what: string, attempts: readonly Promise<T>[]): Promise<T[]> {
  const results = await Promise.allSettled(attempts);
  const failures = results.flatMap((one) => (one.status === "rejected" ? [messageOf(one.reason)] : []));
  if (failures.length > 0 && failures.length === results.length)
    throw new Error([`cannot ${what}:`, ...failures].join("\n  "));
  return results.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
}

/**
 * Compares the state's revision with the stored ones.
 * @returns the stores that responded and belong to this network
 * @throws StaleStateError; Error if no store responds
 */
export async function requireCurrent(
  { stack, network, revision }: Pick<RevisionSpec, "stack" | "network" | "revision">,
  stores: readonly RevisionStore[],
): Promise<RevisionStore[]> {
  const { serial = 0, timeMs } = revision ?? {};
  const responses = stores.map(async (store) => ({ store, ...(await store.read()) }));
  const own = (await atLeastOne("check whether the state is current", responses)).filter(
    (one) => one.network === network,
  );
  const newer = own.flatMap(({ store, record }) =>
    record && (record.serial > serial || (record.serial === serial && record.timeMs !== timeMs))
      ? [`  ${store.name}: revision ${Number(record.serial)} of ${new Date(record.timeMs).toJSON()}`]
      : [],
  );
  if (newer.length === 0) return own.map(({ store }) => store);
  throw new StaleStateError(
    [
      `the state of stack ${stack} is stale: it has revision ${serial}, and the network was updated from a newer state. The network was not changed.`,
      ...newer,
      `Check the backend (pulumi whoami -v), or restore the newest state: pulumi stack import --stack ${stack} --file FILE`,
      "If that state is lost, see docs/recovery/stale-state.md.",
    ].join("\n"),
  );
}

export interface RevisionCheckSpec extends RevisionSpec {
  readonly journalSerial: number;
  /** Absent in a recovery, which may need an older state. */
  readonly revocations?: KnownRevocations | undefined;
}

/**
 * Fails if the Pulumi state is stale, or lacks an unfinished operation, or if the stack file has lost a published
 * revocation. Connection errors are ignored here, because the preflight reports them.
 */
export const checkRevision: Action<RevisionCheckSpec> = {
  async run(spec, _secrets, _previous, acceptedFor) {
    const forgotten = spec.revocations && refuseForgotten(spec, spec.revocations, acceptedFor(spec.stack));
    // A stale state is reported first, because it may be the cause.
    forgotten?.catch(() => {});
    const [journal] = await Promise.all([
      ConnectionPool.during((connections) => readReplicas(spec, connections), interactiveDialPolicy),
      withRevisionStores(spec, (stores) => requireCurrent(spec, stores)).catch((error: unknown) => {
        if (error instanceof StaleStateError) throw error;
      }),
    ]);
    const [entry] = journal && journal.serial > spec.journalSerial ? unfinishedIn(journal) : [];
    if (entry)
      throw new StaleStateError(
        `the state is older than the servers' journal, in which ${unfinishedText(entry)}`,
      );
    await forgotten;
  },
};

/** Rejects a stale state, then returns the next revision, which Pulumi stores. */
export const nextRevision: Action<
  RevisionSpec & DeploymentRecord & { readonly issued: string },
  Record<string, never>,
  Revision
> = {
  async run(spec, _secrets, revision) {
    await withRevisionStores(spec, (stores) => requireCurrent({ ...spec, revision }, stores));
    return { serial: (revision?.serial ?? 0) + 1, timeMs: Date.now() };
  },
};

/** Copies the revision from the Pulumi state to the servers or the namespace that the network already owns. */
export const publishRevision: Action<RevisionSpec> = {
  run: (spec) =>
    withRevisionStores(spec, async (stores) => {
      const own = await requireCurrent(spec, stores);
      await atLeastOne(
        "store the revision",
        own.map((store) => store.write(spec.revision)),
      );
    }),
};
