import { ConnectionPool, failFast, isUnreachable } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote, SshError } from "../../runtime/ssh/index.js";
import { labelKey } from "../../runtime/stored-names.js";
import {
  type RestoreMarker,
  restoreMarkerIn,
  restoreMarkerType,
  savedServices,
} from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import { commandHooks } from "../networks.js";
import { collectStatus } from "../operations/collect-status.js";
import { acceptStaleState } from "../operations/current-state.js";
import { forgetServer, saveStateBackup, teardownSpecIn } from "../operations/forget-state.js";
import { attemptPulumi, streamPulumi } from "../operations/pulumi.js";
import { exportState, importState, loadPlan, type StackRef } from "../operations/stack-ref.js";
import { networkOf, resourcesOf, type StateExport, versionOf } from "../operations/state.js";
import { firstLine, logProgress } from "../output/output.js";
import { sizeText } from "../output/size.js";
import type { Manifest } from "./catalog.js";
import { readBlockHash } from "./ledgers.js";
import { type BackupStore, VolumeJob } from "./restic.js";

/** A backup, and the stack into which it is restored. */
export interface Restore {
  readonly place: StackRef;
  readonly store: BackupStore;
  readonly manifest: Manifest;
  /** The state in the backup. */
  readonly saved: StateExport;
  /** The stack's state before this command. */
  readonly current: StateExport;
  readonly plan: Plan;
}

/** What a server has of the stack. */
export type ServerFinding =
  | { readonly found: "nothing" | "data" }
  /** Also if a machine with another host key responds. */
  | { readonly found: "unreachable" | "unknown"; readonly reason: string };

/** A server of the backup, of the current state or of the stack file. */
export type ProbedServer = ServerFinding & {
  readonly name: string;
  /** The SSH host. */
  readonly host: string;
  /** Its SSH address and host key. */
  readonly machine: string;
  /** Whether the restored network uses it. */
  readonly planned: boolean;
};

/** A copy of a machine can have its host key, so the address is part of its identity. */
const machineOf = ({ ssh }: Host) =>
  `${ssh.host}:${ssh.port} ${ssh.hostKey.split(" ").slice(0, 2).join(" ")}`;

function knownServers(state: StateExport): Host[] {
  const { servers = [], formerServers = [] } = teardownSpecIn(state);
  return [...servers, ...formerServers];
}

/** Looks for the stack's containers and volumes on every machine that has run the network, or is to run it. */
export function probeServers({ plan, saved, current }: Restore): Promise<ProbedServer[]> {
  const all = [...knownServers(saved), ...knownServers(current), ...plan.servers];
  const machines = [...new Map(all.map((server) => [machineOf(server), server])).values()];
  const label = quote(`label=${labelKey.stack}=${plan.stack}`);
  // A data disk can outlive its server, and be attached to the replacement.
  const directories = plan.services.flatMap(({ volumes }) =>
    volumes.flatMap(({ directory }) => directory ?? []),
  );
  const script = [
    "set -eu",
    ...directories.map((path) => `[ ! -d ${quote(path)} ] || ls -A ${quote(path)}`),
    "command -v docker >/dev/null || exit 0",
    `docker ps --all --quiet --filter ${label}`,
    `docker volume ls --quiet --filter ${label}`,
    "",
  ].join("\n");
  const probe = (server: Host): Promise<ServerFinding> =>
    ConnectionPool.during(
      (connections) => connections.runAsRoot(server, "listing containers", script),
      failFast,
    ).then(
      (printed) => ({ found: printed.trim() === "" ? "nothing" : "data" }),
      (error: unknown) => {
        const isGone = error instanceof SshError && (error.failure === "host-key" || isUnreachable(error));
        return { found: isGone ? "unreachable" : "unknown", reason: firstLine(error) };
      },
    );
  return Promise.all(
    machines.map(async (server) => ({
      ...{ name: server.name, host: server.ssh.host, machine: machineOf(server) },
      planned: plan.servers.some((one) => one === server),
      ...(await probe(server)),
    })),
  );
}

/** The facts that decide whether a restore is safe. */
export interface RestoreRequest {
  readonly manifest: Pick<Manifest, "id" | "snapshots">;
  /** The services with data in the stack file. */
  readonly services: readonly { readonly name: string; readonly server: string }[];
  readonly servers: readonly ProbedServer[];
  /** The unfinished restore in the current state. */
  readonly marker: RestoreMarker | undefined;
  readonly fenced: boolean;
}

const startOver = "remove what the restore created (docs/guides/teardown.md) and start again";

