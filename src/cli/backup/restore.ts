import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { networkOf, resourcesOf, type StateExport } from "../../state/export.js";
import { savedServices } from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import {
  blocksUpdates,
  type RestoreMarker,
  restoreMarkerIn,
  restoreMarkerType,
} from "../../topology/model/restore-marker.js";
import type { PlannedService } from "../../topology/model/service.js";
import { groupedBy } from "../../topology/services-on.js";
import { commandHooks } from "../networks.js";
import { acceptStaleState } from "../operations/current-state.js";
import { saveStateBackup } from "../operations/forget-state.js";
import { collectStatus } from "../operations/inspect/collect-status.js";
import { attemptPulumi, streamPulumi } from "../operations/pulumi.js";
import { editState, exportState, loadPlan, type StackRef } from "../operations/stack-ref.js";
import { listText } from "../output/output.js";
import { sizeText } from "../output/size.js";
import { operationsOf } from "../target.js";
import type { ProbedLocation } from "../target-operations.js";
import { restoreBuiltImages } from "./built-images.js";
import type { Manifest } from "./catalog.js";
import { readBlockHash } from "./ledgers.js";
import { type BackupStore, VolumeJob } from "./restic.js";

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

/** The facts that decide whether a restore is safe. */
export interface RestoreRequest {
  readonly manifest: Pick<Manifest, "id" | "snapshots">;
  /** The services with data in the stack file. */
  readonly services: readonly { readonly name: string; readonly server: string }[];
  readonly servers: readonly ProbedLocation[];
  /** The unfinished restore in the current state. */
  readonly marker: RestoreMarker | undefined;
  readonly fenced: boolean;
  /** Whether the data on the planned servers is deleted first, which also ends an unfinished restore. */
  readonly discardData: boolean;
}

/** Never a teardown, which would delete the revocations that only the state records. */
const startOver = "start again with --discard-data, which deletes what the restore created";

/** Returns the refusal for a restore while another one is unfinished. */
export function unfinished({ backup, services }: RestoreMarker): string {
  return services
    ? `the restore of ${services.join(", ")} is not finished. Run npx consortium restore ${backup} ${services[0]}, or add --abandon to give it up`
    : `the restore of backup ${backup} is not finished. Finish it, or ${startOver}`;
}

/** Returns all reasons why a restore could fork the chain, run an identity twice or overwrite data. */
export function restoreRefusals(request: RestoreRequest): string[] {
  const { manifest, services, servers, fenced, discardData } = request;
  const marker = discardData ? undefined : request.marker;
  if (marker && (marker.backup !== manifest.id || marker.services)) return [unfinished(marker)];
  const describe = (list: RestoreRequest["services"]) =>
    list.map(({ name, server }) => `${name} on ${server}`);
  const [saved, planned] = [describe(manifest.snapshots.flatMap((one) => one.services)), describe(services)];
  const later = "Restore the backup's nodes on servers of the same names, and change them afterwards";
  const unreachable = servers.filter((one) => one.found === "unreachable" && !one.planned);
  return [
    ...saved.filter((one) => !planned.includes(one)).map((one) => `the stack file lacks ${one}. ${later}`),
    ...planned.filter((one) => !saved.includes(one)).map((one) => `the backup lacks ${one}. ${later}`),
    ...servers.flatMap((server) => {
      const at = `${server.name} (${server.host})`;
      const isRestoring = server.planned && marker?.machines.includes(server.machine);
      if (marker && marker.phase !== "writing" && server.planned && !isRestoring)
        return `${at} is not the server whose volumes were restored. Use that server, or ${startOver}`;
      if (server.found === "data" && !isRestoring && !(server.planned && discardData))
        return `${at} still has containers or volumes of the stack, which may have newer blocks. To repair the network, see docs/guides/recover-quorum.md. To give up this data, ${server.planned ? "pass --discard-data" : "shut its machines down"}`;
      if (server.found === "unknown") return `${at} cannot be inspected: ${server.reason}`;
      if (server.found === "unreachable" && server.planned)
        return `${at} is in the stack file, but is unreachable: ${server.reason}. Set its address and hostKey to those of the new server`;
      return [];
    }),
    ...(unreachable.length > 0 && !fenced
      ? [
          `these cannot be inspected, and may have nodes with the same keys as the restored ones: ${unreachable.map(({ name, host }) => `${name} (${host})`).join(", ")}. Make sure that they never start again, then pass --fenced`,
        ]
      : []),
  ];
}

