/** The refusals of the restore of a whole network. */

import { serverOf } from "../../actions/gates/member.js";
import { openReports, renderReports, worst } from "../../actions/preflight/report.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { platformOf } from "../../runtime/create-runtime.js";
import { noLimit } from "../../runtime/limits.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { OpenVolume } from "../../runtime/volume.js";
import { withVolumes } from "../../runtime/volume.js";
import type { StateExport } from "../../state/export.js";
import { restoreIn } from "../../state/in-progress.js";
import { type PhaseName, phaseOf } from "../../state/phases.js";
import { networkOf, statusIn } from "../../state/status.js";
import { genesisConflicts } from "../../topology/changes/deployed.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { backupMethodOf, savedServices } from "../../topology/plan/backup.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { commandHooks } from "../networks.js";
import type { Refusal } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { openStack } from "../stack/open.js";
import { undeployedSources } from "../stack/pending-builds.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import type { ProbedLocation } from "../target-operations.js";
import { onOneLine } from "../text/lines.js";
import type { Manifest } from "./catalog.js";
import { checkRepositories, repositoriesOf } from "./catalog.js";
import { namesOf } from "./plan.js";
import { parseSpace, VolumeJob } from "./restic.js";
import type { Restore } from "./restore-volumes.js";
import { lackingSpace, snapshotOf } from "./restore-volumes.js";

/** The facts that decide whether a restore is safe. */
export interface RestoreRequest {
  readonly manifest: Pick<Manifest, "id" | "snapshots" | "gaps">;
  /** The services with data in the stack file. */
  readonly services: readonly { readonly name: string; readonly server: string }[];
  readonly servers: readonly ProbedLocation[];
  /** The unfinished restore in the current state. */
  readonly marker:
    | { readonly backup: string; readonly machines: readonly string[]; readonly phase: PhaseName }
    | undefined;
  /** Whether the data on the planned servers is deleted first, which also ends an unfinished restore. */
  readonly discardData: boolean;
}

/** Returns what the volumes hold in a phase of a restore. */
export const stageOf = (entry: { readonly phase: string } | undefined) =>
  entry && phaseOf({ kind: "restore", phase: entry.phase }).restoreStage;

/** Checks whether restored nodes may be running. */
export function hasStarted(entry: { readonly phase: string } | undefined): boolean {
  const stage = stageOf(entry);
  return stage === "starting" || stage === "started" || stage === "final";
}

/** Never a teardown, which would delete the revocations that only the state records. */
const startOver = "start again with --discard-data, which deletes what the restore created";

/** Returns all reasons why a restore could fork the chain, run an identity twice or overwrite data. */
export function restoreRefusals(request: RestoreRequest): Refusal[] {
  const { manifest, services, servers, discardData } = request;
  const marker = discardData ? undefined : request.marker;
  if (marker && marker.backup !== manifest.id)
    return [`the restore of backup ${marker.backup} is not finished. Finish it, or ${startOver}`];
  const describe = (list: RestoreRequest["services"]) =>
    list.map(({ name, server }) => `${name} on ${server}`);
  const saved = describe([...manifest.snapshots.flatMap((one) => one.services), ...manifest.gaps]);
  const planned = describe(services);
  const later = "Restore the backup's nodes on servers of the same names, and change them afterwards";
  const unreachable = servers.filter((one) => one.found === "unreachable" && !one.planned);
  return [
    ...saved.filter((one) => !planned.includes(one)).map((one) => `the stack file lacks ${one}. ${later}`),
    ...planned.filter((one) => !saved.includes(one)).map((one) => `the backup lacks ${one}. ${later}`),
    ...servers.flatMap((server): Refusal | [] => {
      const at = `${server.name} (${server.host})`;
      const isRestoring = server.planned && marker?.machines.includes(server.machine);
      // The other nodes may have committed new transactions, which starting again would delete.
      if (hasStarted(marker) && server.planned && !isRestoring && server.found !== "unreachable")
        return {
          message: `${at} is not the server whose volumes were restored, so its nodes start empty. Use that server, or run npx consortium recover server ${server.name}`,
          accept: "data-loss",
        };
      if (marker?.phase === "move" && server.planned && !isRestoring)
        return `${at} is not the server whose volumes were restored. Use that server, or ${startOver}`;
      if (server.found === "data" && !isRestoring && !(server.planned && discardData))
        return `${at} still has containers or volumes of the stack, which may have newer blocks. To repair the network, see docs/guides/recovery.md. To give up this data, ${server.planned ? "pass --discard-data" : "shut its machines down"}`;
      if (server.found === "unknown") return `${at} cannot be inspected: ${server.reason}`;
      if (server.found === "unreachable" && server.planned)
        return `${at} is in the stack file, but is unreachable: ${server.reason}. Set its address and hostKey to those of the new server`;
      return [];
    }),
    ...(unreachable.length > 0
      ? [
          {
            accept: "unreachable-servers" as const,
            message: `these cannot be inspected, and may have nodes with the same keys as the restored ones: ${unreachable.map(({ name, host }) => `${name} (${host})`).join(", ")}. Make sure that they never start again`,
          },
        ]
      : []),
  ];
}

