import type { V1PersistentVolumeClaim, V1PodTemplateSpec, V1StatefulSet } from "@kubernetes/client-node";
import type { Pod } from "../pod.js";
import type { ExecOptions, ExecResult } from "../ssh/types.js";
import { labelKey } from "../stored-names.js";
import { connectApi } from "./api.js";
import { ClusterError } from "./errors.js";
import { removeHelper, smallResources, startHelper, untilRemoved } from "./helper-pod.js";
import { pathOf } from "./paths.js";
import { containerIn, containerStatusIn } from "./pod-state.js";
import { findPod, helperMetadata } from "./pods.js";
import { runInPod } from "./streams.js";

/** The pod template of a workload. */
export type PodTemplate = V1PodTemplateSpec;

interface MountedClaim {
  readonly server: Pod;
  readonly container: string;
  readonly volume: string;
  readonly path: string;
  readonly template?: PodTemplate | undefined;
}

/** Maximum lifetime of a helper pod. A pod left behind by a killed command releases its volume after this time. */
const lifetimeSeconds = { read: 900, write: untilRemoved };

/**
 * Returns a function that runs scripts on a PVC. The scripts run in the container that mounts the PVC if it is running,
 * and otherwise in a helper pod. Returns undefined if the PVC has no volume.
 * @param defer registers the deletion of the helper pod
 * @throws ClusterError
 */
export async function openClaim(
  target: MountedClaim,
  access: "inspect" | "read" | "write",
  defer: (cleanup: () => Promise<void>) => void,
): Promise<((script: string, options: ExecOptions) => Promise<ExecResult>) | undefined> {
  const { server, container, volume } = target;
  const { namespace } = server.cluster;
  const api = await connectApi(server.cluster);
  const execIn = (pod: Pod) => (script: string, options: ExecOptions) =>
    runInPod(pod, container, ["sh", "-c", script], options);
  const claim = await api.get<V1PersistentVolumeClaim>(pathOf(namespace, "PersistentVolumeClaim", volume));
  if (!claim || claim.status?.phase === "Lost") return undefined;
  if (access !== "write" && !claim.spec?.volumeName && !claim.spec?.dataSourceRef) return undefined;
  const { workload, pod } = await findPod(server);
  const status = containerStatusIn(pod, container);
  if (status?.state?.running && (access === "inspect" || status.ready || status.restartCount === 0))
    return execIn(server);
  if (access === "inspect") throw new ClusterError(`${server.name} is not running`);

  const { metadata, spec } = target.template ?? workload?.spec?.template ?? (await siblingTemplate(target));
  const main = containerIn(spec, container);
  const { image, imagePullPolicy, securityContext } = main ?? {};
  const name = `${server.name}-data`;
  defer(() => removeHelper({ ...server, name }));
  // A new volume is provisioned where its first pod runs, so the helper needs the member's scheduling constraints.
  const spreads = access === "write" || !claim.spec?.volumeName;
  const quorum = spreads ? metadata?.labels?.[labelKey.quorum] : undefined;
  const own = helperMetadata(name, metadata);
  const manifest = (resources: unknown) => ({
    metadata: {
      ...own,
      labels: { ...own.labels, [labelKey.quorum]: quorum },
      ownerReferences: [
        { apiVersion: "v1", kind: "PersistentVolumeClaim", name: volume, uid: claim.metadata?.uid },
      ],
    },
    spec: {
      ...spec,
      nodeName: pod?.spec?.nodeName,
      securityContext: pod?.spec?.securityContext ?? spec?.securityContext,
      affinity: spreads ? spec?.affinity : undefined,
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      initContainers: [],
      containers: [
        {
          name: container,
          image,
          imagePullPolicy,
          securityContext,
          resources,
          command: ["sleep", String(lifetimeSeconds[access])],
          volumeMounts: [
            { name: "data", mountPath: target.path, subPath: "data", readOnly: access === "read" },
          ],
        },
      ],
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: volume } }],
    },
  });
  await startHelper({ ...server, name }, container, manifest, [smallResources, main?.resources]);
  return execIn({ ...server, name });
}

/** Returns a substitute pod template for a PVC whose StatefulSet is missing. Prefers a template of the same role. */
async function siblingTemplate({ server, container }: MountedClaim): Promise<PodTemplate> {
  const api = await connectApi(server.cluster);
  const templates = (await api.list<V1StatefulSet>(pathOf(server.cluster.namespace, "StatefulSet"))).flatMap(
    ({ spec }) => (spec?.template.metadata?.labels?.[labelKey.stack] ? spec.template : []),
  );
  const sibling = templates.find(({ spec }) => spec?.containers.some(({ name }) => name === container));
  if (sibling) return sibling;
  if (templates[0]?.spec) {
    const { metadata, spec } = templates[0];
    const main = containerIn(spec, metadata?.labels?.[labelKey.role]);
    return {
      metadata: helperMetadata(server.name, metadata),
      spec: { ...spec, affinity: {}, containers: main ? [main] : [] },
    };
  }
  throw new ClusterError(`StatefulSet ${server.name} is missing. Run pulumi up --refresh`);
}