function markerUrn(state: StateExport) {
  const parent = resourcesOf(state).find(({ type }) => type === "pulumi:pulumi:Stack")?.urn ?? "";
  return { parent, urn: [...parent.split("::").slice(0, 2), restoreMarkerType, "restore"].join("::") };
}

/** Replaces the marker in the stack's state, or removes it. @throws Error */
export async function storeMarker(stackRef: StackRef, marker: RestoreMarker | undefined): Promise<void> {
  await editState(stackRef, (state) => withMarker(state, marker));
}

/** Returns a state with this marker, or with none, instead of any earlier one. */
function withMarker(state: StateExport, marker: RestoreMarker | undefined): StateExport {
  const resources = resourcesOf(state).filter(({ type }) => type !== restoreMarkerType);
  const added = marker ? [{ ...markerUrn(state), type: restoreMarkerType, outputs: { ...marker } }] : [];
  return { ...state, deployment: { ...state.deployment, resources: [...resources, ...added] } };
}

/** Volumes that are restored at the same time. */
const concurrentJobs = 8;

/** The arguments of an update during a restore. */
export const up = ["up", "--yes", "--skip-preview"];

/** Opens each service's repository from its machine. @param empty servers without restic's image @throws Error */
export function probeRepositories(
  { plan, store, saved, current }: Restore,
  empty: readonly string[],
): Promise<unknown> {
  const isDeployed =
    networkOf(current) !== undefined && restoreMarkerIn(resourcesOf(current))?.phase !== "discarding";
  const state = isDeployed ? current : saved;
  const services = savedServices(plan).filter(({ server }) => !empty.includes(server));
  return ConnectionPool.during((connections) =>
    // Without volumes, because some may be lost.
    VolumeJob.during(
      services.map((one) => ({ ...one, volumes: [] })),
      "running",
      { plan, connections, state, store },
      (jobs) => inParallel(concurrentJobs, jobs, (job) => job.probe()),
    ),
  );
}

/** Removes the jobs of a killed command, which may still be writing. */
export async function removeJobs(plan: Plan, services: readonly PlannedService[]): Promise<void> {
  const operations = await operationsOf(plan).backup();
  await ConnectionPool.during((connections) =>
    inParallel(concurrentJobs, services, (service) => operations.removeJob(service, connections)),
  );
}

/**
 * Returns the state and the marker with which the restore of a network starts or resumes.
 * @param existing what happens to the network's containers and volumes on the planned servers
 */
export async function startOfRestore(
  { manifest, saved, current, plan }: Restore,
  machines: readonly string[],
  existing: "resume" | "discard",
) {
  const earlier = existing === "resume" ? restoreMarkerIn(resourcesOf(current)) : undefined;
  const phase = earlier?.phase ?? (existing === "discard" ? "discarding" : "writing");
  const marker: RestoreMarker = { backup: manifest.id, machines, phase };
  const merged = commandHooks.reduce((state, hooks) => hooks.mergeRestored?.(state, current) ?? state, saved);
  const state =
    earlier && phase !== "discarding" ? current : (await operationsOf(plan).backup()).forgetAll(merged);
  return { state: withMarker(state, marker), marker, isResumed: earlier !== undefined };
}

/**
 * Restores the state and the volumes, and starts the network. Each phase can be repeated. Until all volumes are
 * restored, the marker in the state makes every `pulumi up` stop before it starts a node.
 * @throws Error
 */
export async function restoreNetwork(
  { stackRef, store, manifest, current, plan }: Restore,
  { state: start, marker, isResumed }: Awaited<ReturnType<typeof startOfRestore>>,
): Promise<void> {
  const operations = await operationsOf(plan).backup();
  if (!isResumed && networkOf(current) !== undefined)
    logProgress(`saved the previous state as ${saveStateBackup(stackRef, "restore", current)}`);
  await editState(stackRef, () => start, current);

  if (marker.phase === "discarding") {
    logProgress("deleting the network's containers and volumes");
    await removeJobs(plan, savedServices(plan));
    await operations.discard(manifest.network);
    marker = { ...marker, phase: "writing" };
    await storeMarker(stackRef, marker);
  }
  if (blocksUpdates(marker)) {
    const deployed = await loadPlan(stackRef);
    // A reused server may have the revision of an update that followed the backup.
    await acceptStaleState(deployed, start);
    await createVolumes(stackRef, up);
    await fillVolumes({ stackRef, store, manifest, plan: deployed }, savedServices(deployed), marker);
  }
  // The marker stays until rotated keys are replaced, so that a repeated command does that too.
  const keepMarker = ["--exclude", markerUrn(start).urn];
  if (marker.phase !== "running") {
    logProgress("starting the network");
    await streamPulumi(stackRef, [...up, ...keepMarker]);
    await storeMarker(stackRef, { ...marker, phase: "running" });
  }
  // If all nodes of a quorum get new keys, one of them waits for a second update.
  for (const _round of [1, 2]) {
    const preview = ["preview", "--expect-no-changes", "--non-interactive", ...keepMarker];
    if ((await attemptPulumi(preview, stackRef)).code === 0) break;
    logProgress(
      "applying the key rotations that need a running network; until then, the old keys are in use",
    );
    await streamPulumi(stackRef, [...up, ...keepMarker]);
  }
  await storeMarker(stackRef, undefined);
}

