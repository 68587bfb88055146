import type { KubernetesObject } from "@kubernetes/client-node";
import type { ClockSkew } from "../../runtime/clock.js";
import { skewOf } from "../../runtime/clock.js";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { ignoring } from "../../runtime/kubernetes/errors.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { changeRecords, type Records, readRecords, recordIn } from "../../runtime/kubernetes/records.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import { labelKey } from "../../runtime/stored-names.js";
import { byName } from "../../topology/plan/names.js";
import { type AcquireResult, type Holder, parseHolder, parseJsonFields } from "../records/lease-scripts.js";
import type { RecordReplica, RecordStore } from "../records/record-store.js";
import { readStoredStateInCluster, writeMarkerInCluster } from "./stored-state.js";

/** Returns a record store that is backed by a ConfigMap in the namespace. */
export function namespaceRecordStore(cluster: ClusterTarget): RecordStore {
  return {
    async acquireLease({ quorums, holder }, seconds) {
      const names = quorums.map(({ name }) => name);
      let found: AcquireResult = { left: [] };
      await changeRecords(cluster, (records) => {
        const { taken, set } = planAcquire(records, names, { holder, seconds, now: Date.now() });
        found = taken;
        return set;
      }).catch((error: unknown) => {
        // A restore starts without records, and a renewal acquires the lease once they exist.
        if (!quorums.every(({ isOptional }) => isOptional)) throw error;
        return ignoring(404)(error);
      });
      return [{ server: cluster.context, ...found }];
    },
    releaseLease({ quorums, holder }) {
      const names = quorums.map(({ name }) => name);
      return changeRecords(cluster, (records) => planRelease(records, names, holder));
    },
    appendEvents(events) {
      const byKey = Map.groupBy(events, ({ kind }) => (kind === "lease" ? "events" : `events.${kind}`));
      return changeRecords(cluster, (records) => withEvents(records, byKey));
    },
    async readEvents() {
      const lines = Object.entries((await readRecords(cluster)) ?? {}).flatMap(([key, log = ""]) =>
        isLog(key) ? log.split("\n") : [],
      );
      return { lines: lines.map((line) => ({ server: cluster.namespace, line })), errors: [] };
    },
    readQuorumState: async (quorum) => ({
      kept: await readStoredStateInCluster(quorum, cluster),
      unreachable: new Map(),
      provisional: true,
    }),
    writeBootstrapMarker: (quorum, marker) => writeMarkerInCluster(quorum, marker, cluster),
    sampleClocks: () => [sampleApiClock(cluster).then((skew) => ["the cluster", skew])],
    async signal(values) {
      const exporters = await listExporters(cluster);
      if (exporters.length > 0) await writeSignals(values, exporters, cluster);
    },
    signalReplicas: (prefix) => [
      {
        async read() {
          const all = Object.entries((await readRecords(cluster)) ?? {});
          return Object.fromEntries(
            all.filter(([key]) => key.startsWith(prefix)).map(([key, value]) => [key, Number(value)]),
          );
        },
        write: async (values) => writeSignals(values, await listExporters(cluster), cluster),
      },
    ],
    replicas: ({ name }) => [keyReplica(name, cluster)],
  };
}

async function listExporters(cluster: ClusterTarget) {
  const api = await connectApi(cluster);
  return api.list<KubernetesObject>(pathOf(cluster.namespace, "Pod"), { [labelKey.role]: "exporter" });
}

async function writeSignals(
  values: Readonly<Record<string, number>>,
  exporters: readonly KubernetesObject[],
  cluster: ClusterTarget,
): Promise<void> {
  await changeRecords(cluster, () =>
    Object.fromEntries(Object.entries(values).map(([key, one]) => [key, String(one)])),
  );
  // The kubelet refreshes a mounted ConfigMap about once a minute, and whenever the pod changes.
  const metadata = { annotations: { "consortium.signalled": String(Date.now()) } };
  const api = await connectApi(cluster);
  for (const one of exporters)
    await api.send("PATCH", pathOf(cluster.namespace, "Pod", one.metadata?.name), { metadata });
}

function keyReplica<Value>(key: string, cluster: ClusterTarget): RecordReplica<Value> {
  return {
    name: `namespace ${cluster.namespace}`,
    async read() {
      const records = await readRecords(cluster);
      const record = recordIn<Value>(records, key);
      return { ...(records?.network ? { network: records.network } : {}), ...(record ? { record } : {}) };
    },
    write: (value) => changeRecords(cluster, () => ({ [key]: value ? JSON.stringify(value) : undefined })),
  };
}

