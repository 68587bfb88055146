/**
 * The API server stores a NetworkPolicy even if nothing enforces it, so only a connection shows whether it has an effect.
 * Two temporary pods connect while a policy allows it, while the policy denies it, and while it allows it again.
 */

import type { V1PodSpec } from "@kubernetes/client-node";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { type Api, connectApi } from "../../../runtime/kubernetes/api.js";
import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { removeHelper, smallResources, startHelper } from "../../../runtime/kubernetes/helper-pod.js";
import { namespacePath, pathOf } from "../../../runtime/kubernetes/paths.js";
import { deleteAndWait, helperMetadata, livePod } from "../../../runtime/kubernetes/pods.js";
import { runInPod } from "../../../runtime/kubernetes/streams.js";
import type { ClusterTarget, Pod } from "../../../runtime/pod.js";
import { Deadline, poll } from "../../../runtime/poll.js";
import { labelKey } from "../../../runtime/stored-names.js";
import { fieldManager } from "../../../topology/plan/kubernetes/as-applied.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { loginSecret } from "../../../topology/plan/kubernetes/workloads.js";
import type { ClusterCheckSpec } from "./spec.js";

const name = "consortium-probe";
const pods = { server: `${name}-server`, client: `${name}-client` } as const;
const port = 7000;

/** How long a network plugin may take to apply a policy. */
const settleSeconds = 20;
/** Pods that a killed update has left end after this time. */
const lifetimeSeconds = 900;
/** A single connection can fail for other reasons. */
const failuresInARow = 3;

/**
 * Scripts that take an address and a port. Images that are based on Debian or Ubuntu have Perl, and those based on Alpine
 * have BusyBox. The server sends a word, because a service mesh's sidecar accepts every connection.
 */
export const probeScripts = {
  server: `if command -v perl >/dev/null; then
  exec perl -MIO::Socket::IP -e '$SIG{PIPE} = "IGNORE"; $s = IO::Socket::IP->new(LocalHost => shift, LocalPort => shift, Listen => 5) or die $@; while (1) { $c = $s->accept or next; print $c "reached"; close $c }' "$1" "$2"
fi
while :; do echo reached | busybox nc -l -p "$2" || sleep 1; done`,
  client: `if command -v perl >/dev/null; then
  exec perl -MIO::Socket::IP -e 'alarm 2; $c = IO::Socket::IP->new(PeerHost => shift, PeerPort => shift) or die $@; print <$c>' "$1" "$2"
fi
sleep 1 | timeout 2 busybox nc "$1" "$2"`,
} as const;

/**
 * Checks whether a NetworkPolicy blocks a connection between two pods, and removes what it has created. If the stack's
 * namespace does not exist yet, it uses a temporary one.
 * @param dockerConfig the registry credentials, if the images need any
 * @throws ClusterError if the pods do not start, or cannot connect although the policy allows it
 */
export async function enforcesPolicies(
  { target, createNamespace, objects }: Pick<ClusterCheckSpec, "target" | "createNamespace" | "objects">,
  dockerConfig: string | undefined,
): Promise<boolean> {
  const api = await connectApi(target);
  const isTemporary = createNamespace && !(await api.get(namespacePath(target.namespace)));
  const namespace = isTemporary ? `${name}-${sha256(target.namespace).slice(0, 8)}` : target.namespace;
  const paths = isTemporary
    ? [namespacePath(namespace)]
    : [pathOf(namespace, "NetworkPolicy", name), pathOf(namespace, "Secret", name)];
  const helpers = isTemporary ? [] : Object.values(pods);
  const remove = () =>
    Promise.all([
      ...helpers.map((pod) => removeHelper({ name: pod, cluster: target })),
      ...paths.map((path) => deleteAndWait(api, path)),
    ]);
  const metadataLike = (kind: Manifest["kind"], own: string) =>
    helperMetadata(own, objects.find((one) => one.kind === kind)?.metadata);
  await remove();
  try {
    if (isTemporary) await createTemporaryNamespace(api, metadataLike("Namespace", namespace));
    if (dockerConfig !== undefined)
      await api.send("POST", pathOf(namespace, "Secret"), {
        metadata: metadataLike("Secret", name),
        type: "kubernetes.io/dockerconfigjson",
        stringData: { ".dockerconfigjson": dockerConfig },
      });
    const connect = await startPods({ ...target, namespace }, objects);
    return await isBlocked(connect, async (rules) => {
      await api.send("APPLY", `${pathOf(namespace, "NetworkPolicy", name)}?fieldManager=${fieldManager}`, {
        apiVersion: "networking.k8s.io/v1",
        kind: "NetworkPolicy",
        metadata: metadataLike("NetworkPolicy", name),
        spec: { podSelector, policyTypes: ["Ingress", "Egress"], ...rules },
      });
    });
  } finally {
    await remove();
  }
}