/** Returns the errors that the update from this state would report only after the data is deleted. */
export async function startRefusals(
  { stackRef, plan }: Pick<Restore, "stackRef" | "plan">,
  state: StateExport,
): Promise<string[]> {
  const genesis = genesisConflicts(plan, statusIn(state)).map((one) => ({
    ...one,
    remedy: "use the backup's setting until the restore is complete",
  }));
  const restored = openStack({ ...stackRef, state: Promise.resolve(state) });
  return (genesis.length > 0 ? genesis : await restored.refusals()).map(
    ({ path, message, remedy }) =>
      `${path} would stop the restored network from starting: ${message}. Remedy: ${remedy}`,
  );
}

/** Refuses a source that would be built, and could fail, while the network is down. */
export async function sourceRefusals(stackRef: StackRef, state: StateExport): Promise<Refusal[]> {
  return (await undeployedSources(stackRef, state)).map((directory) => ({
    message: `${directory} is not the source that ran with this data, so it would be built while the network is down. Check out that source; see "Recover the project" in docs/guides/disaster-recovery.md`,
    accept: "pending-changes",
  }));
}

/**
 * Returns a refusal for each revocation in the volumes that a restore would not apply again.
 * @param ignored the services whose volumes are not read
 */
export async function lostRevocations({ plan, saved, current }: Restore, ignored: readonly string[]) {
  const hasState = networkOf(current) !== undefined;
  if (!hasState && (await refuseStaleComparison(plan, saved).catch(() => true)))
    return [
      'the stack has no state, and the network was updated after the backup, possibly to revoke a key. Select a later backup, or first follow "Restore only the state" in docs/guides/disaster-recovery.md',
    ];
  const state = hasState ? current : saved;
  const found = await ConnectionPool.during((connections) =>
    withVolumes(connections, "read", (open) => {
      const unlessIgnored: OpenVolume = async (one) => (ignored.includes(one.name) ? undefined : open(one));
      return Promise.all(
        commandHooks.map((hooks) =>
          hooks.backup.revocations?.findUnrecorded(plan, statusIn(state), unlessIgnored),
        ),
      );
    }),
  );
  return found.flatMap((one) => [
    ...(one?.refused ?? []),
    ...Object.entries(one?.unread ?? {}).map(([name, reason]) => ({
      message: `the ledgers of ${name} cannot be checked for revocations: ${onOneLine(reason)}`,
      accept: `unread-ledger:${name}` as const,
    })),
  ]);
}

/** Only nodes that fetch their blocks from another quorum may start empty. Any other gap could fork the chain. */
export function essentialGaps(plan: Restore["plan"], { gaps }: Manifest): Manifest["gaps"] {
  const mayStartEmpty = ({ name }: { readonly name: string }) =>
    plan.quorums.some(
      ({ kind, members }) =>
        quorumRulesOf(kind).refillsExternally &&
        members.some((one) => one.name === name && backupMethodOf(plan, one) === "each member"),
    );
  return gaps.filter((one) => !mayStartEmpty(one));
}

