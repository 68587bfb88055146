/** Restores services that lost their data into a network that still runs. */

import { serverOf } from "../../actions/gates/member.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { platformOf } from "../../runtime/create-runtime.js";
import { quote } from "../../runtime/ssh/quote.js";
import { volumeExists, withVolumes } from "../../runtime/volume.js";
import { stagingDirectory } from "../../runtime/volume-directory.js";
import { networkOf } from "../../state/export.js";
import type { JournalEntry } from "../../state/journal.js";
import { unfinishedText } from "../../state/journal.js";
import { channelsOf } from "../../topology/availability/channels.js";
import { backupMethodOf, quorumOfService, savedServices } from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedService } from "../../topology/model/service.js";
import { traitsOf } from "../../topology/networks.js";
import { withSidecars } from "../../topology/sidecars.js";
import { commandHooks } from "../networks.js";
import type { Operation, OperationRequest, Refusal } from "../operation.js";
import { abandonment, reachableQuorums } from "../operation.js";
import { inMode, pendingChanges, runUpdate, stackToRepair } from "../recovery/update.js";
import { selectService } from "../selection.js";
import { readCurrentState } from "../stack/current-state.js";
import { operationsOf } from "../target.js";
import { listText, onOneLine } from "../text/lines.js";
import { savedFiles } from "./catalog.js";
import { namesOf } from "./plan.js";
import type { RestoreArgs } from "./restore.js";
import type { Restore } from "./restore-volumes.js";
import {
  backupRefusals,
  compareBlocks,
  fillingPhases,
  newerBackupRefusals,
  openRestore,
  removeJobs,
  requireBlocks,
  restoreResult,
  snapshotOf,
} from "./restore-volumes.js";
import { otherData } from "./staging.js";

interface ServiceFacts {
  readonly backup: string;
  readonly services: readonly string[];
}

/** Fills the empty volumes of a service, and of those whose data must be of the same moment, and starts them. */
export const restoreServiceOperation: Operation<
  Pick<RestoreArgs, "id" | "abandon"> & { readonly pattern: string; readonly from?: string },
  ServiceFacts
