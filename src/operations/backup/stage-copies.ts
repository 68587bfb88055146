import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { networkOf } from "../../state/status.js";
import type { CommandContext } from "../command-context.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { nextBackup, snapshotOptions } from "./catalog.js";
import { openStore, VolumeJob } from "./restic.js";
import { concurrentJobs } from "./save-volumes.js";

/**
 * Sends a stopped member's volume to the empty volumes of others through the backup repository, so that the data does not
 * pass through this machine. `copyVolume` must follow: it verifies the files, and transfers any that are missing.
 */
export async function stageCopies(
  stackRef: StackRef,
  { plan, connections }: CommandContext,
  source: string,
  targets: readonly string[],
): Promise<void> {
  if (!plan.backup) return;
  const named = (names: readonly string[]) => plan.services.filter(({ name }) => names.includes(name));
  try {
    const state = await exportState(stackRef);
    const site = { stackRef, plan, connections, state, store: await openStore(stackRef) };
    // No manifest lists the snapshot, so a prune after the next backup deletes it.
    const options = snapshotOptions({
      stack: plan.stack,
      network: networkOf(state) ?? "",
      id: nextBackup(Date.now()).id,
    });
    await VolumeJob.during(named(targets), "copy", site, async (jobs) => {
      const empty: VolumeJob[] = [];
      for (const job of jobs) if (await job.isEmpty()) empty.push(job);
      if (empty.length === 0) return;
      await VolumeJob.during(named([source]), "running", site, async ([own]) => {
        if (!own) return;
        await own.repository.prepare();
        await inParallel(concurrentJobs, [own, ...empty], (job) => job.probe());
        logProgress(`copying the volume of ${source} through the backup repository`);
        const { id } = await own.save([...options, "--exclude=.replaced-*"], {});
        await inParallel(concurrentJobs, empty, (job) => job.stage(id));
      });
    });
  } catch (error) {
    logWarning(
      `the copy passes through this machine, because the backup repository failed: ${messageOf(error)}`,
    );
  }
}
