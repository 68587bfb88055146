import { vi } from "vitest";
import * as prune from "../../../src/operations/patch/docker-prune.js";
import * as jobs from "../../../src/operations/patch/job.js";
import type { FakeStack } from "./stack.js";

/** Replaces the jobs of a patch by effects such as `reboot on p1`. @returns the servers on which a job fails */
export function withFakeJobs({ effects }: FakeStack): Set<string> {
  const failing = new Set<string>();
  vi.spyOn(jobs, "jobObstacles").mockResolvedValue([]);
  vi.spyOn(jobs, "isJobRunning").mockResolvedValue(false);
  vi.spyOn(prune, "holdVolumes").mockImplementation(async ({ server }) =>
    effects.record(`hold volumes on ${server.name}`),
  );
  vi.spyOn(prune, "releaseVolumes").mockImplementation(async ({ server }) =>
    effects.record(`release volumes on ${server.name}`),
  );
  vi.spyOn(jobs, "runJob").mockImplementation(async ({ server: { name } }, { kind, text }) => {
    effects.record(`${kind} on ${name}`);
    return { hasRebooted: text === "reboot", ...(failing.has(name) && { failure: `${name}: it failed` }) };
  });
  return failing;
}
