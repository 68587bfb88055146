import type { V1Pod } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { podLogText } from "../../runtime/kubernetes/logs.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { deleteAndWait, findPod } from "../../runtime/kubernetes/pods.js";
import type { Pod } from "../../runtime/pod.js";
import { labelKey } from "../../runtime/stored-names.js";
import { waitUntil } from "../../steps/gates/wait.js";
import { escapeDollars } from "../../topology/kubernetes/containers.js";

/**
 * Runs a command once, in a copy of a stopped pod with its volumes, files and sidecars.
 * @throws Error with the last log lines when it fails
 */
export async function runOneOffPod(
  stopped: Pod,
  command: readonly string[],
  deadlineSeconds: number,
): Promise<void> {
  const { cluster } = stopped;
  const api = await connectApi(cluster);
  const { workload } = await findPod(stopped);
  const spec = workload?.spec?.template.spec;
  const [main] = spec?.containers ?? [];
  if (!main) throw new Error(`${stopped.workload} ${stopped.name} is missing. Run pulumi up --refresh`);
  const name = `${stopped.name}-once`;
  const path = pathOf(cluster.namespace, "Pod", name);
  // The owner reference ensures that a pod left by an interrupted run is deleted with the stack.
  const owner = {
    apiVersion: "apps/v1",
    kind: stopped.workload,
    name: stopped.name,
    uid: workload?.metadata?.uid,
  };
  await deleteAndWait(api, path);
  await api.send("POST", pathOf(cluster.namespace, "Pod"), {
    metadata: { name, labels: { [labelKey.pod]: name }, ownerReferences: [owner] },
    spec: {
      ...spec,
      restartPolicy: "Never",
      containers: [{ ...main, args: command.map(escapeDollars), readinessProbe: undefined }],
    },
  });
  try {
    await waitUntil({
      deadlineSeconds,
      logProgress: (line) => process.stderr.write(`waiting ${line}\n`),
      async probe() {
        const phase = (await api.get<V1Pod>(path))?.status?.phase;
        if (phase === "Failed")
          throw new Error(`${name} failed:\n${await podLogText({ name, cluster }, main.name, { tail: 15 })}`);
        return {
          unmet: phase === "Succeeded" ? [] : [{ member: name, condition: phase ?? "absent" }],
          restarts: {},
        };
      },
    });
  } finally {
    await deleteAndWait(api, path);
  }
}
