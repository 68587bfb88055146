/** Restores services that lost their data into a network that still runs. */

import { serverOf } from "../../actions/gates/member.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime, platformOf } from "../../runtime/create-runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { quote } from "../../runtime/ssh/quote.js";
import { withVolumes } from "../../runtime/volume.js";
import { networkOf, resourcesOf, type StateExport, versionOf } from "../../state/export.js";
import { backupMethodOf, quorumOfService, savedServices } from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import { blocksUpdates, type RestoreMarker, restoreMarkerIn } from "../../topology/model/restore-marker.js";
import type { PlannedService } from "../../topology/model/service.js";
import { readCurrentState } from "../operations/current-state.js";
import { streamPulumi } from "../operations/pulumi.js";
import { exportState, type StackRef } from "../operations/stack-ref.js";
import { operationsOf } from "../target.js";
import {
  compareBlocks,
  createVolumes,
  fillVolumes,
  type Restore,
  removeJobs,
  storeMarker,
  unfinished,
  up,
} from "./restore.js";
import { otherData, stagingDirectory } from "./staging.js";

/** Returns the services that must be restored together with this one, or the reason why it cannot be restored alone. */
export function restoredWith(plan: Plan, service: PlannedService): PlannedService[] | string {
  const method = backupMethodOf(plan, service);
  if (method === "with owner")
    return savedServices(plan).filter(
      (one) => one.owner === service.owner && backupMethodOf(plan, one) === method,
    );
  if (!savedServices(plan).includes(service))
    return `a backup has no data of ${service.name}. Run pulumi up --refresh, which recreates it`;
  if (method === "each member") return [service];
  return `${service.name} must not return with an older log, because its quorum could then lose committed blocks. Run npx consortium replace ${service.name}`;
}

/** Checks whether these services can be restored now, and changes nothing. */
export async function assessServices(
  { stackRef, plan, manifest, current }: Restore,
  services: readonly PlannedService[],
): Promise<{ readonly refused: string[]; readonly warnings: string[] }> {
  const refuse = (...refused: string[]) => ({ refused, warnings: [] });
  if (networkOf(current) === undefined)
    return refuse("the stack has no state. Restore it first with --state, or restore the whole network");
  await readCurrentState(stackRef, plan);
  const marker = restoreMarkerIn(resourcesOf(current));
  const isSame = marker !== undefined && isOf(marker, services);
  // Once its volumes are filled, an earlier restore may be waiting for this one.
  if (marker && !isSame && (!marker.services || blocksUpdates(marker))) return refuse(unfinished(marker));
  if (isSame && marker.phase !== "writing")
    return marker.backup === manifest.id ? refuse() : refuse(unfinished(marker));
  const saved = manifest.snapshots.flatMap((one) => one.services.map(({ name }) => name));
  const missing = services.filter(({ name }) => !saved.includes(name));
  if (missing.length > 0) return refuse(...missing.map(({ name }) => `the backup lacks ${name}`));
  const { differing, unreadable } = await compareBlocks(stackRef, manifest);
  const inUse = await volumesInUse(plan, services);
  return {
    refused: [
      ...inUse,
      ...(inUse.length > 0
        ? [`Before you delete any data, run npx consortium backup verify ${manifest.id}`]
        : []),
      ...(isSame && inUse.length > 0 ? ["To keep that data, repeat this command with --abandon"] : []),
      ...differing.map((one) => `the backup is of another history than the running network. ${one}`),
    ],
    warnings: unreadable,
  };
}

const isOf = (marker: RestoreMarker, services: readonly PlannedService[]) =>
  String(marker.services) === String(services.map(({ name }) => name));

/** Returns why the unfinished restore of these services cannot be given up. */
export async function abandonRefusals(plan: Plan, state: StateExport, services: readonly PlannedService[]) {
  const marker = restoreMarkerIn(resourcesOf(state));
  if (!marker || !isOf(marker, services)) return ["no restore of this service is unfinished"];
  if (marker.phase !== "written") return [];
  // A service must not start on partly moved data.
  const moving = await inVolumes(plan, services, "read", `[ ! -e ${stagingDirectory} ] || echo staged`);
  return moving.map(
    ({ service, location, removal }) =>
      `${service} has partly restored data in ${location}. Run the restore again to finish it. To give it up, with anything that you copied there: ${removal}`,
  );
}

