import { podsOf } from "../kubernetes/pods.js";
import { hasCluster } from "../model/plan.js";
import { networkPage, networkPageMark } from "./network-page.js";
import { podFile, podFileMark } from "./pod-file.js";
import { type PlanSource, serverFile, serverFileMark } from "./server-file.js";

export type { PlanSource } from "./server-file.js";

/**
 * Renders a plan as files for review: one `<server>.yaml` per server or pod, and `network.md`. The output is
 * deterministic. Secrets appear by name only.
 */
export function planFiles(source: PlanSource): Readonly<Record<string, string>> {
  const { plan } = source;
  return {
    ...Object.fromEntries(
      hasCluster(plan)
        ? podsOf(plan).map((pod) => [`${pod.name}.yaml`, podFile(source, plan, pod)])
        : plan.servers.map((server) => [`${server.name}.yaml`, serverFile(source, server)]),
    ),
    "network.md": networkPage(source),
  };
}

/** Checks whether {@link planFiles} generated this text, so that a stale file can be deleted. */
export function isPlanFile(text: string): boolean {
  return [serverFileMark, podFileMark, networkPageMark].some((mark) => text.startsWith(mark));
}
