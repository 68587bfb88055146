import type { V1Affinity, V1PodAffinityTerm, V1Toleration } from "@kubernetes/client-node";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { objectName, recordsName, specAnnotation } from "../../../runtime/kubernetes/names.js";
import { labelKey } from "../../../runtime/stored-names.js";
import { traitsOf } from "../../networks.js";
import type { ClusterPlan, PlannedCluster } from "../model/plan.js";
import type { PlannedQuorum } from "../model/quorum.js";
import type { PlannedService } from "../model/service.js";
import { sortedEntries } from "../names.js";
import { groupedBy } from "../services-on.js";
import { containerOf, initContainerFor, mountName, type PodImage } from "./containers.js";
import { labelValue, type PlannedPod, volumeMiB } from "./pods.js";
import { sizeQuantity } from "./quantity.js";
import { startupProbeOf } from "./startup-probe.js";

/** The image references used in pod specs. */
export interface PodImages {
  of(service: Pick<PlannedService, "image">): PodImage;
  /** Whether pulling requires credentials. */
  readonly login: boolean;
}

/** The pull Secret for the user's registry. */
export const loginSecret = "consortium-registry";

/** Returns a pod spec that meets the restricted Pod Security Standard. */
export function podSpec(plan: ClusterPlan, pod: PlannedPod, images: PodImages) {
  const { user, nodes, pullSecrets } = plan.cluster;
  const { priorityClass, serviceAccount } = pod.settings;
  const all = [...pod.sidecars, pod.main];
  const initContainers = [
    ...all.filter(({ volumes }) => volumes.length > 0).map((one) => initContainerFor(one, images.of(one))),
    // Sidecars: they start before the main container and stop after it.
    ...pod.sidecars.map((one) => ({ ...containerOf(one, images.of(one)), restartPolicy: "Always" })),
  ];
  const chosen = sortedEntries(nodes);
  const tolerations = [
    ...chosen.map(([key, value]) => ({ key, value })),
    ...plan.cluster.tolerations,
  ] as V1Toleration[];
  const logins = [...(images.login ? [loginSecret] : []), ...pullSecrets];
  const aliases = [...groupedBy(sortedEntries(pod.main.hosts), ([, ip]) => ip)].map(([ip, entries]) => ({
    ip,
    hostnames: entries.map(([host]) => host),
  }));
  return {
    automountServiceAccountToken: false,
    // Services would read injected variables such as KAFKA_PORT as their own settings.
    enableServiceLinks: false,
    terminationGracePeriodSeconds: all.reduce((sum, { stopSeconds }) => sum + stopSeconds, 0),
    securityContext: {
      runAsNonRoot: true,
      runAsUser: user,
      runAsGroup: user,
      fsGroup: user,
      fsGroupChangePolicy: "OnRootMismatch",
      seccompProfile: { type: "RuntimeDefault" },
      ...seLinuxOptionsOf(plan.cluster, pod),
    },
    ...(logins.length > 0 ? { imagePullSecrets: logins.map((name) => ({ name })) } : {}),
    ...(chosen.length > 0 ? { nodeSelector: Object.fromEntries(chosen) } : {}),
    ...(tolerations.length > 0 ? { tolerations } : {}),
    ...(priorityClass ? { priorityClassName: priorityClass } : {}),
    // The API server restores a removed serviceAccountName from the deprecated field, unless we own both.
    ...(serviceAccount ? { serviceAccountName: serviceAccount, serviceAccount } : {}),
    ...(aliases.length > 0 ? { hostAliases: aliases } : {}),
    ...affinityOf(plan.cluster, pod),
    ...(initContainers.length > 0 ? { initContainers } : {}),
    containers: [
      {
        ...containerOf(pod.main, images.of(pod.main)),
        ...(labelKey.quorum in pod.labels ? { startupProbe: startupProbeOf(plan, pod.main) } : {}),
      },
    ],
    volumes: [
      { name: "scratch", emptyDir: {} },
      ...(traitsOf(pod.main.role).readsSignals
        ? [{ name: "records", configMap: { name: recordsName } }]
        : []),
      ...(all.some(({ files }) => files.length > 0)
        ? [{ name: "files", secret: { secretName: pod.name, defaultMode: 0o440 } }]
        : []),
      ...all.flatMap((service) =>
        service.volumes.map((volume) => ({
          name: mountName(service, volume),
          persistentVolumeClaim: { claimName: objectName(volume.name) },
        })),
      ),
    ],
  };
}

/** OpenShift allocates user IDs from here, and rejects any SELinux level but the namespace's. */
const firstOpenShiftUser = 1_000_000_000;

/**
 * A pod without an SELinux level gets a random one, and its volumes are relabelled for it, even if it only reads them. A
 * backup's pod would thus lock the running member out. Each member has two of the 1,024 categories, as a runtime assigns them.
 */
function seLinuxOptionsOf({ target, user, seLinuxLevel }: PlannedCluster, { name, workload }: PlannedPod) {
  const assigner = seLinuxLevel ?? (user >= firstOpenShiftUser ? "cluster" : "stack");
  if (workload !== "StatefulSet" || assigner === "cluster") return {};
  const hash = Number.parseInt(sha256(`${target.namespace}/${name}`).slice(0, 8), 16);
  return { seLinuxOptions: { level: `s0:c${hash % 512},c${512 + (Math.floor(hash / 512) % 512)}` } };
}

