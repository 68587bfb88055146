import type { Command } from "commander";
import type { FleetServer } from "../hosts/fleet.js";
import { leaveNamespace } from "../steps/kubernetes/namespace.js";
import { type ClusterPlan, hasCluster } from "../topology/model/plan.js";
import { confirm } from "./confirm.js";
import { currentState } from "./current-state.js";
import { objectsOf } from "./kubernetes/labelled.js";
import { bridgesOf, containersOf, removeLabelled, volumesOf } from "./labelled.js";
import { type Leftovers, leftovers } from "./leftovers.js";
import { orphans } from "./orphans.js";
import { placeOf, planOf, type StackPlace, serversOf } from "./place.js";
import { runPulumi } from "./pulumi.js";
import { recordEvent } from "./record-event.js";
import { nameIn, networkOf, type StateExport } from "./state.js";
import type { Finish, Verb } from "./verb.js";

const details = `
With consortium:data: keep, the volumes, keys and genesis block are protected. To delete such a stack completely:

  pulumi destroy --exclude-protected --stack prod    removes all workloads
  ./consortium purge --stack prod                    permanently deletes the retained data

Lists the volumes and prompts for the stack name, then deletes them, unprotects the state and destroys the rest of the
stack. Ledgers and keys cannot be recovered. It refuses while any container of the stack exists, and skips volumes of
other networks. Servers in the stack file that no longer run any service are included.

Examples:
  ./consortium purge --stack prod
  ./consortium purge --stack prod --file stacks/Pulumi.prod.yaml --yes

Exit status: 0 done, 1 refused, 2 a server or the state could not be queried.`;

/** Parsed command-line options. */
interface PurgeOptions {
  readonly stack: string;
  readonly file?: string;
  readonly yes?: true;
}

export const purge: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("purge")
      .summary("Delete the retained data of a destroyed stack")
      .description("Delete the retained data and keys of a destroyed stack. This cannot be undone.")
      .requiredOption("--stack <name>", "stack to purge")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--yes", "skip the confirmation prompt")
      .addHelpText("after", details)
      .action(async (options: PurgeOptions) => {
        const place = await placeOf(options);
        const plan = await planOf(place);
        const state = await currentState(place, plan);
        const { decision, remove } = await (hasCluster(plan)
          ? keptInCluster(plan, state)
          : keptOnServers(place, state));
        process.stderr.write(intentOf(place, decision));
        if (decision.kind === "refuse") return finish(1);
        if (!options.yes && !(await confirm("Type the stack's name to remove all this:", place.label)))
          return finish(1);

        const removed = [...decision.volumes, ...decision.bridges].map(
          ({ server, name }) => `${server}/${name}`,
        );
        await recordEvent(place, { verb: "purge", arguments: { removed } }, async () => {
          await remove(decision);
          await destroyTheRest(place);
          return 0;
        });
        process.stdout.write(`${place.stack} is purged\n`);
      });
  },
};

/** The retained data of a destroyed stack, and the function that removes it. */
interface Kept {
  readonly decision: Leftovers;
  remove(decided: Extract<Leftovers, { kind: "purge" }>): Promise<unknown>;
}

async function keptOnServers(place: StackPlace, state: StateExport): Promise<Kept> {
  const { used, spare } = await serversOf(place);
  const servers = [...used, ...(await withVolumes(place.label, spare))];
  const [containers, volumes, bridges] = await Promise.all([
    containersOf(place.label, servers),
    volumesOf(place.label, servers),
    bridgesOf(place.label, servers),
  ]);
  return {
    // Docker networks in the state are removed by `pulumi destroy`.
    decision: leftovers(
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

async function keptInCluster(plan: ClusterPlan, state: StateExport): Promise<Kept> {
  const { target: cluster, createNamespace } = plan.cluster;
  const network = networkOf(state);
  const [workloads, claims] = await Promise.all([
    objectsOf(plan, "StatefulSet", "Deployment"),
    objectsOf(plan, "PersistentVolumeClaim"),
  ]);
  if (createNamespace)
    process.stderr.write(`namespace ${cluster.namespace} and everything in it will also be deleted\n`);
  return {
    decision: leftovers(network, workloads, claims, [], workloadsIn(state)),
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
async function withVolumes(stack: string, spare: readonly FleetServer[]): Promise<FleetServer[]> {
  const found = spare.map(async (server) => {
    const volumes = await volumesOf(stack, [server]).catch(() => undefined);
    if (!volumes)
      process.stderr.write(`warning: unused server ${server.name} could not be queried; its volumes are not removed\n`);
    return volumes?.length ? [server] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Formats the planned changes, or the reasons for a refusal. */
export function intentOf({ stack, label }: Pick<StackPlace, "stack" | "label">, decision: Leftovers): string {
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

async function destroyTheRest({ stack, folder }: StackPlace): Promise<void> {
  const onLine = (line: string) => process.stderr.write(`  ${line}\n`);
  await runPulumi(["state", "unprotect", "--all", "--yes", "--non-interactive"], { stack, folder });
  await runPulumi(["destroy", "--yes", "--non-interactive", "--suppress-outputs"], { stack, folder, onLine });
}
