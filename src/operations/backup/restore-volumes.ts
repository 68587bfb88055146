/** What the restores of a network and of a service share. */

import { ConnectionPool } from "../../runtime/connection-pool.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { StateExport } from "../../state/export.js";
import { requireFormat } from "../../state/format.js";
import { networkOf, statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { groupedBy } from "../../topology/plan/services-on.js";
import { UsageError } from "../errors.js";
import { collectStatus } from "../inspect/collect-status.js";
import type { OperationPhase, OperationRequest, Refusal } from "../operation.js";
import { volumesPhase } from "../recovery/update.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { joinLines, listText } from "../text/lines.js";
import { sizeText } from "../text/size.js";
import { restoreBuiltImages } from "./built-images.js";
import type { ListedBackup, Manifest } from "./catalog.js";
import {
  checkRepositories,
  laterBackups,
  missingBlocks,
  missingSnapshots,
  omissionsOf,
  readBackup,
  readManifest,
  readSavedFile,
  repositoriesOf,
} from "./catalog.js";
import { readBlockHash } from "./ledgers.js";
import type { BackupStore, JobSite } from "./restic.js";
import { openStore, VolumeJob } from "./restic.js";

/** A backup, and the stack into which it is restored. */
export interface Restore {
  readonly stackRef: StackRef;
  readonly store: BackupStore;
  readonly manifest: Manifest;
  /** The state in the backup. */
  readonly saved: StateExport;
  /** The stack's state before this command. */
  readonly current: StateExport;
  readonly plan: Plan;
}

/** Returns the state in a backup's snapshot. */
export async function savedState(
  store: BackupStore,
  { id, snapshot }: Pick<ListedBackup, "id" | "snapshot">,
): Promise<StateExport> {
  const saved = JSON.parse(await readSavedFile(store, snapshot, "/state.json")) as StateExport;
  requireFormat(saved, `backup ${id}`);
  return saved;
}

/** Reads a backup and the current state. @throws UsageError if they are of different networks */
export async function openRestore(
  { stackRef, observed, context: { plan }, once }: OperationRequest<unknown>,
  id: string,
): Promise<Restore> {
  const backup = await once(`backup ${id}`, async () => {
    const store = await openStore(stackRef);
    const { snapshot, manifest } = await readBackup(store, plan.stack, id);
    return { store, manifest, saved: await savedState(store, { id: manifest.id, snapshot }) };
  });
  const current = await exportState(observed);
  const own = backup.manifest.network;
  const network = networkOf(current) ?? own;
  if (network !== own)
    throw new UsageError(
      `the backup is of network ${own}, but the state has network ${network}. Select another backup, or use an empty backend`,
    );
  return { ...backup, stackRef, plan, current };
}

/**
 * Refuses `latest` if a later, partial backup has newer data for this restore.
 * @param isUsable whether a backup has the data that the restore needs
 */
export function newerBackupRefusals(
  { once }: OperationRequest<unknown>,
  { store, manifest }: Restore,
  isUsable: (later: Manifest) => boolean,
): Promise<Refusal[]> {
  return once("skipped", async () => {
    const usable: string[] = [];
    for (const listed of await laterBackups(store, manifest)) {
      const later = await readManifest(store, listed);
      const lacks = omissionsOf(later).map(({ name }) => name);
      if (isUsable(later)) usable.push(`${later.id} has newer data and lacks only ${lacks.join(", ")}`);
    }
    return usable.length === 0
      ? []
      : [
          ["latest is ambiguous. Pass one of these IDs:", ...usable, `${manifest.id} is complete`].join(
            "\n    ",
          ),
        ];
  });
}

/** Returns why the backup of these services is unusable. Check it first, because the remedies of other refusals delete data. */
export function backupRefusals(
  { once, accepted }: OperationRequest<unknown>,
  { store, manifest }: Restore,
  services: readonly PlannedService[],
) {
  return once(`check ${manifest.id}`, async (): Promise<Refusal[]> => {
    const names = services.map(({ name }) => name);
    const needed = {
      ...manifest,
      snapshots: manifest.snapshots.filter((one) => one.services.some(({ name }) => names.includes(name))),
    };
    const another = (problems: readonly string[]) => problems.map((one) => `${one}. Select another backup`);
    const missing = await missingSnapshots(store, needed);
    if (missing.length > 0) return another(missing);
    const damage = accepted.includes("damaged-repository")
      ? []
      : await checkRepositories(store, repositoriesOf([needed]), "structure");
    if (damage.length > 0)
      return [
        {
          message: `${damage.join("\n")}\n  The damage may affect only other backups`,
          accept: "damaged-repository",
        },
      ];
    return another(await missingBlocks(store, needed));
  });
}

/** Volumes that are restored at the same time. */
const concurrentJobs = 8;

/** Removes the jobs of a killed command, which may still be writing. */
export async function removeJobs(plan: Plan, services: readonly PlannedService[]): Promise<void> {
  const operations = await operationsOf(plan).backup();
  await ConnectionPool.during((connections) =>
    inParallel(concurrentJobs, services, (service) => operations.removeJob(service, connections)),
  );
}

/** Returns the snapshot from which a service is restored. */
export const snapshotOf = ({ snapshots }: Manifest, service: PlannedService) =>
  snapshots.find((one) => one.services.some(({ name }) => name === service.name));

/** Returns the phases that create the volumes of these services and fill them. @param startOver how to repeat them all */
export function fillingPhases(
  { stackRef, store, manifest, saved }: Restore,
  all: readonly PlannedService[],
  startOver: string,
): OperationPhase<"volumes" | "download" | "move">[] {
  const services = all.filter((one) => snapshotOf(manifest, one));
  const savedFor = ({ service }: VolumeJob) => snapshotOf(manifest, service) ?? { id: "", bytes: 0 };
  const withSite = (work: (site: JobSite) => Promise<unknown>) => () =>
    ConnectionPool.during(async (connections) =>
      work({
        stackRef,
        plan: (await openStack(stackRef).desired()).plan,
        connections,
        state: await exportState(stackRef),
        store,
      }),
    );
  const download = async (jobs: readonly VolumeJob[]) => {
    const needs = await inParallel(concurrentJobs, jobs, async (job) => {
      await job.probe();
      return { ...job.service, ...(await job.measure()), bytes: savedFor(job).bytes };
    });
    const full = lackingSpace(needs);
    if (full.length > 0) throw new Error(listText("too little disk space; no volume was written", full));
    await inParallel(concurrentJobs, jobs, async (job) => {
      logProgress(`${job.service.name} on ${job.service.server}: restoring ${sizeText(savedFor(job).bytes)}`);
      await job.restore(savedFor(job));
    });
  };
  const move = async (job: VolumeJob) => {
    await job.complete();
    if (savedFor(job).bytes > 0 && (await job.isEmpty()))
      throw new Error(`the restored data of ${job.service.name} was deleted. ${startOver}`);
  };
  return [
    volumesPhase(stackRef),
    {
      name: "download",
      run: withSite(async (site) => {
        await restoreBuiltImages(
          site,
          manifest,
          statusIn(saved),
          new Set(services.map(({ server }) => server)),
        );
        logProgress("opening the repository from the volumes' machines");
        await VolumeJob.during(services, "restore", site, download);
      }),
    },
    {
      name: "move",
      run: withSite((site) =>
        VolumeJob.during(services, "restore", site, (jobs) => inParallel(concurrentJobs, jobs, move)),
      ),
    },
  ];
}

/** The size of a service's snapshot, and the space that it has. */
interface SpaceNeed extends Pick<PlannedService, "name" | "server"> {
  readonly bytes: number;
  /** What an interrupted restore has written. */
  readonly usedBytes: number;
  /** Free bytes by file system. */
  readonly free: ReadonlyMap<string, number>;
}

/** Returns a line for each disk that is too small for the services that share it. */
export function lackingSpace(needs: readonly SpaceNeed[]): string[] {
  const disks = groupedBy(needs, ({ server, free }) => JSON.stringify([server, ...free.keys()]));
  return [...disks.values()].flatMap((sharing) => {
    const needed = sharing.reduce((sum, { bytes, usedBytes }) => sum + Math.max(0, bytes - usedBytes), 0);
    const free = [...(sharing[0]?.free.values() ?? [])].reduce((sum, bytes) => sum + bytes, 0);
    if (!(needed > free)) return [];
    return `${sharing[0]?.server}: ${sizeText(free)} free, but ${sharing.map(({ name }) => name).join(", ")} need ${sizeText(needed)}`;
  });
}

/** Compares the ledgers with the backup's block hashes. Returns the differences, and the ledgers that cannot be read. */
export async function compareBlocks(stackRef: StackRef, { blocks }: Manifest) {
  const differing: string[] = [];
  const unreadable: string[] = [];
  for (const { hash, ...block } of blocks) {
    try {
      const found = await readBlockHash(stackRef, block);
      if (found !== hash && found !== "unmanaged")
        differing.push(
          `${block.ledger}: block ${block.number} must have hash ${hash}, found: ${found ?? "no such block"}`,
        );
    } catch (error) {
      unreadable.push(`${block.ledger}: block ${block.number} cannot be read: ${messageOf(error)}`);
    }
  }
  return { differing, unreadable };
}

/** @throws Error unless the running nodes have the backup's block hashes */
export async function requireBlocks({ stackRef, manifest }: Restore): Promise<void> {
  const problems = Object.values(await compareBlocks(stackRef, manifest)).flat();
  if (problems.length > 0) throw new Error(listText("the restored ledgers are not verified", problems));
}

/** Returns the report of a restore, and its `finish`, which adds the network's problems. */
export function restoreResult({ stackRef, manifest: { id, blocks } }: Restore) {
  const report = {
    backup: id,
    blocks,
    problems: [] as string[],
    lostWrites: undefined as string[] | undefined,
  };
  const finish = async () => {
    const { plan } = await openStack(stackRef).desired();
    const { findings, unfinished } = await collectStatus(stackRef, plan, plan.services);
    // A rebuild that has waited for this restore is the next step, and no fault.
    const waiting = unfinished?.find(({ phase }) => phase === "waiting");
    report.problems = findings
      .filter(({ message }) => message !== waiting?.message)
      .filter(({ level, alarm }) => level !== "warn" && alarm !== "notification-failed")
      .map(({ subject, message }) => `${subject}: ${message}`);
    const lost = report.lostWrites?.length ? "; the private data listed above is lost" : "";
    return report.problems.length > 0
      ? {
          text: joinLines(
            listText(`backup ${id} was restored, but the network is not healthy:`, report.problems),
          ),
          status: 1,
        }
      : {
          text: `backup ${id} is restored; compared block hashes: ${blocks.length}, all equal${lost}\n`,
          ...(waiting && { first: waiting.next, notice: `Next: ${waiting.next}\n` }),
        };
  };
  return {
    report,
    finish,
    confirm: { question: "Type the stack's name to restore it:", answer: stackRef.label },
  };
}
