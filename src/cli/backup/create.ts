import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { observe } from "../../actions/gates/observe.js";
import { refuseMigrating } from "../../actions/gates/ready.js";
import { requireLease } from "../../actions/records/lease.js";
import { openRecordStore } from "../../actions/records/open.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import { readStoredState, refuseHibernated } from "../../actions/records/stored-state.js";
import type { LoadedSettings } from "../../config/load.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { scaled } from "../../runtime/limits.js";
import { poll } from "../../runtime/poll.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { networkOf, resourcesOf, type StateExport, versionOf } from "../../state/export.js";
import { channelsOf, servicesOf } from "../../topology/availability/channels.js";
import {
  type BackupStage,
  backupStages,
  isOutage,
  quorumOfService,
  savedServices,
  stackRepository,
} from "../../topology/backup.js";
import type { HeightsByService } from "../../topology/heights.js";
import { restoreMarkerIn } from "../../topology/model/restore-marker.js";
import type { PlannedService } from "../../topology/model/service.js";
import { signalName } from "../../topology/monitoring/signals.js";
import { networkTypes } from "../../topology/networks.js";
import { highest } from "../../topology/quorum/heights.js";
import { restartOrder } from "../../topology/quorum/restart-order.js";
import type { Heights } from "../../topology/quorum/rules.js";
import { wavesOf } from "../../topology/waves.js";
import { UsageError } from "../cli-command.js";
import { latestBackup, readStopped, writeStopped } from "../operations/backup-records.js";
import {
  type CommandContext,
  queryContainerStates,
  quorumWithClient,
  secondsSince,
} from "../operations/command-context.js";
import { readCurrentState } from "../operations/current-state.js";
import { startWaves, stopWaves } from "../operations/power.js";
import { planRestart, rollingRestart } from "../operations/rolling-restart.js";
import { writeRecord } from "../operations/server-records.js";
import { exportState, type StackRef } from "../operations/stack-ref.js";
import { sizeText } from "../output/size.js";
import { operationsOf } from "../target.js";
import { saveBuiltImages } from "./built-images.js";
import { backupIdAt, type Manifest, missingSnapshots, snapshotOptions } from "./catalog.js";
import { readBlockHash, waitForHeights } from "./ledgers.js";
import { copyProjectFiles } from "./project-files.js";
import { type BackupStore, VolumeJob } from "./restic.js";
import { unfinished } from "./restore.js";

/** The longest that a backend may keep a service stopped. The second pass uploads only the data of a few minutes. */
const stoppedSeconds = scaled(600);

/** Volumes that are read at the same time. Services that share a server also share its disk. */
const concurrentJobs = 4;

const again = "run npx consortium backup create again";

/** A deployed stack that can be backed up. */
export interface BackupSource {
  readonly stackRef: StackRef;
  readonly context: CommandContext;
  readonly state: StateExport;
  readonly network: string;
}

/** Reads the state. @throws UsageError if it does not describe a complete, running network */
export async function readSource(stackRef: StackRef, context: CommandContext): Promise<BackupSource> {
  const state = await readCurrentState(stackRef, context.plan);
  const network = networkOf(state);
  if (network === undefined)
    throw new UsageError(`stack ${stackRef.stack} has no network yet; run pulumi up`);
  const restoring = restoreMarkerIn(resourcesOf(state));
  if (restoring) throw new UsageError(unfinished(restoring));
  if (state.deployment?.pending_operations?.length)
    throw new UsageError("an update is running or was killed. Wait for it, or run npx consortium repair");
  for (const quorum of context.plan.quorums.slice(0, 1)) {
    const gate = { ...quorumWithClient(quorum, context), stack: context.plan.stack, network };
    const stored = await readStoredState(gate, context.connections);
    try {
      for (const refuse of [refuseHibernated, refuseMigrating])
        refuse(gate, stored, "npx consortium backup create");
    } catch (error) {
      throw new UsageError(messageOf(error));
    }
  }
  return { stackRef, context, state, network };
}

/** Starts the services that an interrupted backup left stopped. */
export async function startStopped(context: CommandContext): Promise<void> {
  const services = await readStopped(context);
  const operations = await operationsOf(context.plan).backup();
  await inParallel(concurrentJobs, services, (service) => operations.removeJob(service, context.connections));
  await startWaves(wavesOf(context.plan, services), context, () => {}, { again });
  await writeStopped(context, services, "running");
}

/** A stage with the services that it stops. */
export interface PlannedStage extends BackupStage {
  readonly stopping: readonly PlannedService[];
}

/** The order of a backup, based on the current health of the network. */
export interface BackupPlan {
  readonly stages: readonly PlannedStage[];
  readonly warnings: readonly string[];
  readonly refused: readonly string[];
}

