import { podsOf } from "../kubernetes/pods.js";
import { hasCluster } from "../model/plan.js";
import { networkPage, networkPageMark } from "./network-page.js";
import { podFile, podFileMark } from "./pod-file.js";
import { type PlanSource, serverFile, serverFileMark } from "./server-file.js";

export type { PlanSource } from "./server-file.js";

/**
 * A plan as files for review, by file name: one `<server>.yaml` for each server or pod, and `network.md`. The same plan gives
 * the same text on every machine. Secrets appear by name only.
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

/** Whether {@link planFiles} made this text, so that the file may be removed when its server is gone. */
export function isPlanFile(text: string): boolean {
  return [serverFileMark, podFileMark, networkPageMark].some((mark) => text.startsWith(mark));
}