/** Runs an update that the marker stops as soon as the volumes exist. @throws Error if it stops earlier */
export async function createVolumes(stackRef: StackRef, command: readonly string[]): Promise<void> {
  logProgress("creating the volumes");
  const { stdout, stderr } = await attemptPulumi(
    [...command, "--non-interactive", "--json", "--color=never"],
    stackRef,
  );
  const events: EngineEvent[] = stdout
    .split("\n")
    .flatMap((line) => (line.startsWith("{") && line.endsWith("}") ? JSON.parse(line) : []));
  if (events.some((one) => one.resOpFailedEvent?.metadata.type === "consortium:gate:Restore")) return;
  const errors = events.flatMap(({ diagnosticEvent: one }) => (one?.severity === "error" ? one.message : []));
  throw new Error(`pulumi up did not create the volumes\n${errors.join("")}${stderr}`);
}

/** Restores the volumes of these services, after checking that they all fit, and allows them to start. @throws Error */
export async function fillVolumes(
  { stackRef, store, manifest, plan }: Pick<Restore, "stackRef" | "store" | "manifest" | "plan">,
  services: readonly PlannedService[],
  marker: RestoreMarker,
): Promise<void> {
  const state = await exportState(stackRef);
  const snapshotOf = ({ service }: VolumeJob) => {
    const found = manifest.snapshots.find((one) => one.services.some(({ name }) => name === service.name));
    if (!found) throw new Error(`the backup lacks ${service.name}`);
    return found;
  };
  const write = async (jobs: readonly VolumeJob[]) => {
    const needs = await inParallel(concurrentJobs, jobs, async (job) => {
      await job.probe();
      return { ...job.service, ...(await job.measure()), bytes: snapshotOf(job).bytes };
    });
    const full = lackingSpace(needs);
    if (full.length > 0) throw new Error(listText("too little disk space; no volume was written", full));
    await inParallel(concurrentJobs, jobs, async (job) => {
      const { id, bytes } = snapshotOf(job);
      logProgress(`${job.service.name} on ${job.service.server}: restoring ${sizeText(bytes)}`);
      await job.restore(id);
    });
    await storeMarker(stackRef, { ...marker, phase: "written" });
  };
  const complete = async (job: VolumeJob) => {
    await job.complete();
    if (snapshotOf(job).bytes === 0 || !(await job.isEmpty())) return;
    const remedy = marker.services
      ? "Repeat the command with --abandon, and then without it"
      : "Repeat the command with --discard-data";
    throw new Error(`the restored data of ${job.service.name} was deleted. ${remedy}`);
  };
  await ConnectionPool.during(async (connections) => {
    const site = { plan, connections, state, store };
    await restoreBuiltImages(site, manifest, new Set(services.map(({ server }) => server)));
    logProgress("opening the repository from the volumes' machines");
    await VolumeJob.during(services, "restore", site, async (jobs) => {
      if (marker.phase === "writing") await write(jobs);
      await inParallel(concurrentJobs, jobs, complete);
    });
  });
  await storeMarker(stackRef, { ...marker, phase: "starting" });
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
  const [differing, unreadable]: [string[], string[]] = [[], []];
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

/** Compares the restored ledgers with the backup's block hashes and with each other. Returns the problems. */
export async function verifyRestore(stackRef: StackRef, manifest: Manifest): Promise<string[]> {
  const problems = Object.values(await compareBlocks(stackRef, manifest)).flat();
  const plan = await loadPlan(stackRef);
  const { findings } = await collectStatus(stackRef, plan, plan.services);
  const failed = findings.filter(({ level, alarm }) => level !== "warn" && alarm !== "notification-failed");
  return [...problems, ...failed.map(({ subject, message }) => `${subject}: ${message}`)];
}
