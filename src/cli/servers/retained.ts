import type { SshHost } from "../../runtime/host.js";
import {
  listStackBridges,
  listStackContainers,
  listStackVolumes,
  removeLabelled,
} from "../operations/labelled.js";
import { orphans } from "../operations/orphans.js";
import { decidePurge, workloadsIn } from "../operations/purge-decision.js";
import { loadStackServers, type StackRef } from "../operations/stack-ref.js";
import { networkOf, type StateExport } from "../operations/state.js";
import type { RetainedData } from "../target-operations.js";

/** Finds the volumes and Docker networks that a destroyed stack has left on its servers. */
export async function findRetainedOnServers(place: StackRef, state: StateExport): Promise<RetainedData> {
  const { used, spare } = await loadStackServers(place);
  const servers = [...used, ...(await serversWithVolumes(place.label, spare))];
  const [containers, volumes, bridges] = await Promise.all([
    listStackContainers(place.label, servers),
    listStackVolumes(place.label, servers),
    listStackBridges(place.label, servers),
  ]);
  return {
    // Docker networks in the state are removed by `pulumi destroy`.
    decision: decidePurge(
      networkOf(state),
      containers,
      volumes,
      orphans(state, "network", bridges).remove,
      workloadsIn(state),
    ),
    async remove(decided) {
      await removeLabelled("volume", decided.volumes, servers);
      await removeLabelled("network", decided.bridges, servers);
    },
  };
}

/** Returns the unused servers that still have volumes of the stack. Unreachable ones are skipped with a warning. */
async function serversWithVolumes(stack: string, spare: readonly SshHost[]): Promise<SshHost[]> {
  const found = spare.map(async (server) => {
    const volumes = await listStackVolumes(stack, [server]).catch(() => undefined);
    if (!volumes)
      process.stderr.write(
        `warning: unused server ${server.name} could not be queried; its volumes are not removed\n`,
      );
    return volumes?.length ? [server] : [];
  });
  return (await Promise.all(found)).flat();
}
