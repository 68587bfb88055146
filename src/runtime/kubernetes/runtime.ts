import type { V1Deployment } from "@kubernetes/client-node";
import { probeDisks } from "../disk-probe.js";
import { readLines, withoutStacks } from "../docker/container.js";
import type { Pod } from "../pod.js";
import type { ServiceHandle } from "../runtime.js";
import { quote } from "../ssh/quote.js";
import { labelKey } from "../stored-names.js";
import { connectApi } from "./api.js";
import { lastFailureEvent } from "./events.js";
import { podLogs, podLogText } from "./logs.js";
import { pathOf } from "./paths.js";
import { containerIn, containerStatusIn, stateIn } from "./pod-state.js";
import {
  deleteAndWait,
  deletePodAndWait,
  findPod,
  livePod,
  requireLivePod,
  scale,
  workloadPath,
} from "./pods.js";
import { forwardPort, runInPod } from "./streams.js";

/** Returns a handle for a pod's container. It uses the API server, so the operator needs no route into the cluster. */
export function podServiceHandle(pod: Pod, container: string): ServiceHandle {
  const isReady = async () => containerStatusIn(await livePod(pod), container)?.ready === true;
  const suffix = pod.address.slice(pod.name.length);
  return {
    state: async () => stateIn(await findPod(pod), container),
    checkPasses: isReady,
    failedCheck: async () => undefined,
    // A port forward reaches only one pod. If the host is another pod's address, forward to that pod instead.
    dial: (host, port) =>
      forwardPort(host.endsWith(suffix) ? { ...pod, name: host.slice(0, -suffix.length) } : pod, port),
    listens: isReady,
    dialInside: () =>
      Promise.reject(new Error("connecting from inside a container is supported only on servers")),
    run: (words, options) => runInPod(pod, container, words, options),
    exec: (words, streams) => runInPod(pod, container, words, streams),
    async perform(action) {
      if (action === "stop") await scale(pod, 0);
      const ending = action === "start" ? undefined : await livePod(pod);
      if (ending) await deletePodAndWait(pod, ending);
      if (action !== "stop") await scale(pod, 1);
    },
    remove: async () => deleteAndWait(await connectApi(pod.cluster), workloadPath(pod)),
    logs: (range, mode, signal) => podLogs(pod, container, range, mode, signal),
    async auxiliaryContainers(role) {
      const api = await connectApi(pod.cluster);
      const labels = { [labelKey.serves]: pod.name, [labelKey.role]: role };
      const found = await api.list<V1Deployment>(pathOf(pod.cluster.namespace, "Deployment"), labels);
      return found.map(({ spec, status }) => ({
        ready: Boolean(spec?.replicas && status?.readyReplicas),
        env: (containerIn(spec?.template.spec, role)?.env ?? []).map(({ name, value }) => `${name}=${value}`),
      }));
    },
    async writeFailure() {
      const { spec } = await requireLivePod(pod);
      const claims = (spec?.volumes ?? []).flatMap((one) => (one.persistentVolumeClaim ? one.name : []));
      const mounts = spec?.containers.find(({ name }) => name === container)?.volumeMounts ?? [];
      return probeDisks(
        (script, options) => runInPod(pod, container, ["sh", "-c", script], options),
        mounts.flatMap(({ name, mountPath }) => (claims.includes(name) ? quote(mountPath) : [])),
      );
    },
    async lastLines() {
      const found = await findPod(pod);
      if (stateIn(found, container).status === "waiting")
        return `(the container has not started: ${(await lastFailureEvent(pod.cluster, found)) ?? "the cluster gives no reason"})`;
      return withoutStacks(await podLogText(pod, container, { tail: readLines }));
    },
    searchLog: async (words, range = {}) =>
      (await podLogText(pod, container, range))
        .split("\n")
        .filter((line) => line.includes(words))
        .join("\n"),
  };
}
