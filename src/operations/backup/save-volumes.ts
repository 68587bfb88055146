import { inParallel } from "../../runtime/in-parallel.js";
import { scaled } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { wavesOf } from "../../topology/health/waves.js";
import { backupMethodOf, isOutage, repositoryOf, savedServices } from "../../topology/plan/backup.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates, secondsSince } from "../command-context.js";
import { startWaves, stopWaves } from "../power/power.js";
import { rollingRestart } from "../power/rolling-restart.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import { sizeText } from "../text/size.js";
import { writeStopped } from "./backup-records.js";
import { saveBuiltImages } from "./built-images.js";
import type { Manifest } from "./catalog.js";
import { catchUp, highestAmong, lastBlocks, waitForHeights } from "./ledgers.js";
import type { BackupPlan, PlannedStage } from "./plan.js";
import { gapsOf, namesOf } from "./plan.js";
import type { BackupStore } from "./restic.js";
import { VolumeJob } from "./restic.js";
import { checkOwnData, soundCopy } from "./sound-copy.js";

/** The longest that a backend may keep a service stopped. The second pass uploads only the data of a few minutes. */
const stoppedSeconds = scaled(600);

/** Volumes that are read at the same time. Services that share a server also share its disk. */
export const concurrentJobs = 4;

export const again = "run npx consortium backup create again";

/** A deployed stack, and where it is saved. */
export interface BackupSource {
  readonly stackRef: StackRef;
  readonly context: CommandContext;
  readonly state: StateExport;
  readonly network: string;
  readonly store: BackupStore;
  /** The network's latest backup. */
  readonly previous: Manifest | undefined;
  /** Ends the backup after it has started the services that it stopped. */
  readonly signal: AbortSignal;
}