> = {
  kind: "restore-service",
  // Their updates stop at a service that has lost its data.
  allowedDuring: ["rotation", "recover node", "recover quorum:start", "channel delete"],
  async plan(request, { id, pattern, abandon, from }) {
    const {
      stackRef,
      observed,
      context: { plan, connections, runtime },
      earlier,
    } = request;
    const service = selectService(plan, pattern);
    const services = restoredWith(plan, service);
    if (typeof services === "string") return { refusals: [services] };
    const names = services.map(({ name }) => name);
    const resumed = String(earlier?.facts.services) === String(names) ? earlier : undefined;
    if (abandon)
      return abandonServices({ ...request, earlier: resumed }, withSidecars(services, plan.services));
    const opened = await openRestore(request, id === "latest" ? (resumed?.facts.backup ?? id) : id);
    const run =
      from === undefined ? opened : await request.once("seed", () => seededFrom(opened, from, service));
    if (typeof run === "string") return { refusals: [run] };
    const { manifest, current } = run;
    const result = restoreResult(run);
    const refuse = (...refusals: Refusal[]) => ({ report: result.report, refusals });
    if (networkOf(current) === undefined)
      return refuse("the stack has no state. Restore it first with --state, or restore the whole network");
    await readCurrentState(observed, plan);
    const isDownloaded = resumed?.phase === "move" || resumed?.phase === "start";
    // Once its volumes are filled, an earlier restore may be waiting for this one.
    if (
      earlier &&
      (resumed ? isDownloaded && earlier.facts.backup !== manifest.id : earlier.phase !== "start")
    )
      return refuse({
        message: `${unfinishedText(earlier)}, or add --abandon to give it up`,
        next: earlier.next,
      });
    const sources = from === undefined ? services : [selectService(plan, from)];
    const unusable = [
      ...commandHooks.flatMap((hooks) => hooks.sharedRestore?.(plan, run, service) ?? []),
      ...services.filter((one) => !snapshotOf(manifest, one)).map(({ name }) => `the backup lacks ${name}`),
      ...(id === "latest" && !resumed
        ? await newerBackupRefusals(request, run, (later) => sources.every((one) => snapshotOf(later, one)))
        : []),
      ...(isDownloaded ? [] : await backupRefusals(request, run, services)),
    ];
    if (unusable.length > 0) return refuse(...unusable);
    const updated = await stackToRepair(request);
    const reset = async () => {
      for (const one of services) {
        const [quorum, volumes] = [quorumOfService(plan, one)?.name, one.volumes.map(({ name }) => name)];
        // As after a rebuild, the update then joins the ledgers that are newer than the backup.
        if (quorum)
          await operationsOf(plan).resetMember(
            { service: one, quorum, volumes, strategy: "delete and begin" },
            connections,
          );
        // A new server has neither the container nor Docker.
        else if (await volumesExist(plan, [one], connections))
          await (await runtime.to({ ...one, server: serverOf(plan, one) })).remove(one.name);
      }
    };
    const intent = [
      `${from === undefined ? "" : `from ${from} `}into the empty volumes of ${names.join(", ")}`,
      quorumOfService(plan, service)
        ? "later blocks are fetched from the other nodes; later data that only this node had is lost"
        : "everything that was written to them after the backup is lost",
      "run pulumi up --refresh",
    ];
    return {
      ...result,
      intent: [listText(`stack ${stackRef.stack}: restore backup ${manifest.id}`, intent)],
      refusals: [
        ...(isDownloaded ? [] : await dataRefusals(run, services, resumed)),
        ...pendingChanges(stackRef, plan, current),
      ],
      audit: { backup: manifest.id, services: names, ...(from && { from }) },
      lease: reachableQuorums,
      journal: {
        command: `backup restore ${manifest.id} ${service.name}${from === undefined ? "" : ` --from ${quote(from)}`}`,
        facts: { backup: manifest.id, services: names },
      },
      phases: [
        { name: "reset", run: reset },
        ...fillingPhases(
          { ...run, stackRef: updated },
          services,
          "Repeat the command with --abandon, and then without it",
        ),
        {
          name: "start",
          update: inMode(updated, "recovery"),
          run: (signal) => runUpdate(updated, signal, "--refresh").then(() => requireBlocks(run)),
        },
      ],
      resumeAt:
        resumed?.phase === "download" &&
        !(await volumesExist(plan, withSidecars(services, plan.services), connections))
          ? "reset"
          : resumed?.phase,
    };
  },
};

/** Returns the restore in which a service gets another node's snapshot, or why it must not get it. */
async function seededFrom(run: Restore, from: string, service: PlannedService): Promise<Restore | string> {
  const { plan, manifest, store } = run;
  const { seed } = traitsOf(service.role);
  if (!seed) return `${service.name} cannot start from another node's data. Omit --from`;
  const siblings = plan.services.filter(
    (one) => one.role === service.role && one.owner === service.owner && snapshotOf(manifest, one),
  );
  const source = siblings.find(({ name }) => name === from);
  const snapshot = source && snapshotOf(manifest, source);
  if (!snapshot)
    return `--from ${from}: private data must stay with ${service.owner}, so name one of its nodes in the backup: ${namesOf(siblings) || "there is none"}`;
  // The planned channels, because the deployed ones do not list a new node.
  const allowed = channelsOf({ networks: plan.networks, services: plan.services })
    .filter(({ nodes }) => nodes.some(({ name }) => name === service.name))
    .map(({ name }) => name);
  // The files also have the ledgers that the node no longer serves.
  const { paths } = await savedFiles(store.repository(snapshot.repository), snapshot.id);
  const prefix = `/0/${seed.ledgers}/`;
  const saved = new Set(
    paths.flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length).split("/", 1) : [])),
  );
  const extra = [...saved].filter((one) => !allowed.includes(one));
  if (extra.length > 0)
    return `--from ${from}: its backup has ${extra.join(", ")}, which ${service.name} must not get. Name another node, or let ${service.name} fetch its blocks`;
  const images = manifest.snapshots.filter(({ imageOf }) => imageOf);
  return {
    ...run,
    manifest: { ...manifest, snapshots: [...images, { ...snapshot, services: [service], only: seed.data }] },
  };
}

