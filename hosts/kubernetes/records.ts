import type { V1ConfigMap } from "@kubernetes/client-node";
import type { ClusterTarget } from "../pod.js";
import { apiOf } from "./api.js";
import { ClusterError, ignoring } from "./errors.js";
import { recordsName } from "./names.js";
import { pathOf } from "./paths.js";

/** What a namespace keeps about its network, by key. `network` is the id of the network that has claimed it. */
export type Records = Readonly<Record<string, string | undefined>>;

/** What it means that a namespace has no records of our network. */
export function noRecords({ namespace, context }: ClusterTarget): string {
  return `namespace ${namespace} of ${context} has no ConfigMap ${recordsName} of this network. The first pulumi up makes it; if it was deleted, see "Lost records" in docs/networks/kubernetes.md`;
}

/** The records; undefined in a namespace that no network has claimed. @throws ClusterError */
export async function readRecords(cluster: ClusterTarget): Promise<Records | undefined> {
  return (await (await apiOf(cluster)).get<V1ConfigMap>(pathOf(cluster.namespace, "ConfigMap", recordsName)))
    ?.data;
}

/**
 * Changes the records atomically.
 * @param change gives the keys to set; undefined removes one. Called again when somebody else was faster
 * @throws ClusterError, also when there are none
 */
export async function changeRecords(
  cluster: ClusterTarget,
  change: (records: Records) => Records,
): Promise<void> {
  const api = await apiOf(cluster);
  const path = pathOf(cluster.namespace, "ConfigMap", recordsName);
  for (;;) {
    const found = await api.get<V1ConfigMap>(path);
    if (!found) throw new ClusterError(noRecords(cluster), 404);
    const data = { ...found.data, ...change(found.data ?? {}) };
    if (await api.send("PUT", path, { ...found, data }).catch(ignoring(409))) return;
  }
}

/** A record that holds JSON; undefined when there is none. */
export function recordIn<T>(records: Records | undefined, key: string): T | undefined {
  const found = records?.[key];
  return found === undefined ? undefined : (JSON.parse(found) as T);
}