interface Held {
  /** Expiry in ms since 1970, by the holder's clock. */
  readonly until: number;
  readonly holder: Holder;
}

/** The limit of all logs together. A ConfigMap holds 1 MiB. */
const maxLogBytes = 600_000;

const isLog = (key: string) => /^events\b/.test(key);
const timeOf = (line: string) => /"time":"([^"]*)"/.exec(line)?.[1] ?? "";

/**
 * Returns the logs with more events. Beyond the limit, the largest log loses its oldest entries, so that frequent
 * signatures do not displace key exports.
 * @param added by the key of their log
 */
function withEvents(records: Records, added: ReadonlyMap<string, readonly object[]>): Records {
  const logs = [...new Set([...Object.keys(records).filter(isLog), ...added.keys()])].map((key) => {
    const stored = records[key]?.split("\n") ?? [];
    const lines = [...stored, ...(added.get(key) ?? []).map((event) => JSON.stringify(event))].filter(
      Boolean,
    );
    // A restore adds old entries.
    lines.sort((a, b) => byName(timeOf(a), timeOf(b)));
    return { key, lines, bytes: Buffer.byteLength(lines.join("\n")) };
  });
  while (logs.reduce((sum, { bytes }) => sum + bytes, 0) > maxLogBytes) {
    const largest = logs.reduce((one, other) => (other.bytes > one.bytes ? other : one));
    largest.bytes -= Buffer.byteLength(largest.lines.shift() ?? "") + 1;
  }
  return Object.fromEntries(logs.map(({ key, lines }) => [key, lines.join("\n")]));
}

const keyOf = (quorum: string) => `lease.${quorum}`;

/** Parses a quorum's lease. A corrupt record counts as no lease. */
function leaseIn(records: Records, quorum: string): Held | undefined {
  const { until, holder } = parseJsonFields(records[keyOf(quorum)] ?? "");
  return typeof until === "number" ? { until, holder: parseHolder(JSON.stringify(holder)) } : undefined;
}

/** Plans the atomic acquisition or renewal of these quorums' leases. @returns the outcome and the records to set */
export function planAcquire(
  records: Records,
  quorums: readonly string[],
  { holder, seconds, now }: { readonly holder: Holder; readonly seconds: number; readonly now: number },
): { readonly taken: AcquireResult; readonly set: Records } {
  const heldIn = (quorum: string) => leaseIn(records, quorum);
  const fresh = quorums.filter((quorum) => heldIn(quorum)?.holder.id !== holder.id);
  const others = fresh.flatMap((quorum) => heldIn(quorum) ?? []);
  const held = others.find(({ until }) => until > now);
  const until = now + seconds * 1000;
  if (held) {
    // Limit the remaining time to one lease duration, in case the holder's clock is wrong.
    const tooLong = fresh.filter((quorum) => (heldIn(quorum)?.until ?? 0) > until);
    return {
      taken: {
        held: { seconds: Math.ceil((Math.min(held.until, until) - now) / 1000), holder: held.holder },
        left: [],
      },
      set: Object.fromEntries(
        tooLong.map((quorum) => [keyOf(quorum), JSON.stringify({ ...heldIn(quorum), until })]),
      ),
    };
  }
  const { id, process, ...event } = holder;
  const lease = JSON.stringify({ until, holder } satisfies Held);
  return {
    taken: { left: others.map((one) => one.holder) },
    set: {
      ...Object.fromEntries(quorums.map((quorum) => [keyOf(quorum), lease])),
      ...(fresh.length > 0 &&
        withEvents(records, new Map([["events", [{ ...event, quorums: fresh.join(" ") }]]]))),
    },
  };
}

/** Returns the records to set when a holder releases its leases. Other operators' leases are unchanged. */
export function planRelease(records: Records, quorums: readonly string[], { id }: Holder): Records {
  const own = quorums.filter((quorum) => leaseIn(records, quorum)?.holder.id === id).map(keyOf);
  return Object.fromEntries(own.map((key) => [key, undefined]));
}

/** An HTTP date is rounded down to seconds. */
async function sampleApiClock(cluster: ClusterTarget): Promise<ClockSkew> {
  const api = await connectApi(cluster);
  const sent = Date.now();
  const response = await api.open("/version", { signal: AbortSignal.timeout(10_000) });
  response.resume();
  const skew = skewOf(Date.parse(response.headers.date ?? "") / 1000 + 0.5, sent);
  return { ...skew, uncertainSeconds: skew.uncertainSeconds + 0.5 };
}
