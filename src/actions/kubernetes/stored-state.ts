import type { V1PersistentVolumeClaim, V1Pod } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { filledKey, initContainerName, objectName } from "../../runtime/kubernetes/names.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { containerStatusIn, waitingReasonOf } from "../../runtime/kubernetes/pod-state.js";
import { livePod } from "../../runtime/kubernetes/pods.js";
import {
  changeRecords,
  noRecords,
  type Records,
  readRecords,
  recordIn,
} from "../../runtime/kubernetes/records.js";
import type { ClusterTarget } from "../../runtime/pod.js";
import type { BootstrapMarker, StoredQuorumState } from "../records/bootstrap-marker.js";
import type { GateMember, GateQuorum } from "../specs.js";

const bootstrapKey = (quorum: string) => `bootstrapped.${quorum}`;
const acceptedKey = (member: string) => `accepted.${member}`;

/** Reads a quorum's stored state from its namespace, by pod. @throws Error when the records are missing */
export async function readStoredStateInCluster(
  quorum: GateQuorum,
  cluster: ClusterTarget,
): Promise<Map<string, StoredQuorumState>> {
  const [records, claims, pods] = await Promise.all([
    readRecords(cluster),
    connectApi(cluster).then((api) =>
      api.list<V1PersistentVolumeClaim>(pathOf(cluster.namespace, "PersistentVolumeClaim")),
    ),
    Promise.all(quorum.members.map(({ server }) => livePod({ name: server.name, cluster }))),
  ]);
  if (records?.network !== quorum.network) throw new Error(noRecords(cluster));
  const stamp = recordIn<BootstrapMarker>(records, bootstrapKey(quorum.name));
  return new Map(
    quorum.members.map((member, index): [string, StoredQuorumState] => [
      member.server.name,
      {
        volumes: volumesOf(member, records, claims, pods[index]),
        accepted: records[acceptedKey(member.name)] ? [member.name] : [],
        ...(stamp ? { stamp } : {}),
      },
    ]),
  );
}

/**
 * Returns the state of a member's volumes. Only the member's init container can inspect them. Until it has run, a claim
 * that is backed by a volume or a snapshot is assumed to hold data, because it may have been restored. If the claim is
 * in fact empty, the pod fails to start.
 */
export function volumesOf(
  { volumes, container }: Pick<GateMember, "volumes" | "container">,
  records: Records,
  claims: readonly V1PersistentVolumeClaim[],
  pod: V1Pod | undefined,
): StoredQuorumState["volumes"] {
  const refused = pod && waitingReasonOf(pod)?.kind === "volume-emptied";
  const passed = containerStatusIn(pod, initContainerName(container))?.state?.terminated?.exitCode === 0;
  return Object.fromEntries(
    volumes.map((volume) => {
      const claim = claims.find(({ metadata }) => metadata?.name === objectName(volume));
      if (!claim || claim.status?.phase === "Lost") return [volume, "absent"];
      const likely =
        records[filledKey(objectName(volume))] && (claim.spec?.volumeName || claim.spec?.dataSourceRef);
      return [volume, !refused && (passed || likely) ? "data" : "empty"];
    }),
  );
}

/** Writes a quorum's bootstrap marker. Afterwards, the quorum's pods refuse to start on empty volumes. */
export async function writeMarkerInCluster(
  quorum: GateQuorum,
  stamp: BootstrapMarker,
  cluster: ClusterTarget,
): Promise<void> {
  await changeRecords(cluster, (records) => {
    const before = Object.values(
      recordIn<BootstrapMarker>(records, bootstrapKey(quorum.name))?.members ?? {},
    );
    return Object.fromEntries([
      [bootstrapKey(quorum.name), JSON.stringify(stamp)],
      // Clear the records of all previous volumes, because a future member may reuse the name of a removed one.
      ...before.flatMap(({ volumes }) => volumes.map((volume) => [filledKey(objectName(volume)), undefined])),
      ...quorum.members.flatMap(({ name, volumes }) => [
        [acceptedKey(name), undefined],
        ...volumes.map((volume) => [filledKey(objectName(volume)), "yes"]),
      ]),
    ]);
  });
}

/** Records that the operator allows a member to start with empty volumes. */
export function acceptInCluster(
  member: string,
  volumes: readonly string[],
  cluster: ClusterTarget,
): Promise<void> {
  return changeRecords(cluster, () => ({
    [acceptedKey(member)]: "yes",
    ...Object.fromEntries(volumes.map((volume) => [filledKey(objectName(volume)), undefined])),
  }));
}
