import { removeScript } from "../../actions/teardown/remove-script.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import type { StateExport } from "../../state/export.js";
import { networkOf, statusIn } from "../../state/status.js";
import { pendingServers } from "../../topology/plan/machines.js";
import { sshTarget } from "../../topology/plan/plan.js";
import { UsageError } from "../errors.js";
import { type Labelled, listLabelled, removeLabelled } from "../inspect/labelled.js";
import { orphans } from "../inspect/orphans.js";
import { qualifiedName } from "../inspect/volume-use.js";
import { decidePurge } from "../recovery/purge-decision.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import type { RetainedData, VolumeInventory } from "../target-operations.js";

/** Finds the volumes and Docker networks that a destroyed stack has left on its servers. */
export async function findRetainedOnServers(stackRef: StackRef, state: StateExport): Promise<RetainedData> {
  const { servers, unused } = await serversWithVolumes(stackRef, state);
  const [containers, volumes, bridges] = await Promise.all([
    listLabelled("container", stackRef.label, servers),
    listLabelled("volume", stackRef.label, servers),
    listLabelled("network", stackRef.label, servers),
  ]);
  // Skip the Docker networks that are still in the state, because `pulumi destroy` removes them.
  const orphaned = orphans(state, "network", bridges).remove;
  return {
    decision: decidePurge(networkOf(state), containers, volumes, orphaned, [
      ...statusIn(state).workloads.keys(),
    ]),
    workloadTypes: ["Container"],
    async remove(decided) {
      await removeLabelled("volume", decided.volumes, servers);
      await removeLabelled("network", decided.bridges, servers);
      await release(stackRef.label, state, holding(decided.volumes, unused));
    },
  };
}

/** Lists the stack's volumes on all servers that it uses or has used. */
export async function findVolumesOnServers(stackRef: StackRef, state: StateExport): Promise<VolumeInventory> {
  const { plan, servers, unused, skipped } = await serversWithVolumes(stackRef, state);
  const [found, dangling] = await Promise.all([
    listLabelled("volume", stackRef.label, servers),
    listLabelled("volume", stackRef.label, servers, "dangling=true"),
  ]);
  const assigned = new Set([
    ...plan.services.flatMap(({ server, volumes }) => volumes.map(({ name }) => `${server}/${name}`)),
    ...statusIn(state).volumes.map(({ server, name }) => `${server}/${name}`),
  ]);
  const unmounted = new Set(dangling.map(qualifiedName));
  return {
    skipped,
    volumes: found.map((one) => ({
      ...one,
      assigned: assigned.has(qualifiedName(one)),
      mounted: !unmounted.has(qualifiedName(one)),
    })),
    async remove(volumes) {
      await removeLabelled("volume", volumes, servers);
      await runScript("removing the volumes' markers", holding(volumes, servers), ({ name }) =>
        removeMarkersScript(
          stackRef.label,
          volumes.filter(({ server }) => server === name),
        ),
      );
      await release(stackRef.label, state, holding(volumes, unused));
    },
  };
}

/**
 * Returns a script that removes the markers which say that these volumes hold data, so that a service of the same name
 * can be added later. A bootstrap marker lists a removed member only on a server that has left the quorum.
 * @param root prefix of the stack's directory: "" on a server, a temporary directory in tests
 */
export function removeMarkersScript(stack: string, volumes: readonly Labelled[], root = ""): string {
  const { volumeMarkers, bootstrapMarkers } = storedPaths(stack, root);
  const lines = volumes.flatMap(({ server, name }) => [
    `rm -f ${quote(`${volumeMarkers}/${name}`)}`,
    `for marker in ${quote(bootstrapMarkers)}/*.json; do`,
    `  if grep -qsE ${quote(`"server":"${server}","volumes":\\[[^]]*"${name}"`)} "$marker"; then rm "$marker"; fi`,
    "done",
  ]);
  return ["set -eu", ...lines, ""].join("\n");
}

function holding(volumes: readonly Labelled[], servers: readonly SshHost[]): SshHost[] {
  return servers.filter(({ name }) => volumes.some(({ server }) => server === name));
}

/** Removes the stack's files, including its ownership record, from unused servers that have no volume left. */
async function release(stack: string, state: StateExport, unused: readonly SshHost[]): Promise<void> {
  const args = { ...statusIn(state).teardown, stack };
  await runScript("removing the stack's files", unused, () => removeScript(args));
}

/** Runs a script as root on each server. @throws UsageError */
async function runScript(what: string, servers: readonly SshHost[], scriptFor: (server: SshHost) => string) {
  await ConnectionPool.during(
    (connections) => Promise.all(servers.map((one) => connections.runAsRoot(one, what, scriptFor(one)))),
    failFast,
  ).catch((error: unknown) => {
    throw new UsageError(`the volumes were deleted, but the cleanup failed: ${messageOf(error)}`);
  });
}

/**
 * Returns the servers in the stack file or the state that may have volumes of the stack. A server that runs no service
 * is skipped with a warning if it is unreachable, because it may have been decommissioned.
 */
async function serversWithVolumes(stackRef: StackRef, state: StateExport) {
  const { plan, settings } = await openStack(stackRef).desired();
  const inFile = Object.keys(settings.servers).map((name) => ({ name, ssh: sshTarget(settings, name) }));
  const { servers: deployed = [], formerServers = [] } = statusIn(state).teardown ?? {};
  const known: SshHost[] = [...plan.servers, ...inFile, ...deployed, ...formerServers];
  // A machine that was added again under another name must not be listed twice.
  const same = (a: SshHost, b: SshHost) =>
    a.name === b.name ||
    (a.ssh.host === b.ssh.host && a.ssh.port === b.ssh.port && a.ssh.jump?.host === b.ssh.jump?.host);
  const others = known
    .slice(plan.servers.length)
    .filter((one) => known.find((other) => same(one, other)) === one);
  const found = await Promise.all(
    others.map((server) => listLabelled("volume", stackRef.label, [server]).catch(() => undefined)),
  );
  const skipped = others.filter((_, index) => !found[index]).map(({ name }) => name);
  for (const name of skipped)
    logProgress(
      `warning: unused server ${name} could not be queried, so its volumes are skipped. If it no longer exists, remove it from the stack file and run npx consortium recover server ${name}`,
    );
  const withVolumes = others.filter((_, index) => found[index]?.length);
  const unused = withVolumes.filter(({ name }) => deployed.every((one) => one.name !== name));
  // A machine that has never booted has no volume.
  const unbooted = pendingServers(plan).filter(({ name }) => !statusIn(state).servers.includes(name));
  const booted = plan.servers.filter((one) => !unbooted.includes(one));
  return { plan, servers: [...booted, ...withVolumes], unused, skipped };
}