/** Refuses a backup that lacks the data of a service. */
export function gapRefusals({ plan, manifest }: Restore): Refusal[] {
  const needed = essentialGaps(plan, manifest);
  if (needed.length > 0)
    return [
      `the backup is partial, and the network cannot be restored without ${namesOf(needed)}. Select a complete backup`,
    ];
  return manifest.gaps.length > 0
    ? [
        {
          message: `the backup is partial, so ${namesOf(manifest.gaps)} would start empty`,
          accept: "partial-backup",
        },
      ]
    : [];
}

/**
 * Checks all that could make a restore in place fail after the nodes have stopped.
 * @param empty the servers without data of the stack
 * @returns also whether the previous data fits beside the restored data
 */
export async function checkInPlace(
  run: Restore,
  empty: readonly string[],
): Promise<{ readonly refusals: string[]; readonly hasRoom: boolean }> {
  const { stackRef, plan, store, manifest, saved, current } = run;
  const { previousData } = await operationsOf(plan).backup();
  const services = savedServices(plan).filter(
    (one) => !empty.includes(one.server) && snapshotOf(manifest, one),
  );
  const refuse = (...problems: string[]) => ({
    refusals: [...problems, "To try this backup, restore it onto other servers"],
    hasRoom: false,
  });
  const reports = await operationsOf(plan).preflight(
    plan.services,
    (await openStack(stackRef).desired()).settings,
    manifest.network,
  );
  if (worst(reports) === "fail")
    return refuse(`the preflight fails:\n${renderReports(openReports(reports))}`);
  return ConnectionPool.during(async (connections) => {
    const site = {
      stackRef,
      plan,
      connections,
      store,
      state: networkOf(current) && !restoreIn(statusIn(current)) ? current : saved,
    };
    // Without volumes, because some may be lost.
    const probes = services.map((one) => ({ ...one, volumes: [] }));
    const unreachable = await VolumeJob.during(probes, "running", site, (jobs) =>
      Promise.all(jobs.map((job) => job.probe())),
    ).then(() => undefined, messageOf);
    // It has its own remedy, and other servers would need the same image and repository.
    if (unreachable) return { refusals: [unreachable], hasRoom: false };
    const needs = await withVolumes(connections, "inspect", (open) =>
      Promise.all(services.map((one) => spaceOf(run, one, open))),
    );
    const full = lackingSpace(needs.flat());
    if (full.length > 0) return refuse(...full);
    const twice = needs.flat().map((one) => ({ ...one, usedBytes: 0, bytes: one.bytes * spaceFactor }));
    if (previousData && lackingSpace(twice).length === 0 && !(await previousData.exists(manifest.network)))
      return { refusals: [], hasRoom: true };
    const damage = await checkRepositories(store, repositoriesOf([manifest]), "data");
    return damage.length > 0 ? refuse(...damage) : { refusals: [], hasRoom: false };
  });
}

/** The restored nodes need space for new blocks and derived data before the previous data is deleted. */
const spaceFactor = 1.5;

/** Measures a service's first volume, unless it is missing. */
async function spaceOf({ plan, manifest }: Restore, service: PlannedService, open: OpenVolume) {
  const server = serverOf(plan, service);
  const { name = "", path = "" } = service.volumes[0] ?? {};
  const shell = await open({ ...service, server, path, volume: platformOf(server).volumeName(name) }).catch(
    () => undefined,
  );
  if (!shell) return [];
  const printed = await shell("du -sk . 2>/dev/null | cut -f 1; df -Pk . | tail -n +2", {
    timeoutSeconds: noLimit,
  });
  return [{ ...service, ...parseSpace(String(printed)), bytes: snapshotOf(manifest, service)?.bytes ?? 0 }];
}
