import type { V1ConfigMap } from "@kubernetes/client-node";
import type { ClusterTarget } from "../pod.js";
import { connectApi } from "./api.js";
import { ClusterError, ignoring } from "./errors.js";
import { recordsName } from "./names.js";
import { pathOf } from "./paths.js";

/** The records stored in a namespace, by key. `network` is the id of the network that owns the namespace. */
export type Records = Readonly<Record<string, string | undefined>>;

/** Returns the error message for a namespace without records of this network. */
export function noRecords({ namespace, context }: ClusterTarget): string {
  return `namespace ${namespace} of ${context} has no ConfigMap ${recordsName} for this network. The first pulumi up creates the ConfigMap. If it was deleted, see "Lost records" in docs/networks/kubernetes.md`;
}

/** Returns the records, or undefined if no network owns the namespace. @throws ClusterError */
export async function readRecords(cluster: ClusterTarget): Promise<Records | undefined> {
  return (
    await (await connectApi(cluster)).get<V1ConfigMap>(pathOf(cluster.namespace, "ConfigMap", recordsName))
  )?.data;
}

/**
 * Changes the records atomically.
 * @param change returns the keys to set; an undefined value removes its key. Called again after a write conflict
 * @throws ClusterError, including when the records do not exist
 */
export async function changeRecords(
  cluster: ClusterTarget,
  change: (records: Records) => Records,
): Promise<void> {
  const api = await connectApi(cluster);
  const path = pathOf(cluster.namespace, "ConfigMap", recordsName);
  for (;;) {
    const found = await api.get<V1ConfigMap>(path);
    if (!found) throw new ClusterError(noRecords(cluster), 404);
    const data = { ...found.data, ...change(found.data ?? {}) };
    if (await api.send("PUT", path, { ...found, data }).catch(ignoring(409))) return;
  }
}

/** Parses a JSON record. Returns undefined if it does not exist. */
export function recordIn<T>(records: Records | undefined, key: string): T | undefined {
  const found = records?.[key];
  return found === undefined ? undefined : (JSON.parse(found) as T);
}
