import type { SshHost } from "../../runtime/host.js";
import { leaveNamespace } from "../../steps/kubernetes/namespace.js";
import { type ClusterPlan, hasCluster } from "../../topology/model/plan.js";
import type { Change, CliCommand } from "../command.js";
import { listStackObjects } from "../kubernetes/labelled.js";
import { readCurrentState } from "../operations/current-state.js";
import {
  listStackBridges,
  listStackContainers,
  listStackVolumes,
  removeLabelled,
} from "../operations/labelled.js";
import { orphans } from "../operations/orphans.js";
import { runPulumi } from "../operations/pulumi.js";
import { decidePurge, type PurgeDecision } from "../operations/purge-decision.js";
import { loadPlan, loadStackServers, type StackRef } from "../operations/stack-ref.js";
import { nameIn, networkOf, type StateExport } from "../operations/state.js";

const details = `
With consortium:data: keep, the volumes, keys and genesis block are protected. To delete such a stack completely:

  pulumi destroy --exclude-protected --stack prod    removes all workloads
  ./consortium purge --stack prod                    permanently deletes the retained data

Lists the volumes and prompts for the stack name, then deletes them, unprotects the state and destroys the rest of the
stack. Ledgers and keys cannot be recovered. It refuses while any container of the stack exists, and skips volumes of
other networks. Servers in the stack file that no longer run any service are included.

Examples:
  ./consortium purge --stack prod --dry-run
  ./consortium purge --stack prod
  ./consortium purge --stack prod --file stacks/Pulumi.prod.yaml --yes

Exit status: 0 done, 1 refused, 2 a server or the state could not be queried.`;

export const purge: CliCommand = {
  name: "purge",
  summary: "Delete the retained data of a destroyed stack",
  description: "Delete the retained data and keys of a destroyed stack. This cannot be undone.",
  details,
  needs: "stack",
  requiresStackName: true,
  dryRun: "list the data without deleting it",
  json: "print the result as JSON {stack, removed, refused, done}; progress goes to stderr",
  async run({ place }) {
    const plan = await loadPlan(place);
    const state = await readCurrentState(place, plan);
    const { decision, remove } = await (hasCluster(plan)
      ? findRetainedInCluster(plan, state)
      : findRetainedOnServers(place, state));
    process.stderr.write(intentText(place, decision));
    const report = { stack: place.stack, removed: [], refused: [], done: false };
    if (decision.kind === "refuse") return { report: { ...report, refused: decision.reasons }, status: 1 };
    const removed = [...decision.volumes, ...decision.bridges].map(({ server, name }) => `${server}/${name}`);
    const change: Change = {
      confirm: { question: "Type the stack's name to remove all this:", answer: place.label },
      audit: { removed },
      async apply() {
        await remove(decision);
        await destroyProtectedResources(place);
        return { report: { ...report, removed, done: true }, text: `${place.stack} is purged\n` };
      },
    };
    return { report: { ...report, removed }, change };
  },
};

/** The retained data of a destroyed stack, and the function that removes it. */
interface RetainedData {
  readonly decision: PurgeDecision;
  remove(decided: Extract<PurgeDecision, { kind: "purge" }>): Promise<unknown>;
}

async function findRetainedOnServers(place: StackRef, state: StateExport): Promise<RetainedData> {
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

async function findRetainedInCluster(plan: ClusterPlan, state: StateExport): Promise<RetainedData> {
  const { target: cluster, createNamespace } = plan.cluster;
  const network = networkOf(state);
  const [workloads, claims] = await Promise.all([
    listStackObjects(plan, "StatefulSet", "Deployment"),
    listStackObjects(plan, "PersistentVolumeClaim"),
  ]);
  if (createNamespace)
    process.stderr.write(`namespace ${cluster.namespace} and everything in it will also be deleted\n`);
  return {
    decision: decidePurge(network, workloads, claims, [], workloadsIn(state)),
    remove: async () =>
      network &&
      leaveNamespace.run({ cluster, stack: plan.stack, network, data: "delete", createNamespace }, {}),
  };
}

function workloadsIn({ deployment }: StateExport): string[] {
  return (deployment?.resources ?? [])
    .filter(({ type }) => /^(docker:.*:Container|kubernetes:.*:(StatefulSet|Deployment))$/.test(type))
    .map(({ urn }) => nameIn(urn));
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

/** Formats the planned changes, or the reasons for a refusal. */
export function intentText(
  { stack, label }: Pick<StackRef, "stack" | "label">,
  decision: PurgeDecision,
): string {
  if (decision.kind === "refuse")
    return [
      `cannot purge stack ${stack}:`,
      ...decision.reasons.map((reason) => `  ${reason}`),
      `Remove the workloads first: pulumi destroy --exclude-protected --stack ${label}`,
      "",
    ].join("\n");
  const { volumes, bridges, others } = decision;
  return [
    `stack ${stack}:`,
    ...volumes.map(({ server, name }) => `  remove volume ${name} on ${server}`),
    ...bridges.map(({ server, name }) => `  remove Docker network ${name} on ${server}`),
    ...(volumes.length === 0 ? ["  no volume to remove"] : []),
    ...others.map(
      ({ server, name, network }) =>
        `  skip volume ${name} on ${server}: it belongs to ${network === undefined ? "no network" : `network ${network}`}`,
    ),
    "  unprotect and destroy all resources in the state, including keys and the genesis block",
    "",
  ].join("\n");
}

async function destroyProtectedResources({ stack, folder }: StackRef): Promise<void> {
  const onLine = (line: string) => process.stderr.write(`  ${line}\n`);
  await runPulumi(["state", "unprotect", "--all", "--yes", "--non-interactive"], { stack, folder });
  await runPulumi(["destroy", "--yes", "--non-interactive", "--suppress-outputs"], { stack, folder, onLine });
}
