/** Restores services that lost their data into a network that still runs. */

import { markVolumesScript } from "../../actions/gates/data-loss.js";
import { actionServer, serverOf } from "../../actions/gates/member.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { platformOf } from "../../runtime/create-runtime.js";
import { quote } from "../../runtime/ssh/quote.js";
import { volumeExists, withVolumes } from "../../runtime/volume.js";
import { stagingDirectory } from "../../runtime/volume-directory.js";
import type { JournalEntry } from "../../state/journal.js";
import { unfinishedText } from "../../state/journal.js";
import type { PhaseName } from "../../state/phases.js";
import { networkOf } from "../../state/status.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { traitsOf } from "../../topology/networks.js";
import { backupMethodOf, quorumOfService, savedServices } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { withSidecars } from "../../topology/plan/sidecars.js";
import type { CommandContext } from "../command-context.js";
import { commandHooks } from "../networks.js";
import {
  abandonment,
  type Operation,
  type OperationRequest,
  operation,
  type Refusal,
  Refused,
  reachableQuorums,
  requireUnfinished,
} from "../operation.js";
import { inMode, pendingChanges, runUpdate, stackToRepair } from "../recovery/update.js";
import { selectService } from "../selection.js";
import { readCurrentState } from "../stack/current-state.js";
import { requireMachinesToRecover } from "../stack/require-plan.js";
import { operationsOf } from "../target.js";
import { listText, onOneLine } from "../text/lines.js";
import { namesOf } from "./plan.js";
import type { RestoreArgs } from "./restore-network.js";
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
import { savedFiles } from "./saved-files.js";
import { otherData } from "./staging.js";

interface ServiceFacts {
  readonly backup: string;
  readonly services: readonly string[];
}

type ServiceArgs = Pick<RestoreArgs, "id" | "abandon"> & { readonly pattern: string; readonly from?: string };
type ServiceRequest = OperationRequest<ServiceFacts>;

/** Fills the empty volumes of a service, and of those whose data must be of the same moment, and starts them. */
export const restoreServices = operation("restore-service", {
  observe: observeServices,
  refusals: ({ dataRefusals, pending }) => [...dataRefusals, ...pending],
  procedure({ run, service, services, from, updated, resumeAt }, { stackRef, context }) {
    const { id } = run.manifest;
    const names = services.map(({ name }) => name);
    const { afterRestore } = traitsOf(service.role);
    const intent = [
      `${from === undefined ? "" : `from ${from} `}into the empty volumes of ${names.join(", ")}`,
      quorumOfService(context.plan, service)
        ? "later blocks are fetched from the other nodes; later data that only this node had is lost"
        : "everything that was written to them after the backup is lost",
      "run pulumi up --refresh",
      ...(afterRestore ? [afterRestore] : []),
    ];
    return {
      ...restoreResult(run),
      intent: [listText(`stack ${stackRef.stack}: restore backup ${id}`, intent)],
      audit: { backup: id, services: names, ...(from && { from }) },
      lease: reachableQuorums,
      journal: {
        command: `backup restore ${id} ${service.name}${from === undefined ? "" : ` --from ${quote(from)}`}`,
        facts: { backup: id, services: names },
      },
      phases: [
        { name: "reset", run: () => resetServices(services, context) },
        ...fillingPhases(
          { ...run, stackRef: updated },
          services,
          "Repeat the command with --abandon, and then without it",
        ).map((phase) =>
          phase.name === "move"
            ? {
                ...phase,
                run: async (signal: AbortSignal) => {
                  await phase.run?.(signal);
                  await markRestored(services, run);
                },
              }
            : phase,
        ),
        {
          name: "start",
          update: inMode(updated, "recovery"),
          run: (signal) => runUpdate(updated, signal, "--refresh").then(() => requireBlocks(run)),
        },
      ],
      resumeAt,
    };
  },
});

/** Deletes what the restore has downloaded. A node with empty volumes then starts without its data. */
export const abandonServices = operation("restore-service", {
  async observe(request: ServiceRequest, { pattern }: ServiceArgs) {
    const { plan } = request.context;
    const selected = selectServices(request, pattern);
    const entry = requireUnfinished(selected.resumed);
    const services = withSidecars(selected.services, plan.services);
    const isStaged = `[ ! -e ${stagingDirectory} ] || echo staged`;
    return {
      entry,
      services,
      moving: entry.phase === "move" ? await inVolumes(plan, services, "read", isStaged) : [],
    };
  },
  // A service must not start on partly moved data.
  refusals: ({ moving }) =>
    moving.map(
      ({ service, location, removal }) =>
        `${service} has partly restored data in ${location}. Run the restore again to finish it. To give it up, with anything that you copied there: ${removal}`,
    ),
  procedure({ entry, services, moving }, { stackRef, context: { plan } }) {
    if (moving.length > 0) return {};
    const run = () =>
      removeJobs(plan, services).then(() => inVolumes(plan, services, "write", `rm -rf ${stagingDirectory}`));
    return { ...abandonment("restore-service", entry, stackRef), phases: [{ name: "delete-download", run }] };
  },
});

export const restoreServiceOperation: Operation<ServiceArgs, ServiceFacts> = {
  kind: "restore-service",
  plan: (request, args) => (args.abandon ? abandonServices : restoreServices).plan(request, args),
};

/** Returns the named service, those that are restored with it, and their unfinished restore. */
function selectServices({ context: { plan }, earlier }: ServiceRequest, pattern: string) {
  const service = selectService(plan, pattern);
  const services = restoredWith(plan, service);
  const isResumed = String(earlier?.facts.services) === String(services.map(({ name }) => name));
  return { service, services, resumed: isResumed ? earlier : undefined };
}