/** Plans a backup, and changes nothing. */
export async function planBackup({ context }: BackupSource): Promise<BackupPlan> {
  const { plan } = context;
  const involved = backupStages(plan).flatMap(({ services }) => services);
  const { stopped, absent } = await queryContainerStates(involved, context);
  const refused = [
    ...stopped.map(({ name }) => `${name} is stopped; run npx consortium start ${name}`),
    ...absent.map(({ name }) => `the container of ${name} is missing; run pulumi up --refresh`),
  ];
  if (refused.length > 0) return { stages: [], warnings: [], refused };
  const stages = await Promise.all(
    backupStages(plan).map(async (stage) => ({ ...stage, stopping: await servicesToStop(stage, context) })),
  );
  const rolling = stages.flatMap((stage) => (isOutage(stage) ? [] : stage.stopping));
  const restart = await planRestart(wavesOf(plan, rolling), context);
  const outages = stages.filter(isOutage).map(({ services }) => {
    const names = services.map((one) => quorumOfService(plan, one)?.name ?? one.name);
    const interrupted = channelsOf(plan)
      .filter((channel) => [...channel.quorums, ...servicesOf(channel)].some((name) => names.includes(name)))
      .map(({ title }) => `; ${title} is unavailable`);
    return `outage: ${namesOf(services)} are stopped together, because their data must be of one moment${interrupted.join("")}`;
  });
  return { stages, warnings: [...restart.warnings, ...outages], refused: restart.refused };
}

const namesOf = (services: readonly PlannedService[]) => services.map(({ name }) => name).join(", ");

async function servicesToStop({ method, services }: BackupStage, context: CommandContext) {
  const planned = services[0] && quorumOfService(context.plan, services[0]);
  if (method !== "one member" || !planned) return services;
  const quorum = quorumWithClient(planned, context);
  const names = services.map(({ name }) => name);
  // The order begins with the unhealthy members and ends with the leader.
  const [chosen] = restartOrder(quorum, await observe(quorum, context.runtime), names).slice(-2);
  return services.filter(({ name }) => name === chosen?.member);
}

/** A completed backup. */
export interface CreatedBackup extends Manifest {
  /** The data that the repositories did not have yet, before compression. */
  readonly addedBytes: number;
}

/**
 * Creates a backup. The caller holds the lease on all quorums.
 * @param signal ends the backup after it has started the services that it stopped
 * @throws Error; no backup exists then
 */
export async function createBackup(
  source: BackupSource,
  stages: readonly PlannedStage[],
  {
    store,
    settings,
    signal,
  }: { readonly store: BackupStore; readonly settings: LoadedSettings; readonly signal: AbortSignal },
): Promise<CreatedBackup> {
  const { stackRef, context, state, network } = source;
  const { plan } = context;
  const started = new Date();
  const about = { id: backupIdAt(started), stack: plan.stack, network };
  const site = { plan, connections: context.connections, state, store };
  const withData = savedServices(plan);
  const savedIn = ({ stopping }: PlannedStage) => stopping.filter((one) => withData.includes(one));
  const all = stages.flatMap(savedIn);
  const staging = await mkdtemp(join(tmpdir(), "consortium-backup-"));
  try {
    const project = await copyProjectFiles(stackRef, settings, join(staging, "files"));
    await store.repository(stackRepository).prepare();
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

    // The first pass uploads most of the data while the services run. Only the second pass is consistent.
    let addedBytes = 0;
    const parents = new Map<PlannedService, string>();
    await inParallel(concurrentJobs, all, (service) =>
      VolumeJob.during([service], "running", site, async (jobs) => {
        for (const job of jobs) {
          await prepare(job.repository.name);
          await job.probe();
          const saved = await job.save(snapshotOptions(about), { signal });
          logProgress(`${service.name}: uploaded ${sizeText(saved.addedBytes)} while it is running`);
          addedBytes += saved.addedBytes;
          parents.set(service, saved.id);
        }
      }),
    );

    const snapshots: Manifest["snapshots"] = [];
    for (const { addedBytes: added, ...snapshot } of await saveBuiltImages(
      site,
      snapshotOptions(about),
      signal,
    )) {
      addedBytes += added;
      snapshots.push(snapshot);
    }

    const initial = await waitForHeights(context, {});
    const blocks = await lastBlocks(source, stages, initial);
    for (const [index, stage] of stages.entries()) {
      signal.throwIfAborted();
      if (stage.method !== "each member") await catchUp(context, stage, stages.slice(0, index), initial);
      const save = async (job: VolumeJob) => {
        const args = [...snapshotOptions(about), "--parent", parents.get(job.service) ?? ""];
        const saved = await job
          .save(args, { signal, timeoutSeconds: stoppedSeconds })
          .finally(() => job.close());
        addedBytes += saved.addedBytes;
        const restored = stage.method === "one member" ? stage.services : [job.service];
        const services = restored.map(({ name, server }) => ({ name, server }));
        snapshots.push({ repository: job.repository.name, id: saved.id, bytes: saved.bytes, services });
      };
      await VolumeJob.during(savedIn(stage), "stopped", site, (jobs) =>
        whileStopped(stage, context, () => inParallel(concurrentJobs, jobs, save)),
      );
    }

    const manifest: Manifest = { format: 1, ...about, project, snapshots, blocks };
    const [missing] = await missingSnapshots(store, manifest);
    if (missing) throw new Error(missing);
    if (versionOf(await exportState(stackRef)) !== versionOf(state))
      throw new Error(`the stack was updated during the backup; ${again}`);
    await writeFile(join(staging, "state.json"), JSON.stringify(state));
    await writeFile(join(staging, "manifest.json"), JSON.stringify(manifest, null, 2));
    const bytes = snapshots.reduce((sum, one) => sum + one.bytes, 0);
    requireLease();
    await store
      .repository(stackRepository)
      .run(["backup", ...snapshotOptions(about), "--tag", `bytes:${bytes}`, "."], { cwd: staging });
    await Promise.all([
      writeRecord(context, latestBackup, { timeMs: started.getTime() }),
      plan.monitoring &&
        openRecordStore(recordLocationOf(plan), context.connections).signal({
          [signalName.backup]: started.getTime(),
        }),
    ]).catch((error: unknown) => logWarning(`status may not know about this backup: ${messageOf(error)}`));
    return { ...manifest, addedBytes };
  } finally {
    await rm(staging, { recursive: true, force: true });
  }
}

