/**
 * The revocations that were published before an update has recorded them in the state. Without this record, a stack file
 * that has lost such an entry would get the key a new certificate, or a channel that accepts it.
 */

import { z } from "zod";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { scaled } from "../../runtime/limits.js";
import { logWarning } from "../../runtime/scope.js";
import type { KnownRevocations } from "../../topology/network-type.js";
import { acceptance } from "../risks.js";
import { recordRevocations } from "./audit.js";
import { openRecordStore } from "./open.js";
import type { RecordLocation, RecordReplica, RecordType } from "./record-store.js";

const published = z.array(z.object({ identity: z.string(), serial: z.string() }));
type Published = z.infer<typeof published>;

const revocationsRecord: RecordType = {
  name: "revocations",
  timeoutSeconds: scaled(30),
  ignoreCorrupt: true,
};

/** The record shares a ConfigMap of 1 MiB. Only the CRL of a client CA has more, and its newest entries reveal its loss. */
const maxEntries = 1000;

export interface NetworkLocation extends RecordLocation {
  readonly network: string;
}

/** Runs `work` on the replicas that respond and belong to the network, with the entries of all of them. */
function withReplicas(
  location: NetworkLocation,
  work: (replicas: readonly RecordReplica<Published>[], entries: Published) => Promise<void>,
): Promise<void> {
  return ConnectionPool.during(async (connections) => {
    const replicas = openRecordStore(location, connections).replicas<Published>(revocationsRecord);
    const reads = replicas.map(async (replica) => {
      const found = await replica.read().catch(() => undefined);
      if (found?.network !== location.network) return [];
      return { replica, entries: published.safeParse(found.record).data ?? [] };
    });
    const own = (await Promise.all(reads)).flat();
    await work(
      own.map(({ replica }) => replica),
      own.flatMap(({ entries }) => entries),
    );
  }, failFast);
}

/** Returns a function that adds the certificates which no update has revoked yet, also to the audit log. A failure only causes a warning. */
export function recorderOf(location: NetworkLocation) {
  const recorded = new Set<string>();
  let last = Promise.resolve();
  return (
    certificates: readonly (Published[number] & { readonly wasEnforced: boolean })[],
  ): Promise<void> => {
    const added = certificates.filter(({ serial, wasEnforced }) => !wasEnforced && !recorded.has(serial));
    for (const { serial } of added) recorded.add(serial);
    if (added.length > 0)
      last = last.then(async () => {
        await Promise.all([add(location, published.parse(added)), recordRevocations(location, added)]);
      });
    return last;
  };
}

function add(location: NetworkLocation, added: Published): Promise<void> {
  return withReplicas(location, async (replicas, entries) => {
    const bySerial = new Map([...entries, ...added].map((one) => [one.serial, one]));
    const record = [...bySerial.values()].slice(-maxEntries);
    const writes = await Promise.allSettled(replicas.map((replica) => replica.write(record)));
    if (writes.every(({ status }) => status === "rejected"))
      logWarning("no server has recorded the revocation. Keep it in the stack file, and run pulumi up");
  });
}

/** @throws Error if the record has a revocation that neither the stack file nor the state has */
export function refuseForgotten(
  location: NetworkLocation,
  { serials, remedies }: KnownRevocations,
  accepted: readonly string[],
): Promise<void> {
  return withReplicas(location, async (replicas, entries) => {
    const known = new Set(serials);
    const byName = new Map(Object.entries(remedies));
    const remedyOf = ({ serial, identity }: Published[number]) =>
      known.has(serial) ? undefined : (byName.get(serial) ?? byName.get(identity));
    const lines = new Set(entries.flatMap((one) => remedyOf(one) ?? []));
    if (lines.size === 0) return;
    if (accepted.includes("dropped-revocations")) {
      const kept = entries.filter(({ serial }) => known.has(serial));
      await Promise.allSettled(replicas.map((replica) => replica.write(kept)));
      return;
    }
    throw new Error(
      [
        "revocations were published that the stack file no longer has, so this update could make their keys valid again. The network was not changed.",
        ...[...lines].map((line) => `  ${line}`),
        `If the channels still accept these keys, and they are to stay valid, repeat the update with ${acceptance(location.stack, "dropped-revocations")}`,
      ].join("\n"),
    );
  });
}