async function observeServices(request: ServiceRequest, { id, pattern, from }: ServiceArgs) {
  const { stackRef, observed, context, earlier } = request;
  const { plan } = context;
  requireMachinesToRecover(stackRef, plan);
  const { service, services, resumed } = selectServices(request, pattern);
  const opened = await openRestore(request, id === "latest" ? (resumed?.facts.backup ?? id) : id);
  const run =
    from === undefined ? opened : await request.once("seed", () => seededFrom(opened, from, service));
  const { manifest, current } = run;
  const { report } = restoreResult(run);
  if (networkOf(current) === undefined)
    throw new Refused(
      "the stack has no state. Restore it first with --state, or restore the whole network",
      report,
    );
  await readCurrentState(observed, plan);
  const isDownloaded = resumed?.phase === "move" || resumed?.phase === "start";
  // Once its volumes are filled, an earlier restore may be waiting for this one.
  if (earlier && (resumed ? isDownloaded && earlier.facts.backup !== manifest.id : earlier.phase !== "start"))
    throw new Refused(
      { message: `${unfinishedText(earlier)}, or add --abandon to give it up`, next: earlier.next },
      report,
    );
  const sources = from === undefined ? services : [selectService(plan, from)];
  const unusable = [
    ...commandHooks.flatMap((hooks) => hooks.partners.restoreRefusals?.(plan, run, service) ?? []),
    ...services.filter((one) => !snapshotOf(manifest, one)).map(({ name }) => `the backup lacks ${name}`),
    ...(id === "latest" && !resumed
      ? await newerBackupRefusals(request, run, (later) => sources.every((one) => snapshotOf(later, one)))
      : []),
    ...(isDownloaded ? [] : await backupRefusals(request, run, services)),
  ];
  if (unusable.length > 0) throw new Refused(unusable, report);
  return {
    run,
    service,
    services,
    from,
    updated: await stackToRepair(request, services),
    dataRefusals: isDownloaded ? [] : await dataRefusals(run, services, resumed),
    pending: pendingChanges(stackRef, plan, current),
    resumeAt: await phaseToResume(resumed, services, context),
  };
}

/** A download starts over if its volumes are gone, as after the loss of their server. */
async function phaseToResume(
  resumed: JournalEntry | undefined,
  services: readonly PlannedService[],
  { plan, connections }: CommandContext,
): Promise<PhaseName | undefined> {
  if (resumed?.phase !== "download") return resumed?.phase;
  return (await volumesExist(plan, withSidecars(services, plan.services), connections))
    ? "download"
    : "reset";
}

async function resetServices(
  services: readonly PlannedService[],
  { plan, connections, runtime }: CommandContext,
): Promise<void> {
  for (const service of services) {
    const quorum = quorumOfService(plan, service)?.name;
    const volumes = service.volumes.map(({ name }) => name);
    // As after a rebuild, the update then joins the ledgers that are newer than the backup.
    if (quorum)
      await operationsOf(plan).resetMember(
        { service, quorum, volumes, strategy: "delete and begin" },
        connections,
      );
    // A new server has neither the container nor Docker.
    else if (await volumesExist(plan, [service], connections))
      await (await runtime.to({ ...service, server: serverOf(plan, service) })).remove(service.name);
  }
}

/** Updates the markers of the services outside a quorum, because a volume that is empty in the backup has lost nothing. */
function markRestored(services: readonly PlannedService[], { plan, current }: Restore): Promise<void> {
  return ConnectionPool.during(async (connections) => {
    for (const service of services.filter((one) => !quorumOfService(plan, one))) {
      const server = plan.servers.find(({ name }) => name === service.server);
      if (!server) continue;
      const volumes = service.volumes.map(({ name }) => name);
      const script = markVolumesScript({ stack: plan.stack, network: networkOf(current) ?? "", volumes });
      await connections.runAsRoot(actionServer(server), "marking the data volumes", script);
    }
  });
}

/** Returns the restore in which a service gets another node's snapshot. @throws Refused if it must not get it */
async function seededFrom(run: Restore, from: string, service: PlannedService): Promise<Restore> {
  const { plan, manifest, store } = run;
  const { seed } = traitsOf(service.role);
  if (!seed) throw new Refused(`${service.name} cannot start from another node's data. Omit --from`);
  const siblings = plan.services.filter(
    (one) => one.role === service.role && one.owner === service.owner && snapshotOf(manifest, one),
  );
  const source = siblings.find(({ name }) => name === from);
  const snapshot = source && snapshotOf(manifest, source);
  if (!snapshot)
    throw new Refused(
      `--from ${from}: private data must stay with ${service.owner}, so name one of its nodes in the backup: ${namesOf(siblings) || "there is none"}`,
    );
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
    throw new Refused(
      `--from ${from}: its backup has ${extra.join(", ")}, which ${service.name} must not get. Name another node, or let ${service.name} fetch its blocks`,
    );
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

/** Returns the services that must be restored together with this one. @throws Refused if it cannot be restored alone */
function restoredWith(plan: Plan, service: PlannedService): PlannedService[] {
  const method = backupMethodOf(plan, service);
  if (method === "with owner")
    return savedServices(plan).filter(
      (one) => one.owner === service.owner && backupMethodOf(plan, one) === method,
    );
  if (!savedServices(plan).includes(service))
    throw new Refused(`a backup has no data of ${service.name}. Run pulumi up --refresh, which recreates it`);
  if (method === "each member") return [service];
  throw new Refused(
    `${service.name} must not return with an older log, because its quorum could then lose committed blocks. Run npx consortium recover node ${service.name}`,
  );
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