/** Returns all reasons why a restore could fork the chain, run an identity twice or overwrite data. */
export function restoreRefusals({ manifest, services, servers, marker, fenced }: RestoreRequest): string[] {
  if (marker && marker.backup !== manifest.id)
    return [`the restore of backup ${marker.backup} is not finished. Finish it, or ${startOver}`];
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
      if (marker?.filled && server.planned && !isRestoring)
        return `${at} is not the server whose volumes were restored. Use that server, or ${startOver}`;
      if (server.found === "data" && !isRestoring)
        return `${at} still has containers or volumes of the stack, which may have newer blocks. To repair the network, see docs/guides/recover-quorum.md. To give up this data, delete it or power the server off`;
      if (server.found === "unknown") return `${at} cannot be inspected: ${server.reason}`;
      if (server.found === "unreachable" && server.planned)
        return `${at} is in the stack file, but is unreachable: ${server.reason}. Set its address and hostKey to those of the new server`;
      return [];
    }),
    ...(unreachable.length > 0 && !fenced
      ? [
          `these former servers are unreachable, and have the keys of the restored nodes: ${unreachable.map(({ name, host }) => `${name} (${host})`).join(", ")}. Make sure that they never start again, then pass --fenced`,
        ]
      : []),
  ];
}

/** Returns a state with this marker, instead of any earlier one. */
function withMarker(state: StateExport, marker: RestoreMarker): StateExport {
  const resources = resourcesOf(state).filter(({ type }) => type !== restoreMarkerType);
  const parent = resources.find(({ type }) => type === "pulumi:pulumi:Stack")?.urn ?? "";
  const urn = [...parent.split("::").slice(0, 2), restoreMarkerType, "restore"].join("::");
  const added = { urn, type: restoreMarkerType, parent, outputs: { ...marker } };
  return { ...state, deployment: { ...state.deployment, resources: [...resources, added] } };
}

/** Volumes that are restored at the same time. */
const concurrentJobs = 8;

const up = ["up", "--yes", "--skip-preview"];

/**
 * Restores the state and the volumes, and starts the network. Each phase can be repeated. Until all volumes are
 * restored, the marker in the state makes every `pulumi up` stop before it starts a node.
 * @throws Error
 */
export async function restoreNetwork({
  place,
  store,
  manifest,
  saved,
  current,
  plan,
}: Restore): Promise<void> {
  const earlier = restoreMarkerIn(resourcesOf(current));
  if (versionOf(await exportState(place)) !== versionOf(current))
    throw new Error("the state has changed since this command started");
  const marker = {
    backup: manifest.id,
    machines: plan.servers.map(machineOf),
    filled: earlier?.filled === true,
  };
  if (!earlier && networkOf(current) !== undefined)
    logProgress(`saved the previous state as ${saveStateBackup(place, "restore", current)}`);
  const merged = commandHooks.reduce((state, hooks) => hooks.mergeRestored?.(state, current) ?? state, saved);
  const start = earlier
    ? current
    : knownServers(saved).reduce((state, { name }) => forgetServer(state, name).state, merged);
  await importState(place, withMarker(start, marker));

  if (!marker.filled) {
    const deployed = await loadPlan(place);
    // A reused server may have the revision of an update that followed the backup.
    await acceptStaleState(deployed, start);
    logProgress("preparing the servers");
    const prepared = await attemptPulumi([...up, "--non-interactive", "--suppress-outputs"], place);
    if (!`${prepared.stdout}${prepared.stderr}`.includes(`Next: npx consortium restore ${manifest.id} `))
      throw new Error(
        `pulumi up did not prepare the servers\n${diagnosticsIn(prepared.stdout)}${prepared.stderr}`,
      );
    const state = await exportState(place);
    await ConnectionPool.during(async (connections) => {
      const jobs = savedServices(deployed).map((service) => {
        const snapshot = manifest.snapshots.find(({ services }) =>
          services.some(({ name }) => name === service.name),
        );
        if (!snapshot) throw new Error(`the backup lacks ${service.name}`);
        return {
          snapshot,
          job: new VolumeJob(service, store.repository(snapshot.repository), state, connections),
        };
      });
      await inParallel(concurrentJobs, jobs, async ({ snapshot, job }) => {
        await job.probe();
        logProgress(`${job.service.name} on ${job.service.server}: restoring ${sizeText(snapshot.bytes)}`);
        await job.restore(snapshot.id);
      });
    });
    await importState(place, withMarker(await exportState(place), { ...marker, filled: true }));
  }
  logProgress("starting the network");
  await streamPulumi(place, up);
}

function diagnosticsIn(printed: string): string {
  return printed.slice(Math.max(0, printed.lastIndexOf("Diagnostics:")));
}

/** Compares the restored ledgers with the backup's block hashes and with each other. Returns the problems. */
export async function verifyRestore(place: StackRef, { blocks }: Manifest): Promise<string[]> {
  const problems: string[] = [];
  for (const { hash, ...block } of blocks) {
    const found = await readBlockHash(place, block).catch(messageOf);
    if (found !== hash)
      problems.push(
        `${block.ledger}: block ${block.number} must have hash ${hash}, found: ${found ?? "no such block"}`,
      );
  }
  const plan = await loadPlan(place);
  const { findings } = await collectStatus(place, plan, plan.services);
  const failed = findings.filter(({ level }) => level === "bad");
  return [...problems, ...failed.map(({ subject, says }) => `${subject}: ${says}`)];
}