const podSelector = {
  matchExpressions: [{ key: labelKey.pod, operator: "In", values: Object.values(pods) }],
};

/** Connects once. @returns why it has failed, or undefined if the server has answered */
type Connect = () => Promise<string | undefined>;

/**
 * Checks whether connections fail only while the policy has no rules. The policy covers both directions, because
 * policies add up, and many namespaces have one that allows all ingress from their own pods.
 * @throws ClusterError if they fail although the policy allows them
 */
export async function isBlocked(
  connect: Connect,
  setRules: (rules: object) => Promise<void>,
): Promise<boolean> {
  const requireConnection = async () => {
    await setRules({ ingress: [{ from: [{ podSelector }] }], egress: [{ to: [{ podSelector }] }] });
    const deadline = new Deadline(settleSeconds);
    const failure = await poll({ pauseMs: 500 }, connect, (one) => one === undefined || deadline.left === 0);
    if (failure !== undefined)
      throw new ClusterError(`two pods cannot connect although a NetworkPolicy allows it: ${failure}`);
  };
  await requireConnection();
  await setRules({});
  const deadline = new Deadline(settleSeconds);
  let failures = 0;
  await poll({ pauseMs: 1000 }, connect, (failure) => {
    failures = failure === undefined ? 0 : failures + 1;
    return failures === failuresInARow || (failures === 0 && deadline.left === 0);
  });
  if (failures === 0) return false;
  await requireConnection();
  return true;
}

async function createTemporaryNamespace(api: Api, metadata: { readonly name: string }): Promise<void> {
  await api.send("POST", "/api/v1/namespaces", { metadata });
  // Pods are rejected until a controller has created this account.
  await poll(
    { pauseMs: 300 },
    () => api.get(`${namespacePath(metadata.name)}/serviceaccounts/default`),
    (account, elapsedMs) => account !== undefined || elapsedMs > settleSeconds * 1000,
  );
}

/** Starts both pods with the image and the settings of the stack's first pod, which the cluster is known to admit. */
async function startPods(cluster: ClusterTarget, objects: readonly Manifest[]): Promise<Connect> {
  const template = objects.find(({ kind }) => kind === "Pod");
  const { containers, imagePullSecrets, ...spec } = Object(template?.spec) as V1PodSpec;
  const { image, imagePullPolicy, securityContext, resources: admitted } = containers[0] ?? {};
  const env = [{ name: "ADDRESS", valueFrom: { fieldRef: { fieldPath: "status.podIP" } } }];
  const podNamed = (pod: string): Pod => ({ name: pod, address: pod, workload: "Deployment", cluster });
  const start = (pod: string, command: readonly string[]) => {
    const manifest = (resources: unknown) => ({
      metadata: helperMetadata(pod, template?.metadata),
      spec: {
        ...spec,
        imagePullSecrets: imagePullSecrets?.map((one) => (one.name === loginSecret ? { name } : one)),
        affinity: undefined,
        restartPolicy: "Never",
        terminationGracePeriodSeconds: 1,
        activeDeadlineSeconds: lifetimeSeconds,
        initContainers: [],
        containers: [{ name: "probe", image, imagePullPolicy, securityContext, resources, env, command }],
        volumes: [],
      },
    });
    return startHelper(podNamed(pod), "probe", manifest, [smallResources, admitted]);
  };
  // Neither may still be starting when the caller removes them.
  const started = await Promise.allSettled([
    start(pods.server, ["sh", "-c", probeScripts.server, "sh", "$(ADDRESS)", String(port)]),
    start(pods.client, ["sleep", String(lifetimeSeconds)]),
  ]);
  for (const one of started) if (one.status === "rejected") throw one.reason;
  const server = await livePod(podNamed(pods.server));
  const words = ["sh", "-c", probeScripts.client, "sh", server?.status?.podIP ?? "", String(port)];
  return async () => {
    const { stdout, stderr } = await runInPod(podNamed(pods.client), "probe", words);
    return stdout.includes("reached") ? undefined : stderr.trim().slice(0, 200) || "no answer";
  };
}
