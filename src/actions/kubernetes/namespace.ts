import type { KubernetesObject } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { ignoring } from "../../runtime/kubernetes/errors.js";
import { recordsName } from "../../runtime/kubernetes/names.js";
import { namespacePath, type ObjectKind, pathOf } from "../../runtime/kubernetes/paths.js";
import { deleteAndWait } from "../../runtime/kubernetes/pods.js";
import { readRecords } from "../../runtime/kubernetes/records.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import { logWarning } from "../../runtime/scope.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { Action } from "../action.js";

/** The input of the actions that claim and release a network's namespace. */
export interface NamespaceSpec {
  readonly cluster: ClusterTarget;
  readonly stack: string;
  /** Random ID of the network. */
  readonly network: string;
  readonly data: "keep" | "delete";
  /** Whether the namespace is deleted with the data. */
  readonly createNamespace: boolean;
  /** The user's labels and annotations for the records. */
  readonly metadata?: Readonly<Record<"labels" | "annotations", Readonly<Record<string, string>>>>;
}

/** Records the network as the owner of a namespace. @throws Error if another network already owns it */
export const claimNamespace: Action<NamespaceSpec> = {
  async run({ cluster, stack, network, metadata }) {
    const records = {
      metadata: {
        ...metadata,
        name: recordsName,
        labels: { ...metadata?.labels, [labelKey.network]: network },
      },
      data: { stack, network },
    };
    await (await connectApi(cluster))
      .send("POST", pathOf(cluster.namespace, "ConfigMap"), records)
      .catch(ignoring(409));
    if ((await readRecords(cluster))?.network !== network)
      throw new Error(
        `namespace ${cluster.namespace} belongs to another network. Set a different cluster.namespace`,
      );
  },
};

/** Adds the user's labels and annotations to the records, unless the records are lost. */
export const labelRecords: Action<NamespaceSpec> = {
  async run({ cluster, metadata }) {
    await (await connectApi(cluster))
      .send("PATCH", pathOf(cluster.namespace, "ConfigMap", recordsName), { metadata })
      .catch(ignoring(404));
  },
};

/** A stack that does not use these kinds may not have permission to list them. */
const customKinds: readonly ObjectKind[] = ["TLSRoute", "PodMonitor", "PrometheusRule"];

/** The kinds that hold no data, in deletion order. The kinds of one row are deleted together. */
const workloadKinds: readonly (readonly ObjectKind[])[] = [
  ["Deployment", "StatefulSet"],
  [...customKinds, "Service", "NetworkPolicy", "PodDisruptionBudget", "Secret"],
];

/**
 * Runs when the stack is destroyed, and deletes the objects that are labelled with the network's ID. With `data: keep`,
 * the claims and the records stay. After an interrupted change of that setting, the engine leaves workloads to this action.
 */
export const leaveNamespace = {
  async run({ cluster, network, data, createNamespace }) {
    const api = await connectApi(cluster);
    const deleteAll = async (kind: ObjectKind) => {
      const listed = api.list<KubernetesObject>(pathOf(cluster.namespace, kind), {
        [labelKey.network]: network,
      });
      const found = (await (customKinds.includes(kind) ? listed.catch(ignoring(403)) : listed)) ?? [];
      await Promise.all(
        found.map(({ metadata }) => deleteAndWait(api, pathOf(cluster.namespace, kind, metadata?.name))),
      );
    };
    for (const kinds of workloadKinds) await Promise.all(kinds.map(deleteAll));
    if (data === "keep") return;
    await deleteAll("PersistentVolumeClaim");
    await deleteAll("ConfigMap");
    const path = namespacePath(cluster.namespace);
    if (!createNamespace) return;
    if ((await api.get<KubernetesObject>(path))?.metadata?.labels?.[labelKey.network] !== network) return;
    const others = await api.list<KubernetesObject>(pathOf(cluster.namespace, "PersistentVolumeClaim"));
    if (others.length === 0) return deleteAndWait(api, path);
    logWarning(
      `namespace ${cluster.namespace} stays, because it has claims that are not this network's: ${others.map(({ metadata }) => metadata?.name).join(", ")}`,
    );
  },
} satisfies Action<NamespaceSpec>;