/**
 * Returns a single-pod Deployment spec. `replicas` is omitted, so that `npx consortium service stop` causes no diff.
 * @param hash a hash of everything that defines the pod
 */
export function deploymentSpec<Hash>(plan: ClusterPlan, pod: PlannedPod, images: PodImages, hash: Hash) {
  return {
    selector: { matchLabels: { [labelKey.pod]: pod.name } },
    template: {
      metadata: {
        labels: pod.labels,
        annotations: { ...pod.settings.podAnnotations, [specAnnotation]: hash },
      },
      spec: podSpec(plan, pod, images),
    },
  };
}

/** Returns a single-pod StatefulSet spec. After a spec change, a gate deletes the old pod when the quorum allows it. */
export function statefulSetSpec<Hash>(plan: ClusterPlan, pod: PlannedPod, images: PodImages, hash: Hash) {
  return {
    serviceName: pod.name,
    updateStrategy: { type: "OnDelete" },
    // With OrderedReady, a pod that is not ready could not be stopped.
    podManagementPolicy: "Parallel",
    ...deploymentSpec(plan, pod, images, hash),
  };
}

/** Returns the PersistentVolumeClaim spec for a service's volume. */
export function claimSpec(plan: ClusterPlan, service: PlannedService) {
  const { storageClass } = plan.cluster;
  return {
    accessModes: ["ReadWriteOnce"],
    ...(storageClass === undefined ? {} : { storageClassName: storageClass }),
    resources: { requests: { storage: sizeQuantity(volumeMiB(plan, service)) } },
  };
}

/** Limits a drain to one member at a time. Uses `minAvailable`, because `maxUnavailable` ignores stopped members. */
export function budgetSpec({ name, members }: PlannedQuorum) {
  return {
    minAvailable: members.length - 1,
    selector: { matchLabels: { [labelKey.quorum]: labelValue(name) } },
  };
}

/**
 * Returns the disruption budget for pods that serve the members of a quorum, such as chaincodes. Without this budget, a
 * drain could evict the chaincode pod of the only peer that is still running. Each version has its own port and budget.
 * @returns undefined unless `service` is the first of its group, so that each group gets one budget. A group of one
 * gets no budget, because that would block every drain
 */
export function guestBudget({ quorums, services }: ClusterPlan, service: PlannedService) {
  const quorumOf = ({ belongsTo }: PlannedService) =>
    quorums.find(({ members }) => members.some(({ name }) => name === belongsTo));
  const quorum = quorumOf(service);
  const port = service.ports[0]?.port;
  const group = services.filter(
    (one) => one.role === service.role && one.ports[0]?.port === port && quorumOf(one) === quorum,
  );
  if (!quorum || group.length < 2 || group[0]?.name !== service.name) return undefined;
  return {
    name: objectName(`${quorum.name}-${port}`),
    spec: {
      minAvailable: group.length - 1,
      // A pod that never becomes ready must not block a drain.
      unhealthyPodEvictionPolicy: "AlwaysAllow",
      selector: {
        matchExpressions: [{ key: labelKey.pod, operator: "In", values: group.map(({ server }) => server) }],
      },
    },
  };
}

const node = "kubernetes.io/hostname";
const zone = "topology.kubernetes.io/zone";

const term = (topologyKey: string, key: string, value: string): V1PodAffinityTerm => ({
  topologyKey,
  labelSelector: { matchLabels: { [key]: value } },
});

const requiring = (one: V1PodAffinityTerm) => ({ requiredDuringSchedulingIgnoredDuringExecution: [one] });

const preferring = (weight: number, ...terms: V1PodAffinityTerm[]) => ({
  preferredDuringSchedulingIgnoredDuringExecution: terms.map((podAffinityTerm) => ({
    weight,
    podAffinityTerm,
  })),
});

/** Returns a pod's affinity, so that a node failure affects at most one member of a quorum. */
function affinityOf(cluster: PlannedCluster, { name, labels }: PlannedPod): { affinity?: V1Affinity } {
  const { [labelKey.quorum]: quorum, [labelKey.serves]: served } = labels;
  if (served !== undefined) return { affinity: dependentAffinity(cluster, served) };
  if (quorum === undefined) return {};
  const otherNode = term(node, labelKey.quorum, quorum);
  const otherZone = term(zone, labelKey.quorum, quorum);
  return {
    affinity: {
      podAntiAffinity:
        cluster.spread === "required"
          ? { ...requiring(otherNode), ...preferring(100, otherZone) }
          : preferring(100, otherNode, otherZone),
      // A recreated member prefers the node of its dependent pods.
      podAffinity: preferring(50, term(node, labelKey.serves, name)),
    },
  };
}

/**
 * A dependent pod, such as a chaincode, runs on the node of the member that it serves. If it may run elsewhere, it avoids
 * those of other members, which an autoscaler would put on one new node. It only prefers that, because a required
 * anti-affinity could keep a member from the node that has its volume.
 */
function dependentAffinity({ spread, colocate = spread }: PlannedCluster, served: string): V1Affinity {
  const beside = term(node, labelKey.pod, served);
  if (colocate === "required") return { podAffinity: requiring(beside) };
  const matchExpressions = [
    { key: labelKey.serves, operator: "Exists" },
    { key: labelKey.serves, operator: "NotIn", values: [served] },
  ];
  const apart = preferring(20, { topologyKey: node, labelSelector: { matchExpressions } });
  return { podAffinity: preferring(100, beside), ...(spread === "required" && { podAntiAffinity: apart }) };
}