/** Returns the highest heights of these services. */
function highestOf(services: readonly PlannedService[], heights: HeightsByService): Heights {
  return services.map(({ name }) => heights[name] ?? {}).reduce(highest, {});
}

/** Returns the last block of each ledger among the members that are saved one by one. */
async function lastBlocks(
  { stackRef }: BackupSource,
  stages: readonly PlannedStage[],
  heights: HeightsByService,
) {
  const saved = stages.flatMap(({ method, services }) => (method === "each member" ? services : []));
  const blocks: Manifest["blocks"] = [];
  for (const { key: type, roles } of networkTypes) {
    const own = saved.filter(({ role }) => role in roles);
    for (const [ledger, height] of Object.entries(highestOf(own, heights))) {
      const block = { type, ledger, number: Math.max(0, height - 1) };
      // The node that answers may be a few blocks behind.
      const hash = await poll(
        { pauseMs: 1000 },
        () => readBlockHash(stackRef, block),
        (found, elapsedMs) => found !== undefined || elapsedMs > scaled(60) * 1000,
      );
      if (hash === undefined)
        throw new Error(`${ledger}: a node lacks block ${block.number}; see npx consortium status`);
      if (hash !== "unmanaged") blocks.push({ ...block, hash });
    }
  }
  return blocks;
}

/** Waits until a stage's services have every block that was saved before. Otherwise, a restore would fork the chain. */
async function catchUp(
  context: CommandContext,
  { services, stopping }: PlannedStage,
  earlier: readonly PlannedStage[],
  initial: HeightsByService,
): Promise<void> {
  const saved = earlier.flatMap((stage) => stage.stopping);
  // These services are running again, so their heights are at least those of their snapshots.
  const now = await waitForHeights(
    context,
    Object.fromEntries(saved.map(({ name }) => [name, initial[name] ?? {}])),
  );
  const reached = highestOf(saved, now);
  const ledgers = Object.keys(highest(highestOf(services, initial), highestOf(services, now)));
  const required = Object.fromEntries(ledgers.map((ledger) => [ledger, reached[ledger] ?? 1]));
  await waitForHeights(context, Object.fromEntries(stopping.map(({ name }) => [name, required])));
}

/** Stops a stage's services, runs `work`, and starts them again, also if `work` fails. */
async function whileStopped(
  { method, stopping }: PlannedStage,
  context: CommandContext,
  work: () => Promise<unknown>,
): Promise<void> {
  const waves = wavesOf(context.plan, stopping);
  const save = async () => {
    const begun = Date.now();
    await work();
    const { running } = await queryContainerStates(stopping, context);
    if (running.length > 0) throw new Error(`${namesOf(running)} started while it was saved; ${again}`);
    logProgress(`${namesOf(stopping)}: saved in ${secondsSince(begun)} s`);
  };
  await writeStopped(context, stopping, "stopping");
  try {
    if (isOutage({ method }))
      await stopWaves(waves, context)
        .then(save)
        .finally(() => startWaves(waves, context, () => {}, { again }));
    else await rollingRestart(waves, context, () => {}, new Map(stopping.map(({ name }) => [name, save])));
  } finally {
    // If a service is still stopped, the record stays, and the next backup starts it.
    await queryContainerStates(stopping, context)
      .then(({ stopped }) => (stopped.length === 0 ? writeStopped(context, stopping, "running") : undefined))
      .catch(() => {});
  }
}