/** @param options for `restic backup` */
export async function saveVolumes(
  source: BackupSource,
  { serving, ...planned }: BackupPlan,
  options: readonly string[],
) {
  const { stackRef, context, state, store, signal } = source;
  const { plan, connections } = context;
  const site = { stackRef, plan, connections, state, store };
  const withData = (services: readonly PlannedService[]) =>
    services.filter((one) => savedServices(plan).includes(one));
  // One at a time, to limit memory. A service's upload waits only for its own repository.
  const prepared = new Map<string, Promise<void>>();
  const prepare = (name: string) => {
    if (!prepared.has(name))
      prepared.set(
        name,
        Promise.all(prepared.values()).then(() => store.repository(name).prepare()),
      );
    return prepared.get(name);
  };
  let addedBytes = 0;
  const parents = new Map<PlannedService, { readonly id: string; readonly startedAt: number }>();
  const ownData = new Map<PlannedService, Awaited<ReturnType<typeof checkOwnData>>>();
  // The first pass uploads most of the data while the services run. Only the second pass is consistent.
  // If it has taken long, it is repeated just before the stop.
  const firstPass = (services: readonly PlannedService[]) =>
    inParallel(
      concurrentJobs,
      withData(services).filter(
        (one) => Date.now() - (parents.get(one)?.startedAt ?? 0) > stoppedSeconds * 1000,
      ),
      (service) =>
        VolumeJob.during([service], "running", site, async (jobs) => {
          for (const job of jobs) {
            await prepare(job.repository.name);
            await job.probe();
            const save = async () => {
              const startedAt = Date.now();
              const saved = await job.save(options, { signal });
              logProgress(`${service.name}: uploaded ${sizeText(saved.addedBytes)} while it is running`);
              addedBytes += saved.addedBytes;
              parents.set(service, { id: saved.id, startedAt });
              return saved.id;
            };
            const snapshot = { repository: job.repository.name, id: await save() };
            if (backupMethodOf(plan, service) === "each member" && !ownData.has(service))
              ownData.set(service, await checkOwnData(source, service, snapshot, save));
          }
        }),
    );
  await firstPass(planned.stages.flatMap(({ stopping }) => stopping));
  const snapshots: Manifest["snapshots"] = [];
  const gaps: Manifest["gaps"] = [...planned.gaps];
  const stages: PlannedStage[] = [];
  for (const stage of planned.stages) {
    const [damage] = stage.stopping.flatMap((one) => ownData.get(one)?.damage ?? []);
    if (damage === undefined) stages.push(stage);
    else gaps.push(...gapsOf(plan, stage, damage));
  }
  const withImages = serving.filter((one) => prepared.has(repositoryOf(plan, one)) || gaps.length === 0);
  for (const { addedBytes: added, ...snapshot } of await saveBuiltImages(
    { ...site, plan: { ...plan, services: withImages } },
    options,
    signal,
  )) {
    addedBytes += added;
    snapshots.push(snapshot);
  }
  const initial = await waitForHeights(context, Object.fromEntries(serving.map(({ name }) => [name, {}])));
  const blocks = await lastBlocks(
    stackRef,
    serving.filter((one) => backupMethodOf(plan, one) === "each member"),
    initial,
  );

  const secondPass = async (stage: PlannedStage) => {
    const own: Manifest["snapshots"] = [];
    const save = async (job: VolumeJob) => {
      const args = [...options, "--parent", parents.get(job.service)?.id ?? ""];
      const { addedBytes: added, ...saved } = await job
        .save(args, { signal, timeoutSeconds: stoppedSeconds })
        .finally(() => job.close());
      addedBytes += added;
      // The saved member comes first, so that a rehearsal names it.
      const others = stage.services.filter(({ name }) => name !== job.service.name);
      const restored = [job.service, ...(stage.method === "one member" ? others : [])];
      // A server cannot escape the check by reporting no ledger.
      const joined = channelsOf(plan).filter(({ nodes }) =>
        nodes.some(({ name }) => name === job.service.name),
      );
      const ledgers = [
        ...new Set([...Object.keys(highestAmong(restored, initial)), ...joined.map(({ name }) => name)]),
      ];
      own.push({
        repository: job.repository.name,
        ...saved,
        services: restored.map(({ name, server }) => ({ name, server })),
        ledgers,
        ...(ownData.get(job.service) && { isVerified: true }),
      });
    };
    await VolumeJob.during(withData(stage.stopping), "stopped", site, (jobs) =>
      whileStopped(stage, context, () => inParallel(concurrentJobs, jobs, save)),
    );
    return own;
  };
  const saveStage = async (stage: PlannedStage, stopping: readonly PlannedService[]) => {
    signal.throwIfAborted();
    await firstPass(stopping);
    if (stage.method !== "each member")
      await catchUp(context, { ...stage, stopping }, stages.slice(0, stages.indexOf(stage)), initial);
    return secondPass({ ...stage, stopping });
  };
  // Private data that arrives between two stages may be in no snapshot, so no stage waits for a check. The checks run
  // one at a time beside the later stages, and have another member saved only after the last.
  const evidence = { store, blocks, previous: source.previous };
  const allSaved = Promise.withResolvers<void>();
  let checked = Promise.resolve();
  allSaved.promise.catch(() => {});
  try {
    for (const stage of stages) {
      const first = await saveStage(stage, stage.stopping);
      checked = checked.then(async () => {
        const copy = await soundCopy(evidence, stage, first, (member) =>
          allSaved.promise.then(() => saveStage(stage, [member])),
        );
        if (typeof copy === "string") gaps.push(...gapsOf(plan, stage, copy));
        else snapshots.push(...copy);
      });
      checked.catch(() => {});
    }
    allSaved.resolve();
  } catch (error) {
    allSaved.reject(error);
    throw error;
  }
  await checked;
  return { snapshots, gaps, blocks, addedBytes };
}

/** Stops a stage's services, runs `work`, and starts them again, also if `work` fails. */
async function whileStopped(
  { method, stopping, isIndispensable }: PlannedStage,
  given: CommandContext,
  work: () => Promise<unknown>,
): Promise<void> {
  const waves = wavesOf(given.plan, stopping);
  await writeStopped(given, stopping, "stopping");
  await (await operationsOf(given.plan).backup()).withSelfRestart(stopping, given, async (context) => {
    const save = async () => {
      const begun = Date.now();
      await work();
      const { running } = await queryContainerStates(stopping, context);
      if (running.length > 0) throw new Error(`${namesOf(running)} started while it was saved; ${again}`);
      logProgress(`${namesOf(stopping)}: saved in ${secondsSince(begun)} s`);
    };
    try {
      if (isIndispensable || isOutage({ method }))
        await stopWaves(waves, context)
          .then(save)
          .finally(() => startWaves(waves, context, () => {}, { again }));
      else
        await rollingRestart(waves, context, () => {}, {
          whileStopped: new Map(stopping.map(({ name }) => [name, save])),
        });
    } finally {
      // If a service is still stopped, the record stays, so that its server or the next backup starts it.
      await queryContainerStates(stopping, context)
        .then(({ stopped }) =>
          stopped.length === 0 ? writeStopped(context, stopping, "running") : undefined,
        )
        .catch(() => {});
    }
  });
}
