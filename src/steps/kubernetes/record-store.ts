import { changeRecords, readRecords, recordIn } from "../../runtime/kubernetes/records.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import type { AcquireResult } from "../gates/lease-scripts.js";
import type { RecordReplica, RecordStore } from "../records/record-store.js";
import { planAcquire, planRelease } from "./lease.js";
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
      });
      return [{ server: cluster.context, ...found }];
    },
    releaseLease({ quorums, holder }) {
      const names = quorums.map(({ name }) => name);
      return changeRecords(cluster, (records) => planRelease(records, names, holder));
    },
    async readEvents() {
      const lines = (await readRecords(cluster))?.events?.split("\n") ?? [];
      return { lines: lines.map((line) => ({ server: cluster.namespace, line })), errors: [] };
    },
    readQuorumState: async (quorum) => ({
      kept: await readStoredStateInCluster(quorum, cluster),
      away: new Map(),
      provisional: true,
    }),
    writeBootstrapMarker: (quorum, marker) => writeMarkerInCluster(quorum, marker, cluster),
    replicas: ({ name }) => [keyReplica(name, cluster)],
  };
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
