/**
 * The journal's replicas on the servers or in the namespace. They count only if the state is unreadable or older, and
 * only if a majority agrees.
 */

import { isDeepStrictEqual } from "node:util";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { scaled } from "../../runtime/limits.js";
import type { StateExport } from "../../state/export.js";
import type { Journal } from "../../state/journal.js";
import { emptyJournal, journalSchema, storedJournal } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { isMonitoringOnly } from "../../topology/plan/monitoring/roles.js";
import { actionServer } from "../gates/member.js";
import { openRecordStore } from "./open.js";
import type { RecordLocation } from "./record-store.js";
import { recordLocationOf } from "./record-store.js";

/** Only three servers store the revision and a replica of the journal, so that a small change does not connect to all of them. */
export function replicaLocation(plan: Plan): RecordLocation {
  const members = plan.quorums.flatMap((quorum) => quorum.members);
  const preferred = members.flatMap(({ server }) => plan.servers.filter(({ name }) => name === server));
  const others = plan.servers.filter(({ name }) => !isMonitoringOnly(plan, name));
  const servers = [...new Set([...preferred, ...others])].slice(0, 3).map(actionServer);
  return { ...recordLocationOf(plan), servers };
}

const replicasAt = (location: RecordLocation, connections: ConnectionPool) =>
  openRecordStore(location, connections).replicas<unknown>({
    name: "journal",
    timeoutSeconds: scaled(15),
    ignoreCorrupt: true,
  });

/** Returns the journal that a majority of the replicas have, or undefined if there is no such majority. */
export async function readReplicas(
  location: RecordLocation,
  connections: ConnectionPool,
): Promise<Journal | undefined> {
  const found = await Promise.all(
    replicasAt(location, connections).map((replica) =>
      replica.read().then(
        ({ record = emptyJournal }) => journalSchema.safeParse(record).data,
        () => undefined,
      ),
    ),
  );
  return found.find(
    (one) => found.filter((other) => isDeepStrictEqual(one, other)).length > found.length / 2,
  );
}

/** Writes the replicas that can be written. Call it after the state has the journal. */
export async function writeReplicas(
  location: RecordLocation,
  connections: ConnectionPool,
  journal: Journal,
): Promise<void> {
  await Promise.allSettled(
    replicasAt(location, connections).map((replica) => replica.write(storedJournal(journal))),
  );
}

/** Returns the journal of a stack, or undefined if it is unknown. @param state undefined if it is unreadable */
export async function readJournal(plan: Plan, state: StateExport | undefined, connections: ConnectionPool) {
  const stored = state && statusIn(state).journal;
  const replicated = await readReplicas(replicaLocation(plan), connections);
  return replicated && replicated.serial > (stored?.serial ?? -1) ? replicated : stored;
}