/** Deletes what the unfinished restore of these services has written, and allows updates again. @throws Error */
export async function abandonRestore(stackRef: StackRef, plan: Plan, services: readonly PlannedService[]) {
  await removeJobs(plan, services);
  await inVolumes(plan, services, "write", `rm -rf ${stagingDirectory}`);
  await storeMarker(stackRef, undefined);
}

/** Returns a refusal for each volume with data that a restore did not write. */
async function volumesInUse(plan: Plan, services: readonly PlannedService[]): Promise<string[]> {
  return (await inVolumes(plan, services, "read", otherData)).map(
    ({ service, location, removal, hasVolume }) =>
      `${service} still has data in ${location}.${hasVolume ? "" : " To use it, run pulumi up."} To give it up: ${removal}`,
  );
}

/** A volume, or the data directory of a volume that does not exist. */
interface DataLocation {
  readonly service: string;
  readonly location: string;
  readonly hasVolume: boolean;
  /** The command that deletes it. */
  readonly removal: string;
}

/** Runs a script in each volume of the services. Returns those in which it printed something. */
function inVolumes(
  plan: Plan,
  services: readonly PlannedService[],
  access: "read" | "write",
  script: string,
): Promise<DataLocation[]> {
  return ConnectionPool.during((connections) =>
    withVolumes(connections, access, async (open) => {
      const found: DataLocation[] = [];
      for (const service of services) {
        const server = serverOf(plan, service);
        const host = plan.servers.find(({ name }) => name === service.server);
        const platform = platformOf(server);
        for (const { name, path, directory } of service.volumes) {
          const shell = await open({ ...service, server, path, volume: platform.volumeName(name) });
          const at = quote(directory ?? "");
          if (shell) {
            // Docker does not delete the data of a volume with its own directory.
            const removal = `${platform.removalCommand(service.container, name)}${directory ? ` && rm -rf ${at}` : ""}`;
            if (String(await shell(script)).trim() !== "")
              found.push({ service: service.name, location: name, hasVolume: true, removal });
          } else if (directory && host) {
            // A data disk can outlive its server, and be attached to the replacement.
            const inDirectory = `set -eu; [ -d ${at} ] || exit 0; cd ${at}; ${script}`;
            const removal = `run on ${server.name}: rm -rf ${at}`;
            if ((await connections.runAsRoot(host, "inspecting a data disk", inDirectory)).trim() !== "")
              found.push({ service: service.name, location: directory, hasVolume: false, removal });
          }
        }
      }
      return found;
    }),
  );
}

/** Fills the services' volumes and starts them. Until then, the marker in the state blocks every update. @throws Error */
export async function restoreServices(run: Restore, services: readonly PlannedService[]): Promise<void> {
  const { stackRef, plan, manifest, current } = run;
  if (versionOf(await exportState(stackRef)) !== versionOf(current))
    throw new Error("the state has changed since this command started");
  const refreshing = [...up, "--refresh"];
  const earlier = restoreMarkerIn(resourcesOf(current));
  const isResumed = earlier !== undefined && isOf(earlier, services);
  const marker: RestoreMarker = {
    backup: manifest.id,
    services: services.map(({ name }) => name),
    machines: [],
    phase: isResumed ? earlier.phase : "writing",
  };
  if (marker.phase === "writing") {
    if (isResumed) await removeJobs(plan, services);
    // Check again: a disk may have been mounted during the confirmation prompt.
    const inUse = await volumesInUse(plan, services);
    if (inUse.length > 0) throw new Error(inUse.join("\n"));
    await storeMarker(stackRef, marker);
    await ConnectionPool.during(async (connections) => {
      for (const service of services) {
        const quorum = quorumOfService(plan, service)?.name;
        // A repeated command keeps what was downloaded.
        const volumes = isResumed ? [] : service.volumes.map(({ name }) => name);
        // As after a rebuild, the update then joins the ledgers that are newer than the backup.
        if (quorum)
          await operationsOf(plan).resetMember(
            { service, quorum, volumes, strategy: "delete and begin" },
            connections,
          );
      }
      await createVolumes(stackRef, refreshing);
      for (const service of services) {
        const handle = await createRuntime(connections).to({ ...service, server: serverOf(plan, service) });
        await handle.remove(service.name);
      }
    });
  }
  if (blocksUpdates(marker)) await fillVolumes(run, services, marker);
  logProgress("starting the restored services");
  await streamPulumi(stackRef, refreshing);
}
