import { kubectlOf, type Pod } from "../pod.js";
import type { Platform } from "../runtime.js";
import { commandLine } from "../ssh/quote.js";
import { refuseTerminatingClaims } from "./claims.js";
import { objectName } from "./names.js";

/** Returns the platform of a pod. */
export function podPlatform(pod: Pod): Platform {
  const { name, workload, cluster } = pod;
  const kubectl = (...words: string[]) => commandLine([...kubectlOf(cluster), ...words]);
  return {
    name: "Kubernetes",
    unit: "pod",
    logCommand: (container) =>
      kubectl("logs", "--tail", "200", `${workload.toLowerCase()}/${name}`, "-c", container),
    logHint: (stack, service) => `see: npx consortium logs --stack ${stack} ${service.name}`,
    removalCommand: (_container, volume) =>
      `run: ${kubectl("delete", `statefulset/${name}`, `pvc/${objectName(volume)}`)}`,
    volumeName: objectName,
    requireDurableVolumes: () => refuseTerminatingClaims(cluster, [name]),
    startGuarded: async (start) => (await import("./guarded-claims.js")).startGuarded(pod, start),
  };
}