async function volumesExist(
  plan: Plan,
  services: readonly PlannedService[],
  connections: ConnectionPool,
): Promise<boolean> {
  const found = services.flatMap((service) => {
    const server = serverOf(plan, service);
    return service.volumes.map(({ name, path }) =>
      volumeExists({ ...service, server, path, volume: platformOf(server).volumeName(name) }, connections),
    );
  });
  return (await Promise.all(found)).every(Boolean);
}

/** Refuses to overwrite data, and to add a node of another history to the running network. */
async function dataRefusals(
  { stackRef, plan, manifest }: Restore,
  services: readonly PlannedService[],
  resumed: JournalEntry | undefined,
): Promise<Refusal[]> {
  const [{ differing, unreadable }, inUse] = await Promise.all([
    compareBlocks(stackRef, manifest),
    volumesInUse(plan, services),
  ]);
  return [
    ...inUse,
    ...(inUse.length > 0
      ? [`Before you delete any data, run npx consortium backup verify ${manifest.id}`]
      : []),
    ...(resumed && inUse.length > 0 ? ["To keep that data, repeat this command with --abandon"] : []),
    ...differing.map((one) => `the backup is of another history than the running network. ${one}`),
    ...unreadable.map((one) => ({ message: onOneLine(one), accept: "unverified-history" as const })),
  ];
}

/** Deletes what the restore has downloaded. A node with empty volumes then starts without its data. */
async function abandonServices(request: OperationRequest<ServiceFacts>, services: readonly PlannedService[]) {
  const { plan } = request.context;
  // A service must not start on partly moved data.
  const moving =
    request.earlier?.phase === "move"
      ? await inVolumes(plan, services, "read", `[ ! -e ${stagingDirectory} ] || echo staged`)
      : [];
  const refusals = moving.map(
    ({ service, location, removal }) =>
      `${service} has partly restored data in ${location}. Run the restore again to finish it. To give it up, with anything that you copied there: ${removal}`,
  );
  const run = () =>
    removeJobs(plan, services).then(() => inVolumes(plan, services, "write", `rm -rf ${stagingDirectory}`));
  return refusals.length > 0 ? { refusals } : abandonment(request, [{ name: "delete-download", run }]);
}

/** Returns the services that must be restored together with this one, or the reason why it cannot be restored alone. */
function restoredWith(plan: Plan, service: PlannedService): PlannedService[] | string {
  const method = backupMethodOf(plan, service);
  if (method === "with owner")
    return savedServices(plan).filter(
      (one) => one.owner === service.owner && backupMethodOf(plan, one) === method,
    );
  if (!savedServices(plan).includes(service))
    return `a backup has no data of ${service.name}. Run pulumi up --refresh, which recreates it`;
  if (method === "each member") return [service];
  return `${service.name} must not return with an older log, because its quorum could then lose committed blocks. Run npx consortium recover node ${service.name}`;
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
          // A data disk can outlive its server and be attached to the replacement, or be lost while its volume remains.
          const printed =
            directory && host
              ? await connections.runAsRoot(
                  host,
                  "inspecting a data disk",
                  `set -eu; [ -d ${at} ] || exit 0; cd ${at}; ${script}`,
                )
              : await shell?.(script);
          if (String(printed ?? "").trim() === "") continue;
          // Docker does not delete the data of a volume with its own directory.
          const removal = shell
            ? `${platform.removalCommand(service.container, name)}${directory ? ` && rm -rf ${at}` : ""}`
            : `run on ${server.name}: rm -rf ${at}`;
          found.push({
            service: service.name,
            location: (!shell && directory) || name,
            hasVolume: shell !== undefined,
            removal,
          });
        }
      }
      return found;
    }),
  );
}
