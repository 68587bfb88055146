import { networkPage, networkPageMark } from "./network-page.js";
import { podFileMark } from "./pod-file.js";
import { type PlanSource, serverFileMark } from "./server-file.js";
import { targetText } from "./target-text.js";

export type { PlanSource } from "./server-file.js";

/**
 * Renders a plan as files for review: one `<server>.yaml` per server or pod, and `network.md`. The output is
 * deterministic. Secrets appear by name only.
 */
export function planFiles(source: PlanSource): Readonly<Record<string, string>> {
  return {
    ...Object.fromEntries(targetText(source.plan).files(source)),
    "network.md": networkPage(source),
  };
}

/** Checks whether {@link planFiles} generated this text, so that a stale file can be deleted. */
export function isPlanFile(text: string): boolean {
  return [serverFileMark, podFileMark, networkPageMark].some((mark) => text.startsWith(mark));
}
